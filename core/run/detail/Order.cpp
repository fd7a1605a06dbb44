// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/run/detail/Order.h"

#include <algorithm>

namespace quorate::run::detail {

namespace {

using procedure::Plan;
using procedure::StepKind;

/// The node in whose turn the step is, if it is in one.
std::optional<NodeId> turnOf(const procedure::PlanStep& step)
{
    return step.span == procedure::Span::None ? step.node : std::nullopt;
}

/// The first step of `node`'s turn since it was last known to be back. Steps from there on are
/// repeated.
int firstOfTurn(const Plan& plan, int current, const NodeId& node)
{
    int first = current;
    while (first > 0 && turnOf(stepAt(plan, first - 1)) == node
           && stepAt(plan, first - 1).group == stepAt(plan, current).group
           && stepAt(plan, first - 1).kind != StepKind::WaitBack) {
        --first;
    }
    return first;
}

/// The next step that targets a different node.
int nextNodesStep(const Plan& plan, int from, const NodeId& node)
{
    int index = from;
    while (index < static_cast<int>(plan.steps.size())
           && turnOf(stepAt(plan, index)).value_or(node) == node) {
        ++index;
    }
    return index;
}

/// Skips the steps of an `on-one` block that directly precede a turn, such as a backup. Every turn
/// has as many steps as the one that begins at `next`.
int afterOnOne(const Plan& plan, EngineVersion engine, int first, int next)
{
    // Earlier engines did this only for a system definition.
    if ((engine < EngineVersion::Verifies && plan.cluster.rules.empty())
        || stepAt(plan, first).group != 0 || next >= std::ssize(plan.steps)) {
        return first;
    }
    const auto countOwn = [&plan](int from) {
        const NodeId& node = *stepAt(plan, from).node;
        return std::ranges::count(plan.steps.begin() + from,
                                  plan.steps.begin() + nextNodesStep(plan, from, node), node,
                                  turnOf);
    };
    return first + static_cast<int>(std::max<std::ptrdiff_t>(countOwn(first) - countOwn(next), 0));
}

/// The end of the per-node part of the plan. It does not depend on the node order.
int endOfTurns(const Plan& made, int from)
{
    const auto size = static_cast<int>(made.steps.size());
    const auto isLasts = [&made, group = stepAt(made, from).group](int index) {
        return group != 0 ? stepAt(made, index).group == group
                          : turnOf(stepAt(made, index)) == made.order.back();
    };
    int end = from;
    while (end < size && !isLasts(end)) {
        ++end;
    }
    while (end < size && isLasts(end)) {
        ++end;
    }
    return end;
}

/// The point of no return belongs to the first or the last installation, whichever node that is on.
void keepNoReturnInPlace(const Plan& before, Plan& after)
{
    const auto installs = [](const procedure::PlanStep& step) { return effectsOf(step).installs; };
    auto old = before.steps.begin();
    for (procedure::PlanStep& step : after.steps) {
        if (installs(step)) {
            old = std::find_if(old, before.steps.end(), installs);
            step.pointOfNoReturn = (old++)->pointOfNoReturn;
        }
    }
}

} // namespace

void resetForRepeat(RunState& state, int index)
{
    StepProgress& progress = state.steps[std::size_t(index)];
    const bool hasRun = progress.state == StepState::Done && progress.attempts > 0;
    progress = {.wasDone =
                    state.engine >= EngineVersion::ChecksEarly && (hasRun || progress.wasDone)};
}

int postponeTurn(const Plan& made, RunState& state)
{
    const Plan& before = planOf(made, state);
    const NodeId node = *stepAt(before, state.current).node;
    state.postponedAt.push_back(state.current);
    state.postponed.push_back(node);
    state.watch.hosts.erase(node);
    const int middle = nextNodesStep(before, state.current, node);
    const int first =
        std::min(state.current, afterOnOne(before, state.engine,
                                           firstOfTurn(before, state.current, node), middle));
    const int last = endOfTurns(made, state.current);
    if (middle < last) {
        const auto rotate = [&](auto& steps) {
            std::rotate(steps.begin() + first, steps.begin() + middle, steps.begin() + last);
        };
        for (int index = first; index < middle; ++index) {
            resetForRepeat(state, index);
        }
        state.steps[static_cast<std::size_t>(first)].result =
            Text::tr("Postponed: %1 is now the leader, so the other nodes go first")
                .arg(node.value);
        auto plan = std::make_shared<Plan>(before);
        rotate(plan->steps);
        rotate(state.steps);
        keepNoReturnInPlace(before, *plan);
        std::erase(plan->order, node);
        plan->order.push_back(node);
        state.rearranged = std::move(plan);
    }
    return first;
}

void letOthersGoFirst(Flow& flow)
{
    // flow.plan() is the old one until the next event.
    flow.enterStep(postponeTurn(flow.planAsMade(), flow.state()));
}

} // namespace quorate::run::detail
