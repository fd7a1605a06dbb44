// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/Parameters.h"
#include "core/procedure/Plan.h"

namespace quorate::procedure::detail {

/// The nodes that an `on-nodes` block is for: those of the plan's order, then those that are on the
/// target already. Errors: "wrong-cluster", "nodes-unknown", "bad-parameter".
[[nodiscard]] Result<std::vector<NodeId>> chooseNodes(const NodeChoice& choice, const Plan& plan,
                                                      const ClusterSnapshot& snapshot,
                                                      const ParameterValues& parameters);

/// Checks the procedure's `requires`. Errors: "wrong-cluster", "nodes-unknown".
[[nodiscard]] Result<void> judgeRequirements(const Procedure& procedure,
                                             const ClusterSnapshot& snapshot);

} // namespace quorate::procedure::detail
