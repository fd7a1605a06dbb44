// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Secret.h"

#include <QList>
#include <QNetworkProxy>
#include <QSslCertificate>

#include <memory>
#include <optional>

namespace quorate::net {

/// A client certificate: its chain, leaf first, and the private key of the leaf as PEM. Not a
/// QSslKey, which knows RSA and EC only.
struct ClientIdentity {
    QList<QSslCertificate> chain;
    std::shared_ptr<const Secret> key;
    bool operator==(const ClientIdentity&) const = default; ///< the key by its address
    [[nodiscard]] bool isEmpty() const { return chain.isEmpty(); }
};

/// How connections are made, beyond whom they trust. Fixed for the life of a client.
struct HttpRoute {
    ClientIdentity identity; ///< empty: no certificate is shown
    QString peerName; ///< asked for (SNI) and verified instead of the address's host; empty: that
    std::optional<QNetworkProxy> proxy; ///< also for this machine itself; none: the system's choice
};

} // namespace quorate::net
