// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/quorum/NodeLabel.h"

namespace quorate::quorum {

/// A node's state in a table of nodes, which tells a stopped node from one that runs in vain.
struct NodeReason {
    NodeLabel label{}; ///< "Service stopped", "Running without quorum"
    Text detail{};     ///< what the node or its connection reports; may be empty
};

/// `verdict` is the node's in `assessment`, or null if it has none.
[[nodiscard]] NodeReason nodeReasonOf(const ClusterSnapshot& snapshot, const Assessment& assessment,
                                      const NodeRecord& record, const VoterVerdict* verdict);

} // namespace quorate::quorum
