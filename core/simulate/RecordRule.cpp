// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/simulate/RecordRule.h"

#include <algorithm>

namespace quorate::simulate {
namespace {

bool isRecordedAsBegun(const run::StepProgress& progress)
{
    return progress.state != run::StepState::Skipped
           && (progress.state != run::StepState::Planned || progress.wasDone);
}

/// Whether a person has been told that the step's job may still be running, or has vouched for it.
bool isAccountedFor(const procedure::PlanStep& step, const run::StepProgress& progress,
                    const run::RunState& state)
{
    const QString task = run::kStepTask + step.id.value;
    return state.phase == run::RunPhase::TakenOver || progress.state == run::StepState::Done
           || std::ranges::count(state.obligations, task, &run::ObligationView::id) > 0;
}

} // namespace

bool RecordRule::isBrokenBy(const procedure::Plan& plan, const run::RunState& state,
                            const ModelCluster& cluster) const
{
    if (!run::isEnded(state.phase)) {
        return false;
    }
    return std::ranges::any_of(m_keys, [&](const QString& key) {
        const StepId id{key.section(u'/', -2, -2)};
        const auto step = std::ranges::find(plan.steps, id, &procedure::PlanStep::id);
        const run::StepProgress& progress = state.steps.at(std::size_t(step - plan.steps.begin()));
        const act::Command* command = commandIn(step->act);
        const bool stillRuns = command != nullptr && command->isParallel
                               && cluster.operation(key)->state == OperationStatus::State::Running;
        return !isRecordedAsBegun(progress)
               || (stillRuns && !isAccountedFor(*step, progress, state));
    });
}

} // namespace quorate::simulate
