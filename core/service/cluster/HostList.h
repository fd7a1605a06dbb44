// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/SshHost.h"
#include "core/service/cluster/SecretSettings.h"
#include "core/system/Definition.h"

namespace quorate::service {

/// What the operator enters to connect hosts over SSH.
struct HostList {
    QString name{}; ///< of the cluster; empty: the system and the first host
    /// "host", "user@host", "host:2222", "[::1]:22" or an ssh:// URL, each optionally after
    /// "KIND=".
    QStringList hosts{};
    QString sshConfig{}; ///< empty: the user's own
    Variables settings{};
    QString caFile{}; ///< PEM; who vouches for the nodes' HTTPS certificates
    SecretSettings secrets{};
    QString apiUser{}; ///< for Definition::signsIn
    QString sshUser{}; ///< for the hosts that name none
    std::map<QString, Variables>
        hostSettings{};                    ///< by node id; those of unlisted hosts are dropped
    std::vector<ClusterFileNode> before{}; ///< of an edited cluster; they keep their ids and names
};

/// The certificates in the file, and nothing else of it. Empty without a file.
[[nodiscard]] Result<QByteArray> authoritiesIn(const QString& path);

/// The absolute path of an SSH configuration, which must exist. Empty stays empty.
[[nodiscard]] Result<QString> sshConfigPath(const QString& path);

/// The hosts of the list, without `hostSettings`.
[[nodiscard]] Result<std::vector<ClusterFileNode>>
nodesOfHosts(const systems::Definition& definition, const HostList& list);
/// Validates the list, and makes the file for ClusterRegistry::connectCluster from it.
[[nodiscard]] Result<ClusterFile> clusterOfHosts(const systems::Definition& definition,
                                                 const HostList& list);
/// The reverse, for editing a connection.
[[nodiscard]] HostList hostListOf(const ClusterFile& file);

/// The reverse of nodeOfHost.
[[nodiscard]] QString hostText(const ClusterFileNode& node);
/// The index of the node with this id or host. Validation error "host-unknown".
[[nodiscard]] Result<size_t> findHost(const std::vector<ClusterFileNode>& nodes,
                                      const QString& typed);

} // namespace quorate::service
