// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/net/CurlError.h"

#include <curl/curl.h>

#include <cerrno>

namespace quorate::net {
namespace {

constexpr long kWinsockRefused = 10'061; // WSAECONNREFUSED; differs from Windows' ECONNREFUSED

Error transport(const QString& name, const QString& text, const QString& cure = {})
{
    return makeError(ErrorKind::Transport, name, text, cure);
}

/// `reason` is OpenSSL's error text, which names the peer's alert.
Error handshake(const QString& reason)
{
    const auto says = [&reason](const char* word) { return reason.contains(QLatin1String(word)); };
    if (says("alert") && (says("certificate") || says("unknown ca"))) {
        return makeError(
            ErrorKind::Tls, QStringLiteral("client-certificate-refused"),
            Text::tr("The server wants another client certificate: %1").arg(reason),
            Text::tr("Give one that its authority has signed"));
    }
    return makeError(ErrorKind::Tls, QStringLiteral("tls-handshake-failed"),
                     Text::tr("No secure connection could be made: %1").arg(reason),
                     Text::tr("Check that the port is the node's HTTPS port"));
}

Error noProxy(const QString& proxy, const QString& what)
{
    return transport(QStringLiteral("proxy-unreachable"),
                     Text::tr("The proxy %1 on the way to the node %2").arg(proxy, what),
                     Text::tr("Check that the proxy is up (an ssh tunnel?) and that its "
                                    "address is right"));
}

/// With a proxy, libcurl resolves and connects only to the proxy.
Error notConnected(const FailedTransfer& failed, const QString& reason)
{
    long number = 0;
    curl_easy_getinfo(failed.handle, CURLINFO_OS_ERRNO, &number);
    const bool isRefused = number == ECONNREFUSED || number == kWinsockRefused;
    if (!failed.proxy.isEmpty()) {
        return noProxy(failed.proxy, isRefused ? Text::tr("refuses connections")
                                               : Text::tr("cannot be reached: ") + reason);
    }
    return isRefused ? transport(QStringLiteral("connection-refused"),
                                 Text::tr("The node refuses connections"),
                                 Text::tr("Check that it is up, and its port"))
                     : transport(QStringLiteral("connection-failed"), reason);
}

Error explain(const FailedTransfer& failed)
{
    const QString reason = QString::fromLocal8Bit(failed.words).simplified().left(200);
    long proxyStatus = 0;
    curl_easy_getinfo(failed.handle, CURLINFO_HTTP_CONNECTCODE, &proxyStatus);
    if (failed.trust.hasRefused() || failed.code == CURLE_PEER_FAILED_VERIFICATION) {
        if (proxyStatus == 0 && failed.proxy.startsWith(QLatin1String("https:"))) {
            return transport(
                QStringLiteral("proxy-certificate"),
                Text::tr("The certificate of the proxy %1 is not trusted").arg(failed.proxy),
                Text::tr("It must name the proxy, and its authority must be among those "
                               "that are trusted for the server"));
        }
        return failed.trust.refusal(failed.endpoint);
    }
    if (proxyStatus >= 300) {
        return transport(QStringLiteral("proxy-refused"),
                         Text::tr("The proxy %1 answered with status %2")
                             .arg(failed.proxy)
                             .arg(proxyStatus),
                         Text::tr("Check the proxy's address, user and password"));
    }
    switch (failed.code) {
    case CURLE_SSL_CONNECT_ERROR:
    case CURLE_SSL_CIPHER:
    case CURLE_SSL_CERTPROBLEM:
    case CURLE_SSL_CLIENTCERT: return handshake(reason);
    case CURLE_OPERATION_TIMEDOUT:
        return timeoutError(QStringLiteral("connect-timeout"),
                            Text::tr("No connection within %1 s"), failed.limits.connect);
    case CURLE_COULDNT_RESOLVE_HOST:
    case CURLE_COULDNT_RESOLVE_PROXY: // libcurl reports this only for some proxies
        return failed.proxy.isEmpty()
                   ? transport(QStringLiteral("host-not-found"),
                               Text::tr("The name of the node cannot be resolved"),
                               Text::tr("Check the address and the name service"))
                   : noProxy(failed.proxy, Text::tr("has a name that cannot be resolved"));
    case CURLE_PROXY: // the proxy responded but did not connect us
        return transport(
            QStringLiteral("proxy-refused"),
            Text::tr("The proxy %1 does not connect us to the node: %2")
                .arg(failed.proxy, reason),
            Text::tr("Check that the node is up, and may be reached from there"));
    case CURLE_COULDNT_CONNECT: return notConnected(failed, reason);
    case CURLE_UNSUPPORTED_PROTOCOL: // also reported for a response without headers
    case CURLE_WEIRD_SERVER_REPLY:
    case CURLE_BAD_CONTENT_ENCODING:
        return makeError(ErrorKind::Protocol, QStringLiteral("not-http"),
                         Text::tr("The answer is not HTTP"));
    case CURLE_OUT_OF_MEMORY: // also reported for a header line over libcurl's own limit
        return tooLargeError(Text::tr("The header of the answer"),
                             failed.limits.headerBytesMax);
    case CURLE_GOT_NOTHING:
    case CURLE_HTTP2:
    case CURLE_HTTP2_STREAM:
    case CURLE_PARTIAL_FILE:
    case CURLE_SEND_ERROR:
    case CURLE_SEND_FAIL_REWIND:
    case CURLE_RECV_ERROR:
        if (reason.contains(
                QLatin1String("alert"))) { // our client certificate was rejected (TLS 1.3)
            return handshake(reason);
        }
        return transport(QStringLiteral("connection-cut"),
                         Text::tr("The connection was cut before the answer was complete"));
    default: // libcurl's list is open-ended; any other code means no response
        return transport(QStringLiteral("connection-failed"), reason);
    }
}

} // namespace

Error explainTransfer(const FailedTransfer& failed)
{
    Error error = throughProxy(explain(failed), failed.proxy);
    error.endpoint = failed.endpoint;
    return error;
}

Error throughProxy(Error error, const QString& proxy)
{
    const bool isSilence = error.kind == ErrorKind::Transport || error.kind == ErrorKind::Timeout;
    if (!proxy.isEmpty() && isSilence && !error.code.startsWith(QLatin1String("proxy-"))) {
        error.message += Text::tr(" (through the proxy %1)").arg(proxy);
        error.cure = Text::tr("Check the proxy, and the node behind it");
    }
    return error;
}

Millis transferTime(void* handle)
{
    curl_off_t microseconds = 0;
    curl_easy_getinfo(handle, CURLINFO_TOTAL_TIME_T, &microseconds);
    return Millis(microseconds / 1000);
}

Error tooLargeError(const QString& what, qint64 limit)
{
    return makeError(ErrorKind::Protocol, QStringLiteral("answer-too-large"),
                     Text::tr("%1 is larger than %2 bytes").arg(what).arg(limit));
}

Error timeoutError(const QString& code, const QString& text, Millis limit)
{
    return makeError(ErrorKind::Timeout, code,
                     text.arg(static_cast<double>(limit.count()) / 1000.0),
                     Text::tr("Check that the node is up and not overloaded"));
}

} // namespace quorate::net
