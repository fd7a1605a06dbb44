// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/product/Backups.h"
#include "core/service/cluster/ClusterService.h"

namespace quorate::service {

/// `wanted` is "latest", a name from the list or in `folder`, or a path. NotFound error
/// "backup-unknown".
[[nodiscard]] Result<product::Backup> chooseBackup(const std::vector<product::Backup>& newestFirst,
                                                   const QString& wanted, const QString& folder);

/// Whether the backup may replace this cluster's data. A restore changes the system's own cluster
/// ID, so that is not compared if `wasRestored`. Precondition errors: "backup-missing",
/// "other-cluster", "backup-newer".
[[nodiscard]] Result<void> judgeBackup(const product::Backup& backup, const ClusterStatus& status,
                                       bool wasRestored);

/// Reads the whole file in the background, and describes it for staging. Precondition error
/// "backup-damaged" if its SHA-256 is not the recorded one.
[[nodiscard]] Async<Package> backupPackage(QObject* context, const product::Backup& backup,
                                           const SystemKind& system);

[[nodiscard]] bool canTestRestore(ClusterService& cluster);
/// Uploads the backup to one node, runs the action "test-restore" there and records the result.
[[nodiscard]] Result<Change> testRestore(ClusterService& cluster, const product::Backup& backup,
                                         TimePoint now);
[[nodiscard]] Text testPassedText(const product::Backup& backup);
/// "Passed 2 h ago", "Failed 2 h ago" or "Never tested".
[[nodiscard]] Text lastTestText(const product::Backup& backup, TimePoint now);

} // namespace quorate::service
