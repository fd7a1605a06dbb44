// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/ClusterSnapshot.h"

namespace quorate {

/// Workers cannot be queried directly, so they are taken from the newest answer of a reachable
/// node, preferably one with a majority. Points into the source snapshot. Built in one pass,
/// because there may be thousands.
struct WorkerViews {
    const Observation* by = nullptr; ///< the answer used; null if no node is reachable
    /// One entry per node, in snapshot order; null if the node answered for itself or is not a
    /// known worker.
    std::vector<const PeerView*> views{};
};
WorkerViews workersIn(const ClusterSnapshot& snapshot);

/// The problems that a member reported to its cluster, on one line; empty if none.
Text troublesOf(const PeerView& view);

} // namespace quorate
