// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/net/CurlTrust.h"
#include "core/net/Http.h"

namespace quorate::net {

/// A transfer that libcurl ended with an error.
struct FailedTransfer {
    CURL* handle = nullptr;
    int code = 0;      ///< CURLcode
    const char* words; ///< the error buffer passed to `prepareTransfer`
    const CurlTrust& trust;
    QString endpoint;
    HttpLimits limits;
    QString proxy; ///< `proxyText` of the proxy in use
};

/// Converts the failure to an Error that names the endpoint and any proxy.
/// Tls: a trust error, "client-certificate-refused" (by the server), "tls-handshake-failed".
/// Timeout: "connect-timeout". Protocol: "not-http", "answer-too-large".
/// Transport: "proxy-unreachable", "proxy-refused", "proxy-certificate", "host-not-found",
/// "connection-refused", "connection-cut", "connection-failed".
Error explainTransfer(const FailedTransfer& failed);

/// Names `proxy` in an error about a missing response, since either the proxy or the server may be
/// at fault. Does nothing if `proxy` is empty.
Error throughProxy(Error error, const QString& proxy);

/// Protocol "answer-too-large".
Error tooLargeError(qint64 limit);
Error headerTooLargeError(qint64 limit);
/// A Timeout error; `text` has a placeholder for the seconds.
Error timeoutError(const QString& code, const Text& text, Millis limit);

/// How long the transfer has taken so far; zero for a null handle.
[[nodiscard]] Millis transferTime(void* handle);

} // namespace quorate::net
