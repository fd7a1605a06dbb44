// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/ClusterService.h"
#include "core/service/plan/UpgradeService.h"
#include "core/service/recovery/Advice.h"
#include "core/service/run/RunService.h"

namespace quorate::service {

[[nodiscard]] bool restoresBackup(const procedure::Procedure& procedure);

/// The recommended action, then the other options. None while a run or an action is stopping nodes
/// on purpose.
[[nodiscard]] std::vector<WayOut> waysOut(ClusterService& cluster, const UpgradeService& upgrades,
                                          const RunService& runs);
/// Whether the cluster has a run that has neither stopped nor ended.
[[nodiscard]] bool hasMovingRun(const RunService& runs, const ClusterId& cluster);

/// The parameter of a procedure that forms a new cluster: the hosts confirmed to be off.
inline constexpr QLatin1String kHostsOff("hosts-off");

} // namespace quorate::service
