// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/run/detail/Spans.h"

#include "core/domain/Hooks.h"
#include "core/run/detail/Progress.h"

#include <algorithm>
#include <span>

namespace quorate::run::detail {

using procedure::Plan;
using procedure::PlanStep;
using procedure::Span;

namespace {

bool isInsideOutage(const Plan& plan, int index)
{
    return index >= 0 && stepAt(plan, index).span == Span::Outage
           && !stepAt(plan, index).endsSpan();
}

} // namespace

bool hasStopped(const Plan& plan, const RunState& state, int index)
{
    do {
        if (stepAt(plan, index).takesVoterAway
            && state.steps[static_cast<std::size_t>(index)].attempts > 0) {
            return true;
        }
    } while (isInsideOutage(plan, --index));
    return false;
}

bool beginsOutage(const Plan& plan, const RunState& state, int index)
{
    return isInsideOutage(plan, index) && !hasStopped(plan, state, index)
           && (stepAt(plan, index).takesVoterAway || !isInsideOutage(plan, index - 1));
}

int endOfWork(const Plan& plan, int index)
{
    const PlanStep& first = stepAt(plan, index);
    const auto belongs = [&first](const PlanStep& step) {
        return step.span == first.span && (step.span != Span::None || step.node == first.node);
    };
    while (index + 1 < std::ssize(plan.steps) && !stepAt(plan, index).endsSpan()
           && belongs(stepAt(plan, index + 1))) {
        ++index;
    }
    return index;
}

Millis timeToEndOfWork(const Plan& plan, int index)
{
    const int round = stepAt(plan, index).round;
    Millis time(0);
    for (const int last = endOfWork(plan, index); index <= last; ++index) {
        const PlanStep& step = stepAt(plan, index);
        time += step.round == 1 || step.round == round ? step.expected : Millis(0);
    }
    return time;
}

std::vector<NodeId> disturbedBy(const Plan& plan, int index)
{
    const PlanStep& step = stepAt(plan, index);
    if (!step.act) {
        return {};
    }
    const procedure::StepEffects effects = effectsOf(step);
    if (step.takesVoterAway || takesAway(step) || effects.restarts || effects.installs) {
        return installedBy(plan, step);
    }
    const act::Command* command = commandIn(step.act);
    if (command == nullptr || !step.node || step.closesObligation) {
        return {};
    }
    bool prepares = effects.handsOver || (step.span == Span::None && isHook(step.act));
    if (!command->cluster.isEmpty() || (step.opensObligation && step.span == Span::None)) {
        const std::span<const PlanStep> rest(plan.steps.begin() + index,
                                             plan.steps.begin() + endOfWork(plan, index) + 1);
        prepares =
            prepares
            || (std::ranges::any_of(rest, &PlanStep::takesVoterAway)
                && (!step.opensObligation
                    || std::ranges::count(rest, step.opensObligation, &PlanStep::closesObligation)
                           > 0));
    }
    return prepares ? std::vector{*step.node} : std::vector<NodeId>();
}

LostConnection lostConnection(const Plan& plan, const RunState& state)
{
    LostConnection lost;
    for (std::size_t at = 0; state.live.snapshot && at < plan.obligations.size(); ++at) {
        const ObligationView& obligation = state.obligations[at];
        const Text& advice = plan.obligations[at].ifConnectionLost;
        if (advice.isEmpty() || !obligation.isOpen()) {
            continue;
        }
        for (const NodeRecord& record : state.live.snapshot->nodes) {
            if (record.error && obligation.node.value_or(record.id) == record.id
                && (lost.node == nullptr || stepAt(plan, state.current).node == record.id)) {
                lost = {&record, advice};
            }
        }
    }
    return lost;
}

} // namespace quorate::run::detail
