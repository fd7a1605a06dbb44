// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/ClusterFile.h"
#include "core/domain/ClusterSnapshot.h"
#include "core/store/Database.h"

namespace quorate::store {

/// A cluster that has been connected. Its secrets are in the keychain, under `secretKeyOf(id)`.
struct ClusterProfile {
    ClusterId id{};
    ClusterFile file{}; ///< with the environment that the operator last set
    QString user{};
    bool readOnly = false;
    QString leaseNamespace{}; ///< for the maintenance lease; empty: the platform's default
    bool keepsEtcd = false;   ///< the keychain holds a certificate for its etcd
    /// The address used to connect, if it may differ from the nodes' addresses (kubeconfig).
    QString server{};
    QString ownId{}; ///< the cluster's own identifier (Capabilities::clusterId)
    bool operator==(const ClusterProfile&) const = default;
};

/// A certificate that a person accepted for one host:port.
struct PinnedCertificate {
    QString hostPort{};
    QByteArray sha256{}; ///< of the DER
    TimePoint acceptedAt{};
    QString acceptedBy{};
    bool operator==(const PinnedCertificate&) const = default;
};

/// The clusters that were connected, and the certificates that a person accepted. Part of a Store.
class Profiles final {
public:
    explicit Profiles(Database& file)
        : m_file(file)
    {}

    [[nodiscard]] Result<std::vector<ClusterProfile>> profiles();
    /// Includes changes by other processes. NotFound "cluster-removed" if the profile was deleted.
    [[nodiscard]] Result<ClusterProfile> profile(const ClusterId& id);
    /// An existing profile keeps its `leaseNamespace`, `keepsEtcd` and environment, since another
    /// process may have changed them. It also keeps `server` and `ownId` if the new values are
    /// empty.
    [[nodiscard]] Result<void> saveProfile(const ClusterProfile& profile);
    [[nodiscard]] Result<void> setLeaseNamespace(const ClusterId& id, const QString& nameSpace);
    [[nodiscard]] Result<QString> leaseNamespace(const ClusterId& id); ///< empty also if unknown
    [[nodiscard]] Result<void> setEnvironment(const ClusterId& id, Environment environment);
    [[nodiscard]] Result<void> setKeepsEtcd(const ClusterId& id, bool keeps);
    [[nodiscard]] Result<void> removeProfile(const ClusterId& id);

    [[nodiscard]] Result<std::vector<PinnedCertificate>> pins();
    [[nodiscard]] Result<void> savePin(const PinnedCertificate& pin);
    [[nodiscard]] Result<void> removePin(const QString& hostPort);

private:
    [[nodiscard]] Result<void> writeProfile(const ClusterProfile& profile);

    Database& m_file;
};

} // namespace quorate::store
