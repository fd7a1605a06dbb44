// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/described/host/Hosts.h"
#include "core/platform/feature/KeptBackups.h"

namespace quorate::platform::described {

/// Records the node's cluster and version beside a backup that was just downloaded from it. Returns
/// `sha256`.
[[nodiscard]] Async<QString> recordBackup(Hosts& hosts, const NodeId& node, const QString& path,
                                          const QString& sha256);

/// The files that a definition's backup actions have left on the nodes. A backup's id is its file
/// name, on the node and on this computer.
class HostBackups final : public KeptBackups {
public:
    explicit HostBackups(Hosts& hosts)
        : m_hosts(hosts)
    {}

    /// The `backup` of each action that has one.
    [[nodiscard]] static QStringList namesIn(const systems::Definition& definition);

    [[nodiscard]] Async<std::vector<product::Backup>> backups(NodeId node, QString folder,
                                                              std::stop_token stop) override;
    [[nodiscard]] Async<QString> fetchBackup(NodeId node, QString id, QString folder,
                                             std::stop_token stop) override;
    [[nodiscard]] Async<bool> removeBackup(NodeId node, QString id, IdempotencyKey key,
                                           std::stop_token stop) override;

private:
    Hosts& m_hosts;
};

} // namespace quorate::platform::described
