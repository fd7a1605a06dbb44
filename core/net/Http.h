// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Async.h"
#include "core/base/Json.h"
#include "core/base/Secret.h"
#include "core/base/Time.h"

#include <QByteArray>
#include <QList>
#include <QUrl>

#include <functional>
#include <memory>
#include <optional>
#include <utility>

namespace quorate::net {

/// Limits for one request (docs/limits.md). A response is never assumed to be small or finite.
struct HttpLimits {
    Millis connect{5000};                    ///< from connecting until the request is sent
    Millis total{15000};                     ///< until the response is complete; 0: no limit
    Millis idle{0};                          ///< without receiving a byte; 0: no limit
    qint64 bodyBytesMax = 8LL * 1024 * 1024; ///< response body, even with a sink
    qint64 headerBytesMax = 64LL * 1024;     ///< response headers
};

/// Whether `text` has control characters. They are never sent in request headers, where a line
/// break would inject a new header. See CurlHeaders.
[[nodiscard]] bool hasControls(const QByteArray& text);

/// A name may occur more than once.
using HttpHeaders = QList<std::pair<QByteArray, QByteArray>>;

/// The time in the "Date" header, to the second; nullopt if there is none.
[[nodiscard]] std::optional<TimePoint> serverTime(const HttpHeaders& headers);

/// Receives the body of a 2xx response as it arrives. Returning an error aborts the request with
/// it.
using HttpSink = std::function<Result<void>(const QByteArray& part)>;

struct HttpRequest {
    QByteArray method = "GET";
    QUrl url; ///< https only
    HttpHeaders headers;
    std::shared_ptr<const Secret> bearer; ///< becomes "Authorization: Bearer …"; never logged
    QByteArray body;
    QByteArray contentType = "application/json";
    QString idempotencyKey; ///< becomes "Idempotency-Key"
    HttpLimits limits;
    HttpSink sink;                          ///< null: the body is collected
    std::function<void(int status)> onHead; ///< called once, when the response headers arrive
    qint64 expectedBytes = 0;               ///< body size to reserve if there is no Content-Length
    bool newConnection = false;             ///< do not reuse a cached connection, which may be dead
    bool anyStatus = false;                 ///< accept any status, not only 2xx and 304
    bool plainHttp = false;  ///< also allow an http URL; never for a request with credentials
    bool secretPath = false; ///< keep the URL's path out of errors and the log
    bool isPoll = false;     ///< log it as a routine read, whatever its method
    bool http2 = false;      ///< ask for HTTP/2, and append the trailers to the response headers

    /// GET, HEAD and OPTIONS change nothing on the server and may be retried.
    [[nodiscard]] bool isSafe() const;
};

/// A 2xx or 304 response. Any other status is an Error, unless `HttpRequest::anyStatus` is set.
struct HttpResponse {
    int status = 0;
    HttpHeaders headers;
    QByteArray body;
    QString requestId;
    QString endpoint;

    [[nodiscard]] QByteArray header(const QByteArray& name) const; ///< empty when absent
};

/// Cancelled "stood-still", for requests that were in flight during a gap (Clock::awakeSince). The
/// caller must decide whether to send them again.
Error stoodStillError();
/// scheme://host:port/path: the part of a URL that errors may show.
QString endpointOf(const QUrl& url);
[[nodiscard]] ErrorKind kindForStatus(int status); ///< 300 or above
/// The Error for a status of 300 or above. Uses code, title and detail from a problem+json body.
Error errorForStatus(const HttpResponse& response);
/// The body as one JSON object; the endpoint and request id go into the error.
[[nodiscard]] Result<QJsonObject> jsonBody(const HttpResponse& response,
                                           const JsonLimits& limits = {});

} // namespace quorate::net
