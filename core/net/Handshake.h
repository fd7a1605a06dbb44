// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Async.h"
#include "core/base/Time.h"
#include "core/net/HttpRoute.h"
#include "core/net/Opening.h"

#include <QStringList>

#include <functional>
#include <stop_token>
#include <vector>

namespace quorate::net {

/// Where a server presents its certificate.
struct TlsEndpoint {
    QString host{}; ///< a name or an address; a name is also sent as SNI
    int port = 443;
    Opening opening = Opening::None;
    [[nodiscard]] QString text() const; ///< "host:443"; "postgresql://host:5433" if non-standard
    bool operator==(const TlsEndpoint&) const = default;
};

/// Parses "HOST:PORT" or a URL whose scheme uses TLS or can start it; user and path are ignored,
/// and the host becomes ASCII. Without a scheme, ports 5432, 25, 587 and 389 imply the protocol.
/// Validation "bad-endpoint".
[[nodiscard]] Result<TlsEndpoint> parseEndpoint(const QString& text);

/// Like parseEndpoint, but a dotted name or an address without a port means HTTPS.
[[nodiscard]] Result<TlsEndpoint> parseHostOrEndpoint(const QString& text);

struct ListedEndpoint {
    int line = 0;
    Result<TlsEndpoint> endpoint;
};
/// Reads one endpoint per line, in UTF-8 or UTF-16 with any line endings. '#' starts a comment.
[[nodiscard]] std::vector<ListedEndpoint> readEndpointList(const QByteArray& bytes);

/// The result of a handshake.
struct Served {
    QList<QByteArray> certificates{}; ///< DER, in the order received
    QString protocol{};               ///< "TLS 1.3"
    bool asksForCertificate = false;  ///< the server requested a client certificate
    bool isRsa = false;               ///< the key of the first certificate
    QByteArray staple{};              ///< the stapled OCSP response, DER
    bool operator==(const Served&) const = default;
};

/// 5 s for connecting and the handshake: docs/limits.md.
constexpr Millis kHandshakeMax{5000};

enum class ServerKey { Any, Rsa, Elliptic };

struct HandshakeOptions {
    Millis limit = kHandshakeMax;
    HttpRoute route{};              ///< its client certificate is not presented
    QString address{};              ///< connect here instead of to the host; SNI is unchanged
    ServerKey key = ServerKey::Any; ///< the kind of certificate to ask for
};

/// Performs a handshake and disconnects, trusting nothing and sending no data. Works even if the
/// server rejects us for lack of a client certificate. Runs on the caller's thread without
/// blocking. Errors: Transport "connection-failed", Timeout "connect-timeout", Tls
/// "tls-handshake-failed", Cancelled.
[[nodiscard]] Async<Served> shakeHands(TlsEndpoint endpoint, HandshakeOptions options,
                                       std::stop_token stop);

/// One address behind a name, and what it served.
struct Visit {
    QString address{}; ///< empty if a proxy resolved the name or the lookup failed
    Result<Served> served;
    bool isSecond = false; ///< asked for the other kind of key
};

/// Performs a handshake, then another for the other kind of key (RSA or elliptic). The second is
/// returned only if it shows another certificate, or if the server could not be reached for it.
[[nodiscard]] Async<std::vector<Visit>>
visitOne(const TlsEndpoint& endpoint, const HandshakeOptions& options, const std::stop_token& stop);

using LookUpHost = std::function<Async<QStringList>(QString host)>;

/// Calls visitOne for every address of the host, in parallel, or once through a proxy. Returns at
/// least one visit. If only one address family (IPv4, IPv6) responds, the other is
/// omitted. A null `lookUp` uses the system resolver.
[[nodiscard]] Async<std::vector<Visit>> visitAll(TlsEndpoint endpoint, std::stop_token stop,
                                                 Millis limit = kHandshakeMax,
                                                 const LookUpHost& lookUp = {});

} // namespace quorate::net
