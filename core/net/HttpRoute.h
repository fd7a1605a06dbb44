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
};

} // namespace quorate::net
