// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/run/detail/SafeEnd.h"

#include "core/procedure/Undoing.h"

#include <algorithm>

namespace quorate::run::detail {

using procedure::When;

OutageEnd outageEndAt(const procedure::Plan& plan, const RunState& state, int index)
{
    const auto outage = procedure::undoableOutageAt(plan, index);
    if (!outage
        || std::ranges::none_of(state.steps.begin() + outage->first,
                                state.steps.begin() + outage->last, &StepProgress::attempts)) {
        return OutageEnd::None;
    }
    return progressAt(state, outage->noReturn).attempts > 0 ? OutageEnd::Complete : OutageEnd::Undo;
}

bool hasUndoneOutage(const procedure::Plan& plan, const RunState& state)
{
    for (int index = 0; index < std::ssize(state.steps); ++index) {
        if (stepAt(plan, index).endsSpan() && progressAt(state, index).state == StepState::Done
            && outageEndAt(plan, state, index) == OutageEnd::Undo) {
            return true;
        }
    }
    return false;
}

void undoIfStopped(Flow& flow)
{
    RunState& state = flow.state();
    if (state.phase != RunPhase::Paused || !state.attention || state.live.overlay
        || !flow.guards().undoes
        || outageEndAt(flow.plan(), state, state.current) != OutageEnd::Undo) {
        return;
    }
    // Without the lease, nothing may be sent. A step that undoes has nothing to fall back on.
    if (state.lease != LeaseState::Held || flow.step().when == When::Undoing
        || flow.step().endsSpan()) {
        return;
    }
    const Text cause = std::exchange(state.attention, std::nullopt)->title;
    if (!std::exchange(state.problem, true)) {
        state.cause = cause;
    }
    state.phase = state.returnTo = RunPhase::Cancelling;
    state.pauseWished = false;
    if (StepProgress& progress = flow.progress(); !progress.endedAt) {
        const bool hasFailed = progress.state == StepState::Failed;
        progress.isAbandoned = !hasFailed && progress.attempts > 0 && !state.newKey;
        flow.finishStep(StepState::Failed, hasFailed ? progress.result : cause);
    }
    flow.nextStep();
}

} // namespace quorate::run::detail
