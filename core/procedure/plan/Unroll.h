// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/Parameters.h"
#include "core/procedure/plan/Planner.h"

namespace quorate::procedure::detail {

/// Maximum steps per plan. Beyond it, unrolling stops and the planner refuses. The longest
/// procedure has 200 steps for 7 nodes. Our own bound.
inline constexpr int kPlanStepsMax = 50'000;

/// What is needed to turn step templates into concrete steps.
struct UnrollInput {
    const ClusterSnapshot& snapshot;
    const std::vector<NodeId>& voters;
    const std::set<QString>& capabilities;
    const ParameterValues& parameters;
    const Variables& variables;
    const Estimates& estimates;
    const HostProfiles& hosts;
    /// The steps of an earlier plan, without duties. They decide wherever the choice of nodes
    /// depends on the state of the cluster.
    const std::vector<PlanStep>* recorded = nullptr;
};

/// Whether both steps are of the same kind, for the same node, and name the same action.
[[nodiscard]] bool isSameWork(const PlanStep& left, const PlanStep& right);

/// Fills `plan.steps` and `plan.obligations` from the procedure's blocks. All other plan fields
/// must already be set. Fails like chooseNodes.
[[nodiscard]] Result<void> unroll(Plan& plan, const Procedure& procedure, const UnrollInput& input);

/// What the operator has to know or accept before the run, most serious first.
std::vector<PlanWarning> warningsFor(const Plan& plan, const std::vector<NodeId>& left,
                                     bool isLeaderKnown, bool hasLease);

/// Whether Quorate wrote this manual step, in place of an act that the platform cannot perform.
[[nodiscard]] bool standsInForAct(const PlanStep& step);

} // namespace quorate::procedure::detail
