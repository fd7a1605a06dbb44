// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/run/detail/Parallel.h"

#include "core/procedure/NodeTargets.h"
#include "core/run/detail/Inspector.h"

namespace quorate::run::detail {
namespace {

bool runsBeside(const procedure::PlanStep& step, const act::Command& first)
{
    const act::Command* command = commandIn(step.act);
    return command != nullptr && command->action == first.action && step.node
           && (step.span == procedure::Span::Nodes || step.span == procedure::Span::Outage);
}

/// An outage is short only if its nodes work together, also while the run pauses or is cancelled.
bool mayStartOthers(Flow& flow)
{
    return flow.step().span == procedure::Span::Outage
               ? flow.state().engine >= EngineVersion::ChecksEarly
               : flow.state().phase == RunPhase::Running;
}

/// Only an outage opens and closes cleanup tasks ahead, because it alone is sure to reach the
/// steps.
bool fitsObligations(Flow& flow, int index)
{
    const procedure::PlanStep& step = stepAt(flow.plan(), index);
    if (step.span != procedure::Span::Outage) {
        return !step.opensObligation && !step.closesObligation;
    }
    const auto isClosedByStep = [&step](const ObligationView& task) {
        return task.id == step.closesObligation && task.isOpen();
    };
    return step.when == flow.step().when && !step.pointOfNoReturn
           && (flow.state().phase != RunPhase::Cancelling || flow.isWantedWhenCancelling(index))
           && (!step.closesObligation
               || std::ranges::any_of(flow.state().obligations, isClosedByStep));
}

bool followsStartedStep(const procedure::Plan& plan, const RunState& state,
                        const act::Command& first)
{
    for (int index = state.current - 1; index >= 0 && runsBeside(stepAt(plan, index), first);
         --index) {
        if (progressAt(state, index).attempts > 0) {
            return true;
        }
    }
    return false;
}

/// Whether the step is going to be sent just as it was planned.
bool canStartAhead(Flow& flow, const procedure::PlanStep& step)
{
    const NodeRecord* node = flow.state().live.snapshot->node(step.node.value_or(NodeId{}));
    if (node == nullptr || !node->isReachable() || !node->last
        || step.data != procedure::StepData{}) {
        return false;
    }
    const Version& version = node->last->self.version;
    return step.when == procedure::When::Always || step.when == procedure::When::Undoing
           || (step.when == procedure::When::NotOnTarget && !version.isNull()
               && version != targetOf(flow.plan(), node->id));
}

} // namespace

void startOnOtherNodes(Flow& flow)
{
    RunState& state = flow.state();
    const procedure::Plan& plan = flow.plan();
    const act::Command* first = commandIn(flow.step().act);
    if (first == nullptr || (!first->isParallel && flow.guards().inTurn)
        || !runsBeside(flow.step(), *first) || !mayStartOthers(flow)
        || flow.progress().attempts > 1) {
        return;
    }
    // With a record of the starts, a later step can start the nodes that had not responded yet.
    const bool records = state.engine >= EngineVersion::ChecksEarly && flow.guards().records;
    if (!records && followsStartedStep(plan, state, *first)) {
        return;
    }
    for (int index = state.current + 1;
         index < std::ssize(plan.steps) && runsBeside(stepAt(plan, index), *first); ++index) {
        const procedure::PlanStep& step = stepAt(plan, index);
        if (progressAt(state, index).attempts > 0 || !canStartAhead(flow, step)
            || !fitsObligations(flow, index)) {
            continue;
        }
        flow.request(effect::Perform{
            {step.node}, *commandIn(step.act), keyOf(state, step), effect::Perform::kAhead});
        if (records) {
            StepProgress& progress = state.steps[std::size_t(index)];
            progress.state = StepState::Running;
            progress.startedAt = flow.now();
            progress.attempts = 1;
        }
        if (step.span == procedure::Span::Outage) {
            procedure::addStopped(plan, step, state.nodesDown);
            Inspector(flow).noteSent(index);
            flow.openObligation(index);
        }
    }
}

std::vector<int> stepsStartedAhead(const RunState& state)
{
    std::vector<int> steps;
    for (int index = state.current + 1; index < std::ssize(state.steps); ++index) {
        if (progressAt(state, index).state == StepState::Running
            && std::ranges::count(state.batch.others, index, &Turn::current) == 0) {
            steps.push_back(index);
        }
    }
    return steps;
}

bool isUnconfirmedAhead(const procedure::Plan& plan, const RunState& state)
{
    return isAtParallelJob(plan, state) && progressAt(state, state.current).attempts == 1
           && state.tries == 0 && !state.newKey && !state.operation;
}

bool isAtParallelJob(const procedure::Plan& plan, const RunState& state)
{
    if (state.engine < EngineVersion::ChecksEarly || state.current < 0) {
        return false;
    }
    const act::Command* command = commandIn(stepAt(plan, state.current).act);
    return command != nullptr && command->isParallel;
}

} // namespace quorate::run::detail
