// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/run/detail/Flow.h"

#include "core/domain/Hooks.h"
#include "core/domain/KeptNode.h"
#include "core/quorum/Overrides.h"
#include "core/quorum/Service.h"
#include "core/run/HostChecks.h"
#include "core/run/detail/Batch.h"
#include "core/run/detail/Cancelling.h"
#include "core/run/detail/Captured.h"
#include "core/run/detail/Goal.h"
#include "core/run/detail/Inspector.h"
#include "core/run/detail/Parallel.h"
#include "core/run/detail/SafeEnd.h"
#include "core/run/detail/Silence.h"
#include "core/run/detail/Spans.h"
#include "core/run/detail/StepOutcome.h"
#include "core/run/detail/Timing.h"

#include <algorithm>
#include <utility>

namespace quorate::run::detail {

using procedure::StepKind;

Flow::Flow(const Guards& guards, const procedure::Plan& made, RunState& state, TimePoint at)
    : m_guards(guards)
    , m_made(made)
    , m_rearranged(state.rearranged)
    , m_plan(planOf(made, state))
    , m_state(state)
    , m_at(at)
{}

void Flow::lookIn(Stage stage)
{
    enterStage(stage);
    if (std::ranges::count(m_effects, Effect(effect::LookNow{})) == 0) {
        request(effect::LookNow{});
    }
}

void Flow::nextSerial()
{
    m_state.lastSerial = std::max(m_state.lastSerial, m_state.serial) + 1;
    m_state.serial = m_state.lastSerial;
}

void Flow::enterStage(Stage stage)
{
    m_state.stage = stage;
    m_state.stageSince = m_at;
    nextSerial();
    m_state.retryAt.reset();
    waitFor({});
    touch();
}

void Flow::enterStep(int index)
{
    const bool isStartedAhead = std::ranges::count(stepsStartedAhead(m_state), index) > 0;
    m_state.current = index;
    m_state.attention.reset();
    m_state.limitFrom = m_at;
    m_state.tries = 0;
    m_state.generation = 0;
    m_state.conditionWaived = false;
    m_state.newKey = false;
    m_state.operation.reset();
    m_state.before.reset();
    m_state.live.progress.reset();
    m_state.live.progressText = {};
    m_state.live.output.clear();
    m_state.live.memory.back = {};
    StepProgress& entered = progress();
    entered.state = StepState::Running;
    if (!entered.startedAt) {
        entered.startedAt = m_at;
    }
    if (isStartedAhead) {
        startProbe(Millis(0));
    } else {
        lookIn(Stage::Look);
    }
}

/// Continues after a pause or an interruption. Anything that may have changed is queried again.
void Flow::reenter(Stage stage)
{
    if (m_state.phase == RunPhase::Resuming) {
        m_state.phase = m_state.pausedBefore ? RunPhase::Paused : m_state.returnTo;
        touch();
        if (std::exchange(m_state.pausedBefore, false)) {
            m_state.stage = stage;
            return;
        }
    }
    m_state.attention.reset();
    m_state.limitFrom = m_at;
    m_state.live.memory.back = {};
    for (auto& [node, host] : m_state.watch.hosts) {
        host.clearedAt = -1;
    }
    const bool sent = stage == Stage::Sent || stage == Stage::Follow || stage == Stage::Probe
                      || stage == Stage::RetryPause || stage == Stage::Value;
    if (m_state.phase == RunPhase::Cancelling && m_state.current >= 0 && !isBetweenSteps(stage)
        && !sent && !isWantedWhenCancelling(m_state.current)) {
        dropStep();
        return;
    }
    switch (stage) {
    case Stage::Idle:
    case Stage::Lease:
    case Stage::LookAll:
    case Stage::Target:
    case Stage::Compare:
    case Stage::Between: nextStep(); return;
    case Stage::WaitBack:
        lookIn(progress().state == StepState::Failed ? Stage::Look : stage);
        return;
    case Stage::Look:
    case Stage::Verify:
    case Stage::WaitReady: lookIn(stage); return;
    case Stage::Sent:
    case Stage::Follow:
    case Stage::Probe:
    case Stage::RetryPause: startProbe(Millis(0)); return;
    case Stage::Ask: enterStage(Stage::Ask); return;
    case Stage::Value: operationSucceeded(progress().result); return;
    case Stage::Preflight:
    case Stage::Batch:
    case Stage::Window: lookIn(Stage::Look); return;
    }
}

void Flow::takeLease(Stage after, bool lookAll)
{
    m_state.watch.early.reset();
    m_state.stageBefore = after;
    m_state.lookAllAfterLease = lookAll;
    m_state.lease = LeaseState::None;
    enterStage(Stage::Lease);
    request(effect::AcquireLease{leaseOwner(m_state), m_plan.procedureTitle.english(), Millis(0)});
}

void Flow::leaseTaken()
{
    m_state.lease = LeaseState::Held;
    if (m_state.lookAllAfterLease) {
        m_state.lookAllAfterLease = false;
        lookIn(Stage::LookAll);
    } else {
        reenter(m_state.stageBefore);
    }
}

void Flow::finishStep(StepState outcome, const Text& result)
{
    StepProgress& done = progress();
    done.state = outcome == StepState::Skipped ? outcomeOfSkip(m_plan, m_state) : outcome;
    done.result = result;
    if (done.wasDone && done.state == StepState::Done && outcome == StepState::Skipped) {
        done.result = Text::sentences({Text::tr("Completed earlier, and not repeated"), result});
    }
    done.endedAt = m_at;
    if (!done.startedAt) {
        done.startedAt = m_at;
    }
    if (outcome != StepState::Done && done.attempts > 0
        && (commandIn(step().act) != nullptr || step().kind == StepKind::Manual)
        && effectsOf(step()).restarts) {
        m_state.bootIdBeforeReboot.clear(); // a restart that was given up is not waited for
    }
    if (m_state.engine >= EngineVersion::Verifies && outcome != StepState::Done && done.attempts > 0
        && !done.onTarget && effectsOf(step()).changesSoftware()) {
        m_state.installedInHold = false;
    }
    m_state.stage = Stage::Between;
    m_state.stageSince = m_at;
    nextSerial();
    touch();
}

void Flow::dropStep(const Text& why)
{
    if (m_state.newKey && m_state.engine >= EngineVersion::Verifies) {
        finishStep(StepState::Failed, Text::tr("Not retried because the run was cancelled"));
    } else {
        finishStep(StepState::Skipped, why);
    }
    nextStep();
}

bool Flow::isWantedWhenCancelling(int index) const
{
    return detail::isWantedWhenCancelling(m_plan, m_state, index, m_guards.restores);
}

bool Flow::stopsForInterruption()
{
    if (m_state.watch.interruption == Millis(0) || m_state.nodeOut || !m_state.nodesDown.empty()
        || m_state.phase == RunPhase::Cancelling || m_state.batch.meetings > 0) {
        return false;
    }
    m_state.watch.servedSince = m_at;
    pause(PauseReason::ServiceInterrupted,
          Text::tr("it lasted %1, and the limit is %2")
              .arg(toDurationText(std::chrono::ceil<Seconds>(
                       std::exchange(m_state.watch.interruption, Millis(0)))),
                   toDurationText(m_plan.interruptionMax)));
    return true;
}

bool Flow::stopsBetweenSteps()
{
    if (m_state.phase == RunPhase::Cancelling || m_state.current < 0
        || m_state.engine < EngineVersion::Verifies) {
        return false;
    }
    m_state.stage = Stage::Between;
    const int next = m_state.current + 1;
    const bool cleansUp = next < std::ssize(m_plan.steps) && stepAt(m_plan, next).closesObligation;
    return (!cleansUp && stopsForInterruption()) || Inspector(*this).inspectsAfter();
}

void Flow::nextStep()
{
    if (stopsBetweenSteps()) {
        return;
    }
    const int count = static_cast<int>(m_plan.steps.size());
    for (int index = m_state.current + 1; index < count && !isTurnOver(m_plan, m_state); ++index) {
        if (m_state.phase == RunPhase::Cancelling && !isWantedWhenCancelling(index)
            && progressAt(m_state, index).state != StepState::Running) {
            m_state.current = index;
            const bool undoes = outageEndAt(m_plan, m_state, index) == OutageEnd::Undo;
            finishStep(StepState::Skipped, undoes ? Text::tr("The outage is being undone")
                                                  : Text::tr("The run was cancelled"));
            continue;
        }
        if (m_state.phase != RunPhase::Cancelling
            && stepAt(m_plan, index).when == procedure::When::Undoing) {
            m_state.current = index;
            finishStep(StepState::Skipped, Text::tr("Nothing needs to be undone"));
            continue;
        }
        if (m_state.pauseWished && !m_state.nodeOut && m_state.phase != RunPhase::Cancelling
            && !m_state.batch.isOpen && !isBetweenHooks(m_plan, m_state, index)
            && outageEndAt(m_plan, m_state, index) == OutageEnd::None) {
            m_state.stage = Stage::Between;
            pause(PauseReason::Paused,
                  Text::tr("the next step is \"%1\"").arg(stepAt(m_plan, index).title));
            return;
        }
        enterStepOrBatch(*this, index);
        return;
    }
    if (m_state.batch.isOpen) {
        enterStage(Stage::Idle);
        return;
    }
    if (m_state.phase == RunPhase::Cancelling) {
        finish(m_state.problem ? RunPhase::Failed : RunPhase::Cancelled);
        return;
    }
    for (const ObligationView& obligation : m_state.obligations) {
        if (obligation.isOpen()) {
            pause(PauseReason::ObligationOpen, obligation.text());
            return;
        }
    }
    leftOut(m_plan, m_state).isEmpty() ? succeed() : finish(RunPhase::Failed);
}

void Flow::succeed()
{
    const bool isOnTarget = m_state.engine < EngineVersion::Verifies || !m_guards.versionCheck
                            || targetNodes(m_plan).empty()
                            || (m_isObserved && offTarget(m_plan, m_state).code.isEmpty());
    if (isOnTarget && mustBeGone(*this).isEmpty()) {
        finish(RunPhase::Succeeded);
    } else {
        lookIn(Stage::Target);
    }
}

void Flow::waitFor(const Wait& wait)
{
    m_state.live.memory.reason = wait.code;
    m_state.live.memory.missing = wait.text;
}

void Flow::noteObserved()
{
    m_isObserved = true;
    if (std::vector<NodeId> silent = silentWithoutCause(m_plan, m_state, m_at);
        m_state.engine >= EngineVersion::Verifies && silent != m_state.watch.silent) {
        m_state.watch.silent = std::move(silent);
        touch();
    }
}

void Flow::noteOverdue()
{
    const bool isOverdue = m_state.nodeOut && !isInService(m_state, *m_state.nodeOut)
                           && (m_state.isNodeOverdue || m_state.phase == RunPhase::Paused
                               || !m_state.watch.silent.empty());
    if (std::exchange(m_state.isNodeOverdue, isOverdue) != isOverdue) {
        touch();
    }
}

void Flow::finish(RunPhase phase)
{
    for (const int index : stepsStartedAhead(m_state)) {
        StepProgress& ahead = m_state.steps[std::size_t(index)];
        ahead.endedAt = m_at;
        if (phase != RunPhase::TakenOver) {
            ahead.state = StepState::Failed;
            ahead.result = outcomeUnknownText();
            ahead.isAbandoned = true;
        }
    }
    m_state.phase = phase;
    m_state.endedAt = m_at;
    if (phase == RunPhase::Succeeded) {
        m_state.attention.reset();
    } else {
        std::ranges::move(tasksLeft(m_plan, m_state, m_at),
                          std::back_inserter(m_state.obligations));
    }
    enterStage(Stage::Idle);
    m_state.live.memory.leaseRenewAt.reset();
    if (m_state.lease == LeaseState::Held) {
        m_state.lease = LeaseState::None;
        request(effect::ReleaseLease{leaseOwner(m_state)});
    }
}

void Flow::pause(PauseReason reason, const Text& what, std::optional<Error> error)
{
    Attention attention = attentionFor(m_plan, m_state, reason, what, std::move(error));
    const bool resumes = m_state.phase == RunPhase::Resuming;
    if (!resumes) {
        m_state.returnTo =
            m_state.phase == RunPhase::Cancelling ? RunPhase::Cancelling : RunPhase::Running;
    }
    // While resuming, keep the earlier phase and any requested pause.
    m_state.pauseWished = m_state.pauseWished && resumes;
    m_state.pausedBefore = false;
    m_state.phase = RunPhase::Paused;
    m_state.pausedAt = m_at;
    m_state.watch.early.reset();
    m_state.watch.checkedAt.reset();
    m_state.attention = std::move(attention);
    touch();
}

void Flow::offerOverrides(const std::vector<procedure::CheckResult>& failed)
{
    if (m_state.phase != RunPhase::Paused || m_state.engine < EngineVersion::Verifies) {
        return;
    }
    std::vector<procedure::CheckResult>& offered = m_state.attention->overridable;
    for (const procedure::CheckResult& result : failed) {
        if (isOverridable(result.id)
            && std::ranges::count(offered, result.id, &procedure::CheckResult::id) == 0) {
            offered.push_back(result);
        }
    }
    if (!m_state.watch.judgesFindings) {
        return;
    }
    // The results name a problem once, although several nodes may report it.
    const std::vector<quorum::Problem> problems =
        m_state.live.snapshot && !m_state.schedule ? quorum::findFaults(reading()).service.problems
                                                   : std::vector<quorum::Problem>();
    QStringList names;
    std::ranges::transform(offered, std::back_inserter(names), &procedure::CheckResult::id);
    m_state.attention->findings += findingsNamed(names, failed, problems);
}

std::vector<procedure::CheckResult> Flow::laterProblems()
{
    if (!m_state.watch.judgesFindings || m_state.watch.overrides.empty()
        || !m_state.live.snapshot) {
        return {};
    }
    std::vector<procedure::CheckResult> later;
    for (const quorum::Problem& problem : quorum::findFaults(reading()).service.problems) {
        const auto isNamed = [&problem](const OverrideView& given) {
            return quorum::namesCheck(given.check.section(u':', 0, 0), problem.id);
        };
        if (std::ranges::any_of(m_state.watch.overrides, isNamed)
            && !quorum::excusesProblem(policy().repairs, problem)) {
            later.push_back({problem.id,
                             {},
                             Severity::Error,
                             procedure::CheckOutcome::Failed,
                             problem.node,
                             problem.text,
                             {}});
        }
    }
    return later;
}

void Flow::offerIfAwaited(const QString& reason, const QString& check)
{
    if (m_state.live.memory.reason.split(u',').contains(reason)) {
        procedure::CheckResult awaited;
        awaited.id = check;
        offerOverrides({awaited});
    }
}

void Flow::limitPassed()
{
    const Text missing = m_state.live.memory.missing;
    const auto stop = [&](PauseReason reason) { pause(reason, missing); };
    switch (m_state.stage) {
    case Stage::Lease: stop(PauseReason::LeaseUnreachable); return;
    case Stage::LookAll:
        reenter(m_state.stageBefore);
        return; // the gates deal with whatever is still unknown
    case Stage::Look:
        if (step().kind == StepKind::Gate || takesAway(step())) {
            stop(PauseReason::GateUnknown);
        } else if (m_state.phase != RunPhase::Cancelling
                   && beginsOutage(m_plan, m_state, m_state.current)) {
            stop(PauseReason::OutageRefused);
        } else {
            stop(step().kind == StepKind::Checks ? PauseReason::ChecksFailed
                                                 : PauseReason::NodeSilent);
            for (const procedure::CheckSpec& check : m_plan.checks) {
                offerIfAwaited(check.id, check.id);
            }
        }
        return;
    case Stage::Probe:
        if (m_state.newKey) {
            foundNotDone(); // all we can know is that the act failed
        } else {
            stop(PauseReason::OutcomeUnknown);
        }
        return;
    case Stage::Verify: stop(PauseReason::ObligationUnverified); return;
    case Stage::Target: stopOffTarget(*this); return;
    case Stage::Preflight:
    case Stage::Compare: stop(PauseReason::InspectionSilent); return;
    case Stage::Sent:
    case Stage::Follow: stop(PauseReason::LimitPassed); return;
    case Stage::WaitBack:
    case Stage::WaitReady:
        stop(PauseReason::LimitPassed);
        offerOverrides(laterProblems());
        return;
    case Stage::Idle:
    case Stage::Between:
    case Stage::RetryPause:
    case Stage::Value:
    case Stage::Batch:
    case Stage::Ask: return;
    case Stage::Window: lookIn(Stage::Look); return;
    }
}

void Flow::checkDeadline()
{
    if (m_state.phase == RunPhase::Paused || isEnded(m_state.phase) || !m_guards.limits) {
        return;
    }
    const std::optional<TimePoint> deadline = deadlineOf(m_plan, m_state, m_state);
    if (deadline && m_at >= *deadline) {
        limitPassed();
    }
}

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
    pause(isLost ? PauseReason::JobLost : PauseReason::OperationFailed, error.message, error);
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
        pause(PauseReason::ValueMissing, valueAsked(m_plan, m_state)->title);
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

/// True if every node was queried after this stage began, whatever the result.
bool Flow::isRoundComplete() const
{
    const ClusterSnapshot& snapshot = *m_state.live.snapshot;
    const auto asked = [this](const NodeRecord& record) {
        return record.address.isEmpty()
               || (record.attemptedAt && *record.attemptedAt >= m_state.stageSince);
    };
    return !snapshot.nodes.empty() && std::ranges::all_of(snapshot.nodes, asked);
}

quorum::Policy Flow::policy() const
{
    quorum::Policy policy = m_plan.policy;
    policy.judgesService = m_state.engine >= EngineVersion::Verifies && m_guards.service;
    if (m_plan.cutsUsersOff && policy.judgesService) {
        policy.repairs.append(quorum::kNotServing);
    }
    if (!policy.repairs.isEmpty() && m_state.stage != Stage::WaitBack
        && isWorkOver(m_plan, m_state)) {
        policy.repairs.clear();
    }
    // The operator has chosen to do without this successor.
    if (m_plan.hasOutage() && m_state.live.snapshot && keptNodeIn(*m_state.live.snapshot)) {
        policy.repairs.append(quorum::kNoSuccessor);
    }
    return quorum::withOverrides(std::move(policy), overridesFor(m_state));
}

const quorum::Reading& Flow::reading()
{
    if (!m_reading) {
        quorum::Policy judged = policy();
        if (!m_guards.gateFresh) {
            judged.freshnessMax = std::chrono::hours(24);
        }
        m_reading = quorum::read(*m_state.live.snapshot, m_at, judged);
    }
    return *m_reading;
}

} // namespace quorate::run::detail
