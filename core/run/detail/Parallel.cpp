// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/run/detail/Parallel.h"

#include "core/procedure/NodeTargets.h"

namespace quorate::run::detail {
namespace {

bool runsBeside(const procedure::PlanStep& step, const act::Command& first)
{
    const act::Command* command = commandIn(step.act);
    return command != nullptr && command->action == first.action && step.node
           && step.span == procedure::Span::Nodes;
}

/// Whether the step is going to be sent just as it was planned.
bool canStartAhead(Flow& flow, const procedure::PlanStep& step)
{
    const NodeRecord* node = flow.state().live.snapshot->node(step.node.value_or(NodeId{}));
    if (node == nullptr || !node->isReachable() || !node->last || step.data != procedure::StepData{}
        || step.opensObligation || step.closesObligation) {
        return false;
    }
    const Version& version = node->last->self.version;
    return step.when == procedure::When::Always
           || (step.when == procedure::When::NotOnTarget && !version.isNull()
               && version != targetOf(flow.plan(), node->id));
}

} // namespace

void startOnOtherNodes(Flow& flow)
{
    const RunState& state = flow.state();
    const procedure::Plan& plan = flow.plan();
    const act::Command* first = commandIn(flow.step().act);
    if (first == nullptr || (!first->isParallel && flow.guards().inTurn)
        || !runsBeside(flow.step(), *first) || state.phase != RunPhase::Running
        || flow.progress().attempts > 1) {
        return;
    }
    for (int index = state.current - 1; index >= 0 && runsBeside(stepAt(plan, index), *first);
         --index) {
        if (progressAt(state, index).attempts > 0) {
            return; // that step has started the others
        }
    }
    for (int index = state.current + 1;
         index < std::ssize(plan.steps) && runsBeside(stepAt(plan, index), *first); ++index) {
        if (const procedure::PlanStep& step = stepAt(plan, index); canStartAhead(flow, step)) {
            flow.request(effect::Perform{
                {step.node}, *commandIn(step.act), keyOf(state, step), effect::Perform::kAhead});
        }
    }
}

} // namespace quorate::run::detail
