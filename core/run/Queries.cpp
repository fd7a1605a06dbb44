// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/run/Queries.h"

#include "core/procedure/StepEffects.h"
#include "core/run/detail/Progress.h"
#include "core/run/detail/Timing.h"

#include <algorithm>

namespace quorate::run {

const procedure::PlanStep& stepAt(const procedure::Plan& plan, int index)
{
    return plan.steps[static_cast<std::size_t>(index)];
}

bool takesAway(const procedure::PlanStep& step)
{
    if ((step.kind != procedure::StepKind::Act && step.kind != procedure::StepKind::Manual)
        || step.span == procedure::Span::Outage) {
        return false;
    }
    return step.node.has_value() && effectsOf(step).takesAway;
}

bool isHeld(const RunState& state, const NodeId& node)
{
    return state.nodeOut == node || std::ranges::count(state.nodesDown, node) > 0;
}

bool isInService(const RunState& state, const NodeId& node)
{
    const NodeRecord* record = state.live.snapshot ? state.live.snapshot->node(node) : nullptr;
    return record != nullptr && record->isReachable() && record->last
           && record->last->self.state == NodeState::Ready && !record->last->self.cordoned;
}

bool isHandingOver(const procedure::Plan& plan, const RunState& state, TimePoint now)
{
    if (state.engine < EngineVersion::Verifies) {
        return false;
    }
    for (int index = state.current; index >= 0; --index) {
        const StepProgress& progress = detail::progressAt(state, index);
        if (progress.attempts > 0 && effectsOf(stepAt(plan, index)).handsOver) {
            return progress.state == StepState::Done
                       ? now - progress.endedAt.value_or(now) < detail::kSettleLimit
                       : progress.state == StepState::Running && state.stage != Stage::Look
                             && now - state.limitFrom < detail::kLookLimit;
        }
        if (progress.attempts > 0 && takesAway(stepAt(plan, index))) {
            break;
        }
    }
    return false;
}

bool sharesPoll(const RunState& state)
{
    return state.phase == RunPhase::Running && !state.live.overlay
           && (state.stage == Stage::Look || state.stage == Stage::Target)
           && state.stageSince < state.limitFrom;
}

std::optional<TimePoint> stableAt(const procedure::Plan& plan, const RunState& state)
{
    const std::optional<TimePoint>& greenSince = state.live.memory.back.greenSince;
    if (!greenSince) {
        return std::nullopt;
    }
    return *greenSince + std::max(plan.stabilisation, plan.greenInterval);
}

std::optional<TimePoint> earlyCheckAt(const procedure::Plan& plan, const RunState& state)
{
    const std::optional<TimePoint> stable = stableAt(plan, state);
    if (state.engine < EngineVersion::ChecksEarly || !state.watch.inspects || !stable
        || state.phase != RunPhase::Running || state.stage != Stage::WaitBack) {
        return std::nullopt;
    }
    return *stable - detail::kEarlyCheckLead;
}

} // namespace quorate::run
