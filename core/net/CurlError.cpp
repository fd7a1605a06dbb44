// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/net/CurlError.h"

#include "core/base/LocalNetwork.h"

#include <curl/curl.h>

#include <cerrno>

namespace quorate::net {
namespace {

constexpr long kWinsockRefused = 10'061; // WSAECONNREFUSED; differs from Windows' ECONNREFUSED

Error transport(const QString& name, const Text& text, const Text& cure = {})
{
    return makeError(ErrorKind::Transport, name, text, cure);
}

/// `reason` is OpenSSL's error text, which names the peer's alert.
Error handshake(const QString& reason, const QString& obsoleteVersion = {})
{
    const auto says = [&reason](const char* word) { return reason.contains(QLatin1String(word)); };
    if (!obsoleteVersion.isEmpty() || says("alert protocol version")) {
        return makeError(
            ErrorKind::Tls, QStringLiteral("tls-handshake-failed"),
            obsoleteVersion.isEmpty()
                ? Text::tr("The server supports only TLS 1.1 or older, which is obsolete")
                : Text::tr("The server uses %1, which is obsolete").arg(obsoleteVersion),
            Text::tr("Enable TLS 1.2 or later on the server. Quorate does not use older versions"));
    }
    if (says("alert") && (says("certificate") || says("unknown ca"))) {
        return makeError(
            ErrorKind::Tls, QStringLiteral("client-certificate-refused"),
            Text::tr("The server rejected the client certificate or requires one: %1").arg(reason),
            Text::tr("Use a client certificate issued by a CA that the server trusts"));
    }
    return makeError(ErrorKind::Tls, QStringLiteral("tls-handshake-failed"),
                     Text::tr("The TLS handshake failed: %1").arg(reason),
                     Text::tr("Check that this is the HTTPS port of the node"));
}

Error noProxy(const Text& text)
{
    return transport(
        QStringLiteral("proxy-unreachable"), text,
        Text::tr("Check that the proxy or SSH tunnel is running and that its address is correct"));
}

/// With a proxy, libcurl resolves and connects only to the proxy.
Error notConnected(const FailedTransfer& failed, const QString& reason)
{
    long number = 0;
    curl_easy_getinfo(failed.handle, CURLINFO_OS_ERRNO, &number);
    const bool isRefused = number == ECONNREFUSED || number == kWinsockRefused;
    if (!failed.proxy.isEmpty()) {
        return noProxy(
            isRefused ? Text::tr("The proxy %1 refused the connection").arg(failed.proxy)
                      : Text::tr("The proxy %1 cannot be reached: %2").arg(failed.proxy, reason));
    }
    return isRefused
               ? transport(QStringLiteral("connection-refused"),
                           Text::tr("The node refused the connection"),
                           Text::tr("Check that the node is running and that the port is correct"))
               : transport(QStringLiteral("connection-failed"), reason,
                           number == EHOSTUNREACH ? noRouteCure(os::family()) : Text());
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
                Text::tr("The certificate must cover the proxy's name and be issued by a CA that "
                         "is trusted for the server"));
        }
        return failed.trust.refusal(failed.endpoint);
    }
    if (proxyStatus >= 300) {
        return transport(
            QStringLiteral("proxy-refused"),
            Text::tr("The proxy %1 responded with status %2").arg(failed.proxy).arg(proxyStatus),
            Text::tr("Check the proxy's address, user name and password"));
    }
    switch (failed.code) {
    case CURLE_SSL_CONNECT_ERROR:
    case CURLE_SSL_CIPHER:
    case CURLE_SSL_CERTPROBLEM:
    case CURLE_SSL_CLIENTCERT: return handshake(reason, failed.trust.obsoleteVersion());
    case CURLE_OPERATION_TIMEDOUT:
        return timeoutError(QStringLiteral("connect-timeout"),
                            Text::tr("The connection timed out after %1 s"), failed.limits.connect);
    case CURLE_COULDNT_RESOLVE_HOST:
    case CURLE_COULDNT_RESOLVE_PROXY: // libcurl reports this only for some proxies
        return failed.proxy.isEmpty()
                   ? transport(QStringLiteral("host-not-found"),
                               Text::tr("The host name of the node cannot be resolved"),
                               Text::tr("Check the address and your DNS settings"))
                   : noProxy(Text::tr("The host name of the proxy %1 cannot be resolved")
                                 .arg(failed.proxy));
    case CURLE_PROXY: // the proxy responded but did not connect us
        return transport(
            QStringLiteral("proxy-refused"),
            Text::tr("The proxy %1 could not connect to the node: %2").arg(failed.proxy, reason),
            Text::tr("Check that the node is running and reachable from the proxy"));
    case CURLE_COULDNT_CONNECT: return notConnected(failed, reason);
    case CURLE_UNSUPPORTED_PROTOCOL: // also reported for a response without headers
    case CURLE_WEIRD_SERVER_REPLY:
    case CURLE_BAD_CONTENT_ENCODING:
        return makeError(ErrorKind::Protocol, QStringLiteral("not-http"),
                         Text::tr("The response is not valid HTTP"));
    case CURLE_OUT_OF_MEMORY: // also reported for a header line over libcurl's own limit
        return headerTooLargeError(failed.limits.headerBytesMax);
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
                         Text::tr("The connection was closed before the response was complete"));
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
        error.message = Text::tr("%1 (through the proxy %2)").arg(error.message, proxy);
        error.cure = Text::tr("Check the proxy and the node behind it");
    }
    return error;
}

Millis transferTime(void* handle)
{
    curl_off_t microseconds = 0;
    curl_easy_getinfo(handle, CURLINFO_TOTAL_TIME_T, &microseconds);
    return Millis(microseconds / 1000);
}

Error tooLargeError(qint64 limit)
{
    return makeError(ErrorKind::Protocol, QStringLiteral("answer-too-large"),
                     Text::tr("The response is larger than %1 bytes").arg(limit));
}

Error headerTooLargeError(qint64 limit)
{
    return makeError(ErrorKind::Protocol, QStringLiteral("answer-too-large"),
                     Text::tr("The response header is larger than %1 bytes").arg(limit));
}

Error timeoutError(const QString& code, const Text& text, Millis limit)
{
    return makeError(ErrorKind::Timeout, code,
                     text.arg(QString::number(static_cast<double>(limit.count()) / 1000.0)),
                     Text::tr("Check that the node is running and not overloaded"));
}

} // namespace quorate::net
