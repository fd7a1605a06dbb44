// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/product/Backups.h"
#include "core/service/cluster/ClusterService.h"

namespace quorate::service {

/// The default folder for a cluster's backups: HOME/backups/NAME.
[[nodiscard]] QString backupFolder(const QString& home, const ClusterIdentity& cluster);

/// Lists the backups on all responding nodes and the copies in `folder`, newest first.
[[nodiscard]] Async<std::vector<product::Backup>> lookAtBackups(ClusterService& cluster,
                                                                const QString& folder);
/// The result of `product::judgeBackups`, plus the nodes whose backups it does not cover.
[[nodiscard]] product::BackupState backupState(const std::vector<product::Backup>& backups,
                                               const ClusterStatus& status, const QString& folder,
                                               TimePoint now);
/// The responding node whose backup is worth most: one that is ready and agrees with the others,
/// on the oldest version. NotFound error "node-unknown".
[[nodiscard]] Result<NodeId> backupSource(const ClusterStatus& status);
/// Takes a backup on each node and downloads it and its key into `folder`.
[[nodiscard]] Change takeBackups(const ClusterStatus& status, const std::vector<NodeId>& nodes,
                                 const QString& folder);
/// Removes the backups from their nodes; local copies stay.
[[nodiscard]] Change removeBackups(const std::vector<product::Backup>& backups);
/// For backups, which are as private as the rest of the home folder.
[[nodiscard]] Result<void> makePrivateFolder(const QString& path);

} // namespace quorate::service
