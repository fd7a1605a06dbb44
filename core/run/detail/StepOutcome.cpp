// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/run/detail/StepOutcome.h"

#include "core/domain/Hooks.h"
#include "core/run/HostChecks.h"
#include "core/run/detail/Progress.h"

namespace quorate::run::detail {

bool hasFailedHook(const procedure::Plan& plan, const RunState& state)
{
    const auto& task = stepAt(plan, state.current).closesObligation;
    for (int index = state.current - 1; index >= 0 && stepAt(plan, index).closesObligation == task;
         --index) {
        const procedure::PlanStep& step = stepAt(plan, index);
        const bool isOverridden =
            state.engine >= EngineVersion::ChecksEarly && isHook(step.act)
            && isHookSkipped(*commandIn(step.act), overridesFor(state, step.node));
        if (progressAt(state, index).state == StepState::Failed && !isOverridden) {
            return true;
        }
    }
    return false;
}

StepState outcomeOfSkip(const procedure::Plan& plan, const RunState& state)
{
    const StepProgress& progress = progressAt(state, state.current);
    if (state.engine < EngineVersion::ChecksEarly
        || stepAt(plan, state.current).kind != procedure::StepKind::Act) {
        return StepState::Skipped;
    }
    if (progress.attempts == 0) {
        return progress.wasDone ? StepState::Done : StepState::Skipped;
    }
    if (progress.onTarget || (progress.wasDone && state.tries == 0 && !state.newKey)) {
        return StepState::Done;
    }
    // A job gets a new key only after a failure. Without one, its node has no record of it.
    const bool hasJobFailed = commandIn(stepAt(plan, state.current).act) != nullptr
                              && (state.newKey || state.generation > 0);
    return hasJobFailed || progress.leftOut ? StepState::Failed : StepState::Skipped;
}

} // namespace quorate::run::detail
