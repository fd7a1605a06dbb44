// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/plan/Planner.h"

namespace quorate::procedure::detail {

/// Fills in the parameters that the cluster knows: the node to keep, the node that is kept, and the
/// result of the rehearsal. Errors: "keep-undecided", "nothing-kept", "node-kept", "not-rehearsed".
[[nodiscard]] Result<PlanOptions> withClusterParameters(const Procedure& procedure,
                                                        const ClusterSnapshot& snapshot,
                                                        PlanOptions options);
/// The procedure's text, unless that counts on a kept node and the operator keeps none.
[[nodiscard]] Text undoOf(const Procedure& procedure, const PlanOptions& options);
/// Takes a kept node out of the plan's order, unless the procedure ends its keeping.
void leaveKeptNodeOut(Plan& plan, const Procedure& procedure, const ClusterSnapshot& snapshot);
/// Error "node-kept" if such a plan has a step on the kept node all the same.
[[nodiscard]] Result<void> judgeKeptNode(const Plan& plan, const Procedure& procedure,
                                         const ClusterSnapshot& snapshot);

} // namespace quorate::procedure::detail
