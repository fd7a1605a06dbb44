// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/run/RunEffects.h"

#include "core/procedure/StepEffects.h"
#include "core/report/LinkedRuns.h"

#include <algorithm>

namespace quorate::service {

bool mayHaveActed(const run::StepView& step)
{
    return step.state == run::StepState::Done || step.attempts > 0
           || (step.kind == procedure::StepKind::Manual && step.startedAt && !step.isUndecided
               && step.state != run::StepState::Skipped);
}

std::vector<NodeId> nodesChangedBy(const procedure::Plan& plan, const run::RunView& view)
{
    std::vector<NodeId> nodes;
    for (const run::StepView& shown : view.steps) {
        const auto step = std::ranges::find(plan.steps, shown.id, &procedure::PlanStep::id);
        if (step == plan.steps.end() || !mayHaveActed(shown)) {
            continue;
        }
        if (const procedure::StepEffects effects = effectsOf(*step);
            !effects.takesAway && !effects.installs) {
            continue;
        }
        const bool isOnOne = shown.node && step->span != procedure::Span::Spread;
        for (const NodeId& node : isOnOne ? std::vector{*shown.node} : plan.order) {
            std::erase(nodes, node);
            nodes.insert(nodes.begin(), node);
        }
    }
    return nodes;
}

bool hasReachedNoReturn(const run::RunView& view)
{
    return std::ranges::any_of(view.steps, [](const run::StepView& step) {
        return step.isPointOfNoReturn && mayHaveActed(step);
    });
}

Text noReturnText(const run::RunView& view)
{
    const auto step = std::ranges::find_if(view.steps, &run::StepView::isPointOfNoReturn);
    if (step == view.steps.end() || view.isRolledBack || view.phase == run::RunPhase::TakenOver) {
        return {};
    }
    const qsizetype number = step - view.steps.begin() + 1;
    const Text place = step->node ? Text::tr("step %1, on %2").arg(number).arg(step->node->value)
                                  : Text::tr("step %1").arg(number);
    return (step->state == run::StepState::Done
                ? Text::tr("The point of no return (%1) has been passed.")
            : mayHaveActed(*step) ? Text::tr("The run has reached the point of no return (%1).")
                                  : Text::tr("The point of no return (%1) has not been reached."))
        .arg(place);
}

void applyRollback(run::RunSummary& upgrade, const run::RunSummary& rollback)
{
    report::markRollback(upgrade, rollback.id, rollback.phase == run::RunPhase::Succeeded);
    if (upgrade.isRolledBack) {
        upgrade.nodeOut.reset();
    }
    for (run::ObligationView& task : upgrade.obligations) {
        // The failed node is repaired, and the steps that remained have lost their purpose.
        if (task.isOpen() && upgrade.isRolledBack
            && (rollback.hasRepaired(task) || task.id.startsWith(run::kRepairTask)
                || task.id.startsWith(run::kStepTask))) {
            task.closedAt = rollback.endedAt;
        }
        for (const run::ObligationView& later : rollback.obligations) {
            if (task.isOpen() && later.id == task.id && later.node == task.node) {
                task.closedAt = later.closedAt;
            }
        }
    }
}

} // namespace quorate::service
