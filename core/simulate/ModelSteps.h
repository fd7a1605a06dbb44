// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/simulate/ModelCluster.h"

namespace quorate::simulate {

/// What the model makes of a plan's steps beyond their acts: manual work, outages, spreads,
/// captured values and the maintenance window.
class ModelSteps {
public:
    explicit ModelSteps(ModelCluster& cluster)
        : m_cluster(cluster)
    {}

    /// Simulates the worst case of a manual step: a person who takes a node away restarts it.
    void doByHand(const procedure::PlanStep& step, TimePoint now);
    /// `step` is null for the acts of a platform without a definition.
    void judgeLeaving(const ModelNode& leaving, const procedure::PlanStep* step, TimePoint now);
    void judgeBatch(const ModelOperation& job);
    void judgeValues(const ModelOperation& job);
    void judgeUndoing(const ModelOperation& job);
    void settle(const procedure::PlanStep& step, TimePoint now);
    void spreadFrom(ModelNode& first, TimePoint now);
    void leaveBySpread(ModelNode& own);

private:
    void workOn(ModelNode& own, const procedure::PlanStep& step, TimePoint now);

    ModelCluster& m_cluster;
};

} // namespace quorate::simulate
