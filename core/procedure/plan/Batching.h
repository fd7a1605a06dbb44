// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/plan/Unroll.h"

namespace quorate::procedure::detail {

/// The nodes that are worked on at once. Most have one node.
using Rounds = std::vector<std::vector<NodeId>>;

/// Divides the nodes of an `each` block. Those that may go in batches move up to the first of
/// them, which goes alone. Validation error "bad-parameter".
[[nodiscard]] Result<Rounds> inBatches(const std::vector<NodeId>& nodes, const Block& block,
                                       const Plan& plan, const Procedure& procedure,
                                       const UnrollInput& input);

/// Whether every batch is what the run machine relies on: whole turns of different nodes that do
/// not vote, without manual steps.
[[nodiscard]] bool hasSoundBatches(const Plan& plan);

} // namespace quorate::procedure::detail
