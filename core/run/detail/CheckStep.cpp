// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/run/detail/CheckStep.h"

#include "core/procedure/check/Checks.h"
#include "core/run/HostChecks.h"
#include "core/run/detail/Batch.h"
#include "core/run/detail/Timing.h"
#include "core/run/detail/Waits.h"

#include <algorithm>

namespace quorate::run::detail {

namespace {

/// True if `other` is the guided step that runs where a fact rules out `step`.
bool isGuidedAlternative(const procedure::PlanStep& other, const procedure::PlanStep& step)
{
    return other.kind == procedure::StepKind::Manual && other.node == step.node
           && step.data.ifFact != step.data.unlessFact && other.data.ifFact == step.data.unlessFact
           && other.data.unlessFact == step.data.ifFact;
}

/// True if each backup is done, or the operator has confirmed the alternative that follows it.
bool hasBackups(const procedure::Plan& plan, const RunState& state)
{
    const auto isDone = [&state](std::size_t at) {
        return at < state.steps.size() && state.steps[at].state == StepState::Done;
    };
    for (std::size_t at = 0; at < plan.steps.size(); ++at) {
        if (effectsOf(plan.steps[at]).backsUp && !isDone(at)
            && !(state.engine >= EngineVersion::Verifies && isDone(at + 1)
                 && isGuidedAlternative(plan.steps[at + 1], plan.steps[at]))) {
            return false;
        }
    }
    return true;
}

void judgeResults(Flow& flow, const std::vector<procedure::CheckResult>& results)
{
    const procedure::Plan& plan = flow.plan();
    const RunState& state = flow.state();
    using procedure::CheckOutcome;
    const QStringList excused = flow.policy().repairs + overridesFor(state);
    std::vector<procedure::CheckResult> failed;
    Wait blocking;
    Wait unknown;
    TextList warnings;
    TextList notes;
    QStringList accepted;
    for (const procedure::CheckResult& result : results) {
        const Text line = Text::join({result.text, result.cure}, ". ");
        if (result.outcome == CheckOutcome::Passed
            || (state.watch.judgesFindings && result.code == procedure::kNeverVerifiable)) {
            continue;
        }
        if (result.outcome == CheckOutcome::NotVerified) {
            notes.append(Text::tr("Not verified: %1").arg(result.title));
        } else if (stillBlocks(result, excused)) {
            (result.outcome == CheckOutcome::Unknown ? unknown : blocking).add({result.id, line});
            failed.push_back(result);
        } else if (result.blocks() || procedure::excusesResult(excused, result)) {
            notes.append(Text::tr("Continuing despite: %1").arg(result.text));
        } else if (result.severity == Severity::Warning) {
            std::ranges::count(state.acceptedWarnings, result.id) > 0 ? accepted.append(result.id)
                                                                      : warnings.append(line);
        }
    }
    // A repair may take a moment to show.
    const bool isSettling = !plan.policy.repairs.isEmpty() && isWorkOver(plan, state)
                            && flow.now() - state.stageSince < lookLimit(plan) / 2;
    if (!blocking.code.isEmpty() && !isSettling) {
        pauseOnceSettled(flow, PauseReason::ChecksFailed, blocking.text);
        flow.offerOverrides(failed);
    } else if (!failed.empty()) {
        flow.waitFor(blocking.code.isEmpty() ? unknown : blocking);
    } else if (!warnings.isEmpty()) {
        flow.pause(PauseReason::WarningsNotAccepted, Text::join(warnings, "; "));
    } else {
        if (!accepted.isEmpty()) {
            notes.prepend(Text::tr("Passed with accepted warnings: %1")
                              .arg(accepted.join(QStringLiteral(", "))));
        } else if (!notes.isEmpty()) {
            notes.prepend(Text::tr("No check blocks the run"));
        }
        flow.finishStep(StepState::Done,
                        notes.isEmpty() ? Text::tr("All checks passed") : Text::join(notes, ". "));
        flow.nextStep();
    }
}

} // namespace

void judgeChecks(Flow& flow)
{
    const procedure::Plan& plan = flow.plan();
    const RunState& state = flow.state();
    if (!flow.isRoundComplete()) {
        flow.waitFor(polling());
        return;
    }
    procedure::CheckContext context;
    context.now = flow.now();
    context.nextNode = flow.step().node;
    context.beside = nodesBeside(state);
    context.doneNodes = doneNodes(plan, state);
    context.targetVersion = plan.targetVersion;
    context.policy = flow.policy();
    context.haveBackup = hasBackups(plan, state);
    if (plan.package) {
        context.package = plan.package->id;
        context.packageSha256 = plan.package->sha256;
        context.packageBytes = plan.package->sizeBytes;
    }
    judgeResults(flow, procedure::runChecks(plan.checks, *state.live.snapshot, context));
}

} // namespace quorate::run::detail
