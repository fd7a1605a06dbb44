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

std::vector<const Turn*> turnsOf(const RunState& state)
{
    std::vector<const Turn*> turns{&state};
    for (const Turn& other : state.batch.others) {
        turns.push_back(&other);
    }
    std::ranges::sort(turns, {}, &Turn::current);
    return turns;
}

const Turn& turnOfNode(const RunState& state, const NodeId& node)
{
    const auto found = std::ranges::find(state.batch.others, node, &Turn::batchNode);
    return found == state.batch.others.end() ? static_cast<const Turn&>(state) : *found;
}

std::vector<NodeId> nodesHeldInTurns(const RunState& state)
{
    std::vector<NodeId> nodes;
    for (const Turn* turn : turnsOf(state)) {
        if (turn->nodeOut) {
            nodes.push_back(*turn->nodeOut);
        }
    }
    return nodes;
}

bool isHeld(const RunState& state, const NodeId& node)
{
    return turnOfNode(state, node).nodeOut == node || std::ranges::count(state.nodesDown, node) > 0;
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
    return state.phase == RunPhase::Running && !state.live.overlay && !state.batch.isOpen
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
        || state.batch.isOpen || state.phase != RunPhase::Running
        || state.stage != Stage::WaitBack) {
        return std::nullopt;
    }
    return *stable - detail::kEarlyCheckLead;
}

} // namespace quorate::run
