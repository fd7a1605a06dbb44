// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/run/SnapshotJson.h"

#include <array>

namespace quorate::run {
namespace {

constexpr std::array kErrorKinds{
    ErrorKind::Transport,    ErrorKind::Tls,       ErrorKind::Timeout,    ErrorKind::Cancelled,
    ErrorKind::Unauthorized, ErrorKind::Forbidden, ErrorKind::NotFound,   ErrorKind::Conflict,
    ErrorKind::Server,       ErrorKind::Protocol,  ErrorKind::Validation, ErrorKind::Precondition,
    ErrorKind::Storage,      ErrorKind::Internal};

QByteArray sourceKey(const char* key) { return QByteArray(key) + "Source"; }

} // namespace

void putText(QJsonObject& object, const char* key, const Text& text)
{
    object.insert(QLatin1String(key), text.english());
    object.insert(QLatin1String(sourceKey(key)), text.toJson());
}

Text textIn(JsonReader& in, const char* key)
{
    const QString english = in.stringOr(key, {});
    const std::optional<QJsonObject> source = in.optionalObject(sourceKey(key).constData());
    return source ? Text::fromJson(*source, english) : Text(english);
}

QJsonObject toJson(const Error& error)
{
    QJsonObject object{
        {QStringLiteral("kind"), toString(error.kind)},
        {QStringLiteral("httpStatus"), error.httpStatus},
        {QStringLiteral("code"), error.code},
        {QStringLiteral("endpoint"), error.endpoint},
        {QStringLiteral("requestId"), error.requestId},
        {QStringLiteral("retryable"), error.retryable},
        {QStringLiteral("context"), QJsonArray::fromStringList(english(error.context))}};
    putText(object, "message", error.message);
    putText(object, "cure", error.cure);
    QJsonArray sources;
    for (const Text& each : error.context) {
        sources.append(each.toJson().toObject());
    }
    if (!sources.isEmpty()) {
        object[u"contextSource"] = sources;
    }
    return object;
}

Error errorFromJson(const QJsonObject& object)
{
    JsonReader in(object);
    Error error;
    const QString kind = in.stringOr("kind", {});
    for (const ErrorKind candidate : kErrorKinds) {
        error.kind = toString(candidate) == kind ? candidate : error.kind;
    }
    error.httpStatus = static_cast<int>(in.optionalInteger("httpStatus").value_or(0));
    error.code = in.stringOr("code", {});
    error.message = textIn(in, "message");
    error.cure = textIn(in, "cure");
    error.endpoint = in.stringOr("endpoint", {});
    error.requestId = in.stringOr("requestId", {});
    error.retryable = in.booleanOr("retryable", false);
    for (const QString& each : in.strings("context")) {
        error.context.append(Text::fromJson(object[u"contextSource"][error.context.size()], each));
    }
    return error;
}

} // namespace quorate::run
