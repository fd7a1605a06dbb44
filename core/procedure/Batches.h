// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/Plan.h"

#include <functional>

// Questions about the batches of a plan. plan/Batching.h makes them.
namespace quorate::procedure {

/// The variable that lists the nodes of a batch for its scripts.
inline constexpr QLatin1String kBatchNodes("batch_nodes");

/// The steps from `first` to `last`, which are those of the turns of `nodes`.
struct BatchSpan {
    int first = 0;
    int last = -1;
    std::vector<NodeId> nodes{};
};

/// The batch of the step at `index`; without nodes if the step is in none.
[[nodiscard]] BatchSpan batchAt(const Plan& plan, int index);
[[nodiscard]] std::vector<BatchSpan> batchesOf(const Plan& plan);
/// The node of the step at `index`, and the rest of its batch.
[[nodiscard]] std::vector<NodeId> leavingAt(const Plan& plan, int index);
/// Whether the step at `index` is in a batch, but not in its first turn. It then adds no time.
[[nodiscard]] bool runsBesideEarlier(const Plan& plan, int index);
/// The value of kBatchNodes: each node's setting `node-name`, or else its ID.
[[nodiscard]] QString batchNames(const std::vector<NodeId>& nodes,
                                 const std::function<Variables(const NodeId&)>& settingsOf);

} // namespace quorate::procedure
