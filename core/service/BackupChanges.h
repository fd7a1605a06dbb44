// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/product/Backups.h"
#include "core/service/ClusterService.h"

namespace quorate::service {

/// Where backups of a cluster are kept when nobody says another folder: HOME/backups/NAME.
[[nodiscard]] QString backupFolder(const QString& home, const ClusterIdentity& cluster);

/// Of all nodes that answer, the newest first, with their copies in `folder`.
[[nodiscard]] Async<std::vector<product::Backup>> lookAtBackups(ClusterService& cluster,
                                                                const QString& folder);
/// `product::judgeBackups`, and which nodes' backups are missing from it.
[[nodiscard]] product::BackupState backupState(const std::vector<product::Backup>& backups,
                                               const ClusterStatus& status, const QString& folder,
                                               TimePoint now);
/// Takes one on each of the nodes and brings it and its key into `folder`.
[[nodiscard]] Change takeBackups(const ClusterStatus& status, const std::vector<NodeId>& nodes,
                                 const QString& folder);
/// Removes them from their nodes; copies here stay.
[[nodiscard]] Change removeBackups(const std::vector<product::Backup>& backups);

} // namespace quorate::service
