// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/ClusterService.h"
#include "core/service/plan/UpgradeService.h"
#include "core/service/recovery/Advice.h"
#include "core/service/run/RunService.h"

namespace quorate::service {

/// One thing to do about the cluster's present trouble.
struct WayOut {
    enum class Start : std::uint8_t {
        ByHand,
        Directly,   ///< see Recovery
        WithBackup, ///< likewise, once a backup is chosen
        WithPlan    ///< it needs a package or parameters
    };
    Text title{};
    Text text{};
    ProcedureId procedure{};
    Start start = Start::ByHand;
    Cause cause{};
    bool operator==(const WayOut&) const = default;
};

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
