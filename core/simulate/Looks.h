// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/Events.h"
#include "core/simulate/ModelCluster.h"

namespace quorate::simulate {

/// A silent node costs this long. Source: docs/limits.md.
inline constexpr Millis kSilence = Seconds(15);

/// What a coordinator has been told by the nodes of a model cluster. There are many looks, and in
/// each most is as it was: snapshots that nobody holds any more are brought up to date.
class Looks {
public:
    Looks(const procedure::Plan& plan, const ModelCluster& cluster);

    /// As a new coordinator, that has asked nobody yet.
    void forget();
    /// Those of `nodes`, asked at `askedAt`, have answered by now, or are known to be silent.
    [[nodiscard]] run::event::Observed take(const std::vector<std::size_t>& nodes,
                                            TimePoint askedAt, TimePoint now);
    /// Every node has been asked at that time or after it.
    [[nodiscard]] bool isKnownSince(TimePoint since) const;

private:
    const procedure::Plan& m_plan;
    const ModelCluster& m_cluster;
    std::shared_ptr<ClusterSnapshot> m_known; ///< its nodes are in the order of the model's
    ClusterView m_view;
    bool m_allAnswered = false; ///< in the last look
};

} // namespace quorate::simulate
