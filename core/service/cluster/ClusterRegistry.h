// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/net/TrustStore.h"
#include "core/service/cluster/ClusterService.h"
#include "core/service/cluster/HostReport.h"
#include "core/service/cluster/SecretSettings.h"

namespace quorate::service {

/// What a connection attempt needs in order to continue. It is supplied in a dialog or by
/// command-line options.
struct ConnectOutcome {
    enum class Need { Nothing, Trust, Password } need = Need::Nothing;
    std::optional<ClusterId> cluster{}; ///< set when connected
    /// For Need::Trust: the certificate each host:port served or, with the reason "trust-widened",
    /// the certificates that the cluster file would make trusted.
    std::vector<net::CertificateInfo> certificates{};
    std::vector<Text> hostPorts{}; ///< parallel to certificates; from a file: "CA of lab"
    /// Why input is needed. Also set if connecting succeeded but the password could not be saved.
    std::optional<Error> reason{};
    std::vector<HostReport> hosts{}; ///< when connected over SSH; in the order of the file
};

struct ConnectRequest {
    ClusterFile file;
    QString user;
    std::shared_ptr<Secret>
        password; ///< null: try a practice cluster's credentials file, this user's password in the
                  ///< open cluster, and the keychain; then ask
    bool remember = true;
    std::vector<QByteArray>
        acceptFingerprints; ///< SHA-256 of certificates that the person has just accepted
    QString acceptedBy;
    QString leaseNamespace{}; ///< empty: unchanged, or the platform's default for a new cluster
    std::shared_ptr<Secret> etcd{}; ///< sealed (platform::Opening); null: unchanged
    /// The cluster to reconnect; `file` is its cluster file. Over SSH, that may have been edited.
    std::optional<ClusterId> known{};
    SecretSettings secrets{}; ///< for the keychain
};

/// All clusters of this installation.
class ClusterRegistry : public QObject {
    Q_OBJECT
public:
    using QObject::QObject;
    ~ClusterRegistry() override = default;
    [[nodiscard]] virtual std::vector<ClusterId> clusters() const = 0; ///< in the operator's order
    [[nodiscard]] virtual ClusterService* service(const ClusterId& id) = 0; ///< null when unknown
    /// The stored profile, without starting to poll; null when unknown.
    [[nodiscard]] virtual const store::ClusterProfile* profile(const ClusterId& id) const = 0;
    [[nodiscard]] virtual bool isPolled(const ClusterId& id) const = 0;
    /// Tries the nodes; nothing is stored until it succeeds. A file with a single node and no id
    /// (ClusterFile::ofAddress) is completed from what that node reports about its cluster.
    [[nodiscard]] virtual Async<ConnectOutcome> connectCluster(ConnectRequest request) = 0;
    /// Gives new credentials to a previously connected cluster without contacting any node. Returns
    /// nullopt if no cluster matches the address, name, platform and CA. For callers that supply
    /// credentials every time. If `etcd` is null, the keychain's entry is used, if any.
    [[nodiscard]] virtual std::optional<ClusterId> reuse(const ClusterFile& file,
                                                         const QString& user,
                                                         std::shared_ptr<const Secret> password,
                                                         std::shared_ptr<const Secret> etcd);
    [[nodiscard]] virtual Result<void>
    remove(const ClusterId& id) = 0; ///< Precondition while a run is active

Q_SIGNALS:
    void clustersChanged();
    void statusChanged(quorate::ClusterId id);
    /// A wait for something external has lasted over two seconds. `what` is a sentence, or empty
    /// when the wait is over.
    void waiting(const quorate::Text& what);
};

inline std::optional<ClusterId> ClusterRegistry::reuse(const ClusterFile&, const QString&,
                                                       std::shared_ptr<const Secret>,
                                                       std::shared_ptr<const Secret>)
{
    return std::nullopt;
}

} // namespace quorate::service
