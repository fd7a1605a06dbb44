// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/Events.h"
#include "core/simulate/ModelCluster.h"

namespace quorate::simulate {

/// Timeout for a silent node. Source: docs/limits.md.
inline constexpr Millis kSilence = Seconds(15);

/// What a coordinator has observed of a model cluster. Polls are frequent and change little, so
/// snapshots that are no longer referenced are updated and reused.
class Looks {
public:
    Looks(const procedure::Plan& plan, const ModelCluster& cluster);

    /// Resets to the state of a new coordinator that has not polled yet.
    void forget();
    /// Records the answers or timeouts of `nodes`, which were queried at `askedAt`.
    [[nodiscard]] run::event::Observed take(const std::vector<std::size_t>& nodes,
                                            TimePoint askedAt, TimePoint now);
    /// True if every node was queried at or after `since`.
    [[nodiscard]] bool isKnownSince(TimePoint since) const;

private:
    const procedure::Plan& m_plan;
    const ModelCluster& m_cluster;
    std::shared_ptr<ClusterSnapshot> m_known; ///< its nodes are in the order of the model's
    ClusterView m_view;
};

} // namespace quorate::simulate
