// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/ClusterService.h"
#include "core/service/plan/UpgradeService.h"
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
    bool operator==(const WayOut&) const = default;
};

/// The standard procedure that starts stopped nodes.
[[nodiscard]] ProcedureId startProcedureOf(const SystemKind& system);
[[nodiscard]] bool restoresBackup(const procedure::Procedure& procedure);
/// Whether the node responds and reports a service that does not run.
[[nodiscard]] bool hasStoppedService(const NodeRecord& node);
/// Those nodes, unless they have lost their data: they could form a new, empty cluster.
[[nodiscard]] std::vector<NodeId> nodesToStart(const ClusterStatus& status);

/// The entries of the definition's `recovery` that apply now, least destructive first. None while
/// a run or an action is stopping nodes on purpose.
[[nodiscard]] std::vector<WayOut> waysOut(ClusterService& cluster, const UpgradeService& upgrades,
                                          const RunService& runs);
/// Whether the cluster has a run that has neither stopped nor ended.
[[nodiscard]] bool hasMovingRun(const RunService& runs, const ClusterId& cluster);

/// The parameter of a procedure that forms a new cluster: the hosts confirmed to be off.
inline constexpr QLatin1String kHostsOff("hosts-off");

} // namespace quorate::service
