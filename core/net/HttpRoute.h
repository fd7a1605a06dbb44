// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Secret.h"

#include <QList>
#include <QNetworkProxy>
#include <QSslCertificate>

#include <memory>
#include <optional>

namespace quorate::net {

/// A client certificate: its chain, leaf first, and the leaf's private key as PEM. Not a QSslKey,
/// which supports only RSA and EC.
struct ClientIdentity {
    QList<QSslCertificate> chain;
    std::shared_ptr<const Secret> key;
    bool operator==(const ClientIdentity&) const = default; ///< the key by its address
    [[nodiscard]] bool isEmpty() const { return chain.isEmpty(); }
};

/// Connection settings other than trust. Fixed for the lifetime of a client.
struct HttpRoute {
    ClientIdentity identity; ///< empty: no client certificate
    QString peerName;        ///< if set, replaces the URL's host for SNI and verification
    std::optional<QNetworkProxy> proxy; ///< used even for localhost; nullopt: the system's
    /// Tried as the peer name if the server's certificate is not valid for the URL's host.
    QString otherPeerName{};
};

/// An HTTP proxy that is itself reached over TLS. Qt has no such type, so we borrow an unused one.
/// As with kubectl, its certificate is verified against the same authorities as the server's.
inline constexpr QNetworkProxy::ProxyType kTlsProxy = QNetworkProxy::HttpCachingProxy;

/// Converts an http, https or socks5 URL. Returns nullopt for anything else.
[[nodiscard]] std::optional<QNetworkProxy> proxyOfUrl(const QUrl& url);

} // namespace quorate::net
