// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/net/Http.h"

#include "core/net/TrustStore.h"

#include <QRegularExpression>

#include <curl/curl.h>

#include <algorithm>

namespace quorate::net {
namespace {

constexpr int kDetailMax = 1000; // characters of server text in an error: a few lines

bool isWorthRepeating(int status)
{
    return status == 423 || status == 429 || status == 502 || status == 503 || status == 504;
}

/// One line of printable text, however hostile the server.
QString tamed(const QString& text)
{
    QString line = text.left(kDetailMax).simplified();
    line.removeIf([](QChar c) { return !c.isPrint(); });
    return line;
}

bool isCode(const QString& text)
{
    static const QRegularExpression form(
        QRegularExpression::anchoredPattern(QStringLiteral("[a-z0-9]+(-[a-z0-9]+){0,15}")));
    return text.size() <= 64 && form.match(text).hasMatch();
}

void readProblem(const QByteArray& body, Error& error)
{
    const auto object = parseJsonObject(body);
    if (!object) {
        return;
    }
    const QString code = object->value(QStringLiteral("code")).toString();
    const QString title = tamed(object->value(QStringLiteral("title")).toString());
    const QString detail = tamed(object->value(QStringLiteral("detail")).toString());
    if (isCode(code)) {
        error.code = code;
    }
    if (!title.isEmpty() || !detail.isEmpty()) {
        error.message = title.isEmpty() || detail.isEmpty() || detail.startsWith(title)
                            ? (detail.isEmpty() ? title : detail)
                            : QStringLiteral("%1: %2").arg(title, detail);
    }
}

} // namespace

bool hasControls(const QByteArray& text)
{
    return std::any_of(text.begin(), text.end(),
                       [](char c) { return (c >= 0 && c < ' ') || c == '\x7f'; });
}

bool HttpRequest::isSafe() const
{
    return method == "GET" || method == "HEAD" || method == "OPTIONS";
}

std::optional<TimePoint> serverTime(const HttpHeaders& headers)
{
    const auto found = std::ranges::find_if(headers, [](const auto& header) {
        return header.first.compare("Date", Qt::CaseInsensitive) == 0;
    });
    if (found == headers.end()) {
        return std::nullopt;
    }
    // RFC 9110: "Sat, 21 Nov 2026 15:17:46 GMT".
    const auto seconds = curl_getdate(found->second.constData(), nullptr);
    constexpr qint64 kYear10000 = 253'402'300'800; // HTTP dates have four-digit years
    return seconds < 0 || seconds >= kYear10000 ? std::nullopt
                                                : std::optional(TimePoint(Seconds(seconds)));
}

QByteArray HttpResponse::header(const QByteArray& name) const
{
    for (const auto& [key, value] : headers) {
        if (key.compare(name, Qt::CaseInsensitive) == 0) {
            return value;
        }
    }
    return {};
}

QString endpointOf(const QUrl& url)
{
    return QStringLiteral("%1://%2%3")
        .arg(url.scheme(), hostPortText(url.host(), url.port(443)), url.path());
}

Error stoodStillError()
{
    Error error = makeError(ErrorKind::Cancelled, QStringLiteral("stood-still"),
                            Text::tr("The request was interrupted, because this computer was "
                                     "asleep or Quorate was suspended"),
                            Text::tr("Try again"));
    error.retryable = true;
    return error;
}

ErrorKind kindForStatus(int status)
{
    switch (status) {
    case 401: return ErrorKind::Unauthorized;
    case 403: return ErrorKind::Forbidden;
    case 404:
    case 410: return ErrorKind::NotFound;
    case 409:
    case 412:
    case 423: return ErrorKind::Conflict;
    case 429: return ErrorKind::Server;
    default: break;
    }
    if (status >= 500) {
        return ErrorKind::Server;
    }
    return status >= 400 ? ErrorKind::Validation : ErrorKind::Protocol;
}

Error errorForStatus(const HttpResponse& response)
{
    Error error =
        makeError(kindForStatus(response.status), QStringLiteral("http-%1").arg(response.status),
                  Text::tr("The server responded with status %1").arg(response.status));
    if (response.status < 400) {
        error.code = QStringLiteral("redirect-refused");
        error.message = Text::tr("The server sent a redirect, which is not allowed");
        error.cure = Text::tr("Enter the direct address of the node");
    } else if (response.header("Content-Type").contains("json")) {
        readProblem(response.body, error);
    }
    error.retryable = isWorthRepeating(response.status);
    error.httpStatus = response.status;
    error.requestId = response.requestId;
    error.endpoint = response.endpoint;
    return error;
}

Result<QJsonObject> jsonBody(const HttpResponse& response, const JsonLimits& limits)
{
    auto object = parseJsonObject(response.body, limits);
    if (!object) {
        object.error().endpoint = response.endpoint;
        object.error().requestId = response.requestId;
        object.error().httpStatus = response.status;
    }
    return object;
}

} // namespace quorate::net
