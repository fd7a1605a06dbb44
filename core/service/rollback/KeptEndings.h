// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/plan/UpgradeService.h"
#include "core/service/run/RunService.h"

namespace quorate::service {

/// What to plan in order to end the keeping of a node (domain/KeptNode.h) by `ending`, which is
/// Finish or RollBack. It needs no run of this computer, because the hosts know what is kept.
/// Precondition error "nothing-kept" if no procedure of the system keeps a node.
[[nodiscard]] Result<PlanRequest> endingRequest(const RunService& runs,
                                                const UpgradeService& upgrades,
                                                const ClusterIdentity& cluster,
                                                procedure::WorkKind ending);

} // namespace quorate::service
