// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/plan/UpgradeService.h"
#include "core/service/run/RunService.h"

namespace quorate::service {

/// The two ways in which the keeping of a node ends (domain/KeptNode.h).
enum class KeptEnding : std::uint8_t { Finish, RollBack };

/// What to plan for it. It needs no run of this computer, because the hosts know what is kept.
/// Precondition error "nothing-kept" if no procedure of the system keeps a node.
[[nodiscard]] Result<PlanRequest> endingRequest(const RunService& runs,
                                                const UpgradeService& upgrades,
                                                const ClusterIdentity& cluster, KeptEnding ending);
/// Whether the plan is one of these, and so gives up data for good.
[[nodiscard]] bool endsKeeping(const UpgradeService& upgrades, const procedure::Plan& plan);

} // namespace quorate::service
