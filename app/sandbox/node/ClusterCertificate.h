// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/sandbox/Authority.h"
#include "app/sandbox/node/Node.h"

namespace quorate::sandbox {

/// The certificate that the cluster serves to users: clients that request its DNS name or a
/// subdomain of it. Pairs are stored in DIR/certificates. The shared document says which is in use,
/// and the nodes switch to a new pair one at a time.
class ClusterCertificate {
public:
    explicit ClusterCertificate(Node& node)
        : m_node(node)
    {}

    /// A new key and a certificate for all of the cluster's names, issued by its CA.
    [[nodiscard]] static Result<Identity> issue(const Settings& settings);
    /// Generates the initial certificate of a new cluster, issued by the cluster's CA.
    [[nodiscard]] static Result<void> generate(const Settings& settings);
    [[nodiscard]] static QString dnsName(const Settings& settings);

    [[nodiscard]] QJsonObject toJson() const;
    /// Validates {certificate, privateKey, replaces} without storing anything.
    [[nodiscard]] Result<QJsonObject> check(const QJsonObject& wish) const;
    /// Stores the pair and returns its SHA-256.
    [[nodiscard]] Result<QString> keep(const QJsonObject& wish) const;
    /// Leader only: activates {sha256, replaces}. Without sha256, restores the previous pair.
    [[nodiscard]] Result<void> use(const QJsonObject& change);

    /// Sets the certificate for a handshake that requests `name`. Returns false if that is not a
    /// user-facing name or the pair cannot be loaded.
    [[nodiscard]] bool serve(void* ssl, const QString& name);

private:
    struct Use {
        QString current;
        QString former;
        TimePoint since;
    };
    [[nodiscard]] Use inUse() const;
    [[nodiscard]] static Use useOf(const QJsonObject& document);
    [[nodiscard]] QString path(const QString& sha256, const char* ending) const;
    [[nodiscard]] QString servedNow() const;

    Node& m_node;
};

} // namespace quorate::sandbox
