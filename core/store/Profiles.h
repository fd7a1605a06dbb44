// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/ClusterFile.h"
#include "core/domain/ClusterSnapshot.h"
#include "core/store/Database.h"

namespace quorate::store {

/// A cluster that was connected once. No secrets: those are in the keychain under `secretKey`.
struct ClusterProfile {
    ClusterId id{};
    ClusterFile file{}; ///< its environment is what the operator said last
    QString user{};
    bool readOnly = false;
    int reserve = 0;
    QString leaseNamespace{}; ///< of the maintenance lease; empty: the platform's own choice
    bool keepsEtcd = false;   ///< the keychain holds a certificate for its etcd
    /// The address that it was connected by, where that need not be a node's own (kubeconfig).
    QString server{};
    QString ownId{}; ///< what the cluster itself is known by (Capabilities::clusterId)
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
    /// As it is now, whoever changed it; NotFound "cluster-removed" when it is not there any more.
    [[nodiscard]] Result<ClusterProfile> profile(const ClusterId& id);
    /// Of a profile that is there already, `leaseNamespace`, `keepsEtcd` and the environment stay
    /// as they are: another process may have changed them. So do `server` and `ownId` when they are
    /// empty.
    [[nodiscard]] Result<void> saveProfile(const ClusterProfile& profile);
    [[nodiscard]] Result<void> setLeaseNamespace(const ClusterId& id, const QString& nameSpace);
    [[nodiscard]] Result<QString> leaseNamespace(const ClusterId& id); ///< empty also when unknown
    [[nodiscard]] Result<void> setEnvironment(const ClusterId& id, Environment environment);
    [[nodiscard]] Result<Environment> environment(const ClusterId& id); ///< Untagged when unknown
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
