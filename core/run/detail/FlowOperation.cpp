// SPDX-License-Identifier: GPL-3.0-or-later
// What Flow makes of an operation's outcome: a retry, a failure, a value, a cleanup task.
#include "core/domain/Hooks.h"
#include "core/run/detail/Cancelling.h"
#include "core/run/detail/Captured.h"
#include "core/run/detail/Flow.h"
#include "core/run/detail/Parallel.h"
#include "core/run/detail/Spans.h"
#include "core/run/detail/StepOutcome.h"

#include <algorithm>

namespace quorate::run::detail {

/// The act has definitely not taken effect, so it may be resent after passing the gate again. This
/// needs either the step's retry policy or a person's command (which resets `tries` to 0).
void Flow::foundNotDone()
{
    if (isUnconfirmedAhead(m_plan, m_state)) {
        progress().attempts = 0; // the job never began, so the step is like any other
    }
    // A repeatable step with a single attempt must not lose it to a request that never arrived.
    const bool isResent = step().repeatable && m_state.engine >= EngineVersion::ChecksEarly;
    if (m_state.newKey && m_state.tries > 0 && progress().state == StepState::Failed) {
        // The act failed, and nobody has asked for a retry.
        failOperation(makeError(ErrorKind::Server, {}, progress().result));
    } else if (m_state.tries >= std::max(step().retry.attemptsMax, isResent ? 2 : 1)) {
        failOperation(makeError(
            ErrorKind::Server, QStringLiteral("not-begun"),
            Text::tr("The request was sent %n times, but the node did not start the action",
                     "The request was sent %n time, but the node did not start the action",
                     m_state.tries)));
    } else if (m_state.phase == RunPhase::Cancelling && !isWantedWhenCancelling(m_state.current)) {
        dropStep(Text::tr("Not started because the run was cancelled"));
    } else {
        lookIn(Stage::Look);
    }
}

bool Flow::foundJob(ProbeOutcome outcome)
{
    if (outcome == ProbeOutcome::NotDone && m_state.operation && !m_state.newKey) {
        failOperation(
            makeError(ErrorKind::Server, QStringLiteral("job-lost"),
                      Text::tr("The node accepted the job, but no longer has a record of it")));
        return true;
    }
    if (outcome != ProbeOutcome::Done && outcome != ProbeOutcome::Running
        && (outcome != ProbeOutcome::Failed || m_state.newKey)) {
        return false;
    }
    if (isUnconfirmedAhead(m_plan, m_state)) {
        m_state.tries = 1;
    }
    // The details and the output of a job are kept under its key.
    m_state.operation = OperationId{keyOf(m_state, step())};
    m_state.newKey = false;
    m_state.limitFrom = outcome == ProbeOutcome::Running ? m_state.limitFrom : m_at;
    progress().state = StepState::Running;
    enterStage(Stage::Follow);
    request(effect::Follow{target(), *m_state.operation, m_state.serial, Millis(0)});
    return true;
}

void Flow::startProbe(Millis after)
{
    enterStage(Stage::Probe);
    request(effect::Probe{target(), actWithValues(m_plan, m_state), keyOf(m_state, step()),
                          m_state.before, m_state.serial, after});
}

void Flow::failOperation(const Error& error)
{
    const procedure::PlanStep& failed = step();
    m_state.newKey = true;
    touch();
    const bool repeatable = failed.repeatable && failed.act && isRepeatable(*failed.act);
    // A cancelled run does not repeat a restart, an installation or a parallel job that has failed.
    const bool isGivenUp =
        m_state.engine >= EngineVersion::Verifies && m_state.phase == RunPhase::Cancelling
        && (takesAway(failed) || isAtParallelJob(m_plan, m_state)) && !failed.closesObligation;
    if (repeatable && !isGivenUp && m_state.tries < failed.retry.attemptsMax) {
        enterStage(Stage::RetryPause);
        m_state.retryAt = m_at + failed.retry.pause;
        waitFor({QStringLiteral("retrying"),
                 Text::tr("Attempt %1 of %2 failed: %3")
                     .arg(m_state.tries, failed.retry.attemptsMax, error.message)});
        return;
    }
    const Text what = describe(error);
    if (m_state.phase == RunPhase::Cancelling && !failed.closesObligation) {
        finishStep(StepState::Failed, what);
        nextStep();
        return;
    }
    progress().state = StepState::Failed;
    progress().result = what;
    if (!failed.act) {
        m_state.stage = Stage::Look;
    }
    const bool isLost = error.code == QLatin1String("job-lost");
    pause(isLost ? error.code : QStringLiteral("operation-failed"), error.message, error);
    if (isHook(failed.act)) {
        procedure::CheckResult hook;
        hook.id = hookId(*commandIn(failed.act));
        offerOverrides({hook});
    }
}

void Flow::capture(const QString& output)
{
    const auto value =
        step().data.capture.isEmpty() ? std::nullopt : valueIn(m_plan, step(), output);
    if (value) {
        // A postponed node repeats its turn, and would then read what this run has set.
        m_state.values.try_emplace(step().id, *value);
    }
    if (value || effectsOf(step()).backsUp) {
        m_state.jobKeys.try_emplace(step().id, keyOf(m_state, step()));
    }
}

void Flow::operationSucceeded(const Text& text)
{
    progress().result = text;
    if (!step().data.capture.isEmpty() && !m_state.values.contains(step().id)
        && m_state.phase != RunPhase::Cancelling && m_guards.values) {
        enterStage(Stage::Value);
        pause(QStringLiteral("value-missing"), valueAsked(m_plan, m_state)->title);
        return;
    }
    if (step().closesObligation && step().act
        && std::holds_alternative<act::StopService>(*step().act)) {
        enterStage(Stage::Verify);
        progress().state = StepState::Waiting;
        request(effect::LookNow{});
        return;
    }
    closeObligation();
}

void Flow::openObligation(int index)
{
    const std::optional<QString>& id = stepAt(m_plan, index).opensObligation;
    if (!id) {
        return;
    }
    const auto found = std::ranges::find(m_state.obligations, *id, &ObligationView::id);
    if (found != m_state.obligations.end() && !found->openedAt) {
        found->openedAt = m_at;
        found->title = withValues(m_plan, m_state, index, found->title);
    } else if (found != m_state.obligations.end() && m_state.engine >= EngineVersion::NeedsFacts) {
        found->closedAt.reset(); // it is opened again, in a later round
    }
}

/// Finishes the step and closes its obligation, if any, unless a proof or another hook follows.
void Flow::closeObligation(StepState outcome)
{
    const auto continues = [this](const procedure::PlanStep& next) {
        return next.isProof
               || (isHook(next.act) && next.closesObligation == step().closesObligation);
    };
    const int next = m_state.current + 1;
    const bool followsFailedHook = isHook(step().act) && hasFailedHook(m_plan, m_state);
    if (step().closesObligation && !followsFailedHook
        && (next == std::ssize(m_plan.steps) || !continues(stepAt(m_plan, next)))) {
        const auto found =
            std::ranges::find(m_state.obligations, *step().closesObligation, &ObligationView::id);
        if (found != m_state.obligations.end() && found->openedAt) {
            found->closedAt = m_at;
        }
    }
    finishStep(outcome, progress().result.isEmpty() ? Text::tr("Completed") : progress().result);
    nextStep();
}

} // namespace quorate::run::detail
