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

/// Whether an `on-nodes` block leaves out the nodes that the operator has not chosen.
[[nodiscard]] bool keepsToChosen(const Block& block, const Procedure& procedure);

/// Checks the procedure's `requires`. Errors: "wrong-cluster", "nodes-unknown".
[[nodiscard]] Result<void> judgeRequirements(const Procedure& procedure,
                                             const ClusterSnapshot& snapshot);

/// Whether it is an `each` block for only some kinds or one role.
[[nodiscard]] bool isSelective(const Block& block);
/// The nodes of an `each` block, in the plan's order. Fails like chooseNodes.
[[nodiscard]] Result<std::vector<NodeId>> nodesOfEach(const Block& block, const Plan& plan,
                                                      const ClusterSnapshot& snapshot);
/// Removes from the order the nodes that no block is for. Precondition error "wrong-cluster" if
/// that is all of them, or one of `wanted`.
[[nodiscard]] Result<void> narrowOrder(Plan& plan, const Procedure& procedure,
                                       const ClusterSnapshot& snapshot,
                                       const std::vector<NodeId>& wanted);
/// The source versions, without the hosts whose kind is not upgraded.
[[nodiscard]] std::map<NodeId, Version> upgradedVersions(const Plan& plan);

} // namespace quorate::procedure::detail
