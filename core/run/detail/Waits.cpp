// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/run/detail/Waits.h"

#include "core/domain/ClusterTraits.h"
#include "core/domain/Components.h"
#include "core/domain/Hooks.h"
#include "core/domain/KeptNode.h"
#include "core/procedure/Batches.h"
#include "core/procedure/NodeTargets.h"
#include "core/quorum/Service.h"
#include "core/run/detail/Batch.h"
#include "core/run/detail/Timing.h"

#include <algorithm>

namespace quorate::run::detail {

namespace {

/// Such a node may be drained. Hooks do not count, because they wait for a node that serves.
bool awaitsCleanup(const RunState& state, const NodeId& node)
{
    return std::ranges::any_of(state.obligations, [&node](const ObligationView& task) {
        return task.node == node && task.isOpen() && !task.id.startsWith(kHookTaskPrefix);
    });
}

/// Two revisions report the same version, and an operator may have marked a failed step as done.
bool keptItsPackage(const procedure::Plan& plan, const NodeRecord& node)
{
    const QString replaced = replacedRevision(plan, node.id);
    return !replaced.isEmpty() && node.last
           && replaced == factOf(node.last->self, kPackageVersionFact);
}

/// Whether a node may still run its old version although its install step is done. That is so
/// unless a job on the node has proved the installation.
bool mayStillInstall(const procedure::Plan& plan, const procedure::PlanStep& wait)
{
    return wait.span == procedure::Span::Spread
           || std::ranges::any_of(plan.steps, [&wait](const procedure::PlanStep& step) {
                  const act::Command* command = commandIn(step.act);
                  return effectsOf(step).declaresInstall
                         && (command == nullptr
                             || (wait.span == procedure::Span::Outage && !command->isJob));
              });
}

void addErrors(const NodeRecord& record, quorum::BackReading& reading)
{
    for (const Condition& condition : record.last->self.conditions) {
        if (condition.severity == Severity::Error) {
            reading.missing.append(Text::tr("%1 reports: %2").arg(record.id.value, condition.text));
        }
    }
}

void addFaults(const quorum::Assessment& now, const quorum::Policy& policy,
               quorum::BackReading& reading)
{
    for (const quorum::VoterVerdict& verdict : now.verdicts) {
        if (verdict.state != quorum::VoterState::Ready) {
            reading.missing.append(verdict.text);
        }
    }
    for (const quorum::RuleCount& count : now.rules) {
        if (count.margin < 0) {
            reading.missing.append(
                Text::tr("The rule \"%1\" is not met").arg(count.rule.toString()));
        }
    }
    for (const quorum::Problem& problem : quorum::openProblems(now, policy)) {
        reading.missing.append(problem.text);
    }
}

/// During an outage the other nodes and the availability rules say nothing about this one.
quorum::BackReading readAlone(const NodeRecord* record, const quorum::BackCriteria& criteria)
{
    quorum::BackReading reading;
    if (record == nullptr || !record->isReachable()
        || record->last->self.state != NodeState::Ready) {
        reading.missing.append(Text::tr("%1 is not ready").arg(criteria.node.value));
        return reading;
    }
    if (const Version& version = record->last->self.version;
        criteria.version && version != *criteria.version) {
        reading.wrongVersion = true;
        reading.missing.append(
            Text::tr("%1 is running %2 instead of %3")
                .arg(record->id.value, version.toString(), criteria.version->toString()));
    }
    addErrors(*record, reading);
    reading.green = reading.missing.isEmpty();
    return reading;
}

/// The code changes with the number of unmet criteria, and with the state of any node.
Wait notBack(const RunState& state, const quorum::BackReading& reading)
{
    if (reading.missing.isEmpty()) {
        return {};
    }
    Wait wait;
    for (const Text& text : reading.missing) {
        wait.add({.text = text});
    }
    wait.code = QString::number(reading.missing.size());
    for (const NodeRecord& record : state.live.snapshot->nodes) {
        wait.code += u':';
        wait.code += record.isReachable() ? toString(record.last->self.state) : QString();
    }
    return wait;
}

Text readyText(const NodeRecord* record)
{
    if (record == nullptr || !record->last) {
        return {};
    }
    const Version& version = record->last->self.version;
    return version.isNull() ? Text::tr("Ready") : Text::tr("Ready on %1").arg(version.toString());
}

/// Whether the operator has cancelled the run because of this very stop, and nothing is left to
/// restore. Waiting cannot change the node's version, so there is nothing to decide again.
bool isAnswered(const RunState& state, const NodeId& node)
{
    return state.engine >= EngineVersion::NeedsFacts && state.returnTo == RunPhase::Cancelling
           && !state.batch.isOpen && state.cause == state.attention->title
           && isInService(state, node)
           && std::ranges::none_of(state.obligations, &ObligationView::isOpen);
}

/// Whether a node was returned to service a moment ago, and no wait has followed.
bool hasJustReturned(Flow& flow)
{
    const RunState& state = flow.state();
    const bool isBatchNew = state.batch.isOpen && state.batch.meetings == 0;
    const int from =
        isBatchNew ? procedure::batchAt(flow.plan(), state.current).first : state.current;
    for (int index = from - 1; index >= 0 && state.watch.inspects
                               && stepAt(flow.plan(), index).kind != procedure::StepKind::WaitBack;
         --index) {
        if (stepAt(flow.plan(), index).closesObligation
            && progressAt(state, index).state == StepState::Done) {
            return flow.now() - *progressAt(state, index).endedAt < kSettleLimit;
        }
    }
    return false;
}

/// A finding beside an overridden one is the operator's to decide, so the run does not wait for its
/// time limit once every node is ready.
bool pausesForLaterProblems(Flow& flow)
{
    const std::vector<procedure::CheckResult> later = flow.laterProblems();
    if (later.empty() || flow.state().phase != RunPhase::Running
        || flow.now() - flow.state().stageSince < kSlowStartGrace) {
        return false;
    }
    if (const quorum::VoterCount now = quorum::countVoters(flow.reading());
        now.ready < now.voters) {
        return false;
    }
    Wait found;
    for (const procedure::CheckResult& problem : later) {
        found.add({problem.id, problem.text});
    }
    flow.pause(PauseReason::ChecksFailed, found.text);
    flow.offerOverrides(later);
    return true;
}

} // namespace

Wait polling()
{
    return {QStringLiteral("polling"), Text::tr("Not all nodes have been polled yet")};
}

void pauseOnceSettled(Flow& flow, PauseReason reason, const Text& what)
{
    if (isHandingOver(flow.plan(), flow.state(), flow.now())) {
        flow.waitFor(
            {QStringLiteral("settling"),
             Text::join({Text::tr("The cluster has not settled since the handover"), what}, ". ")});
    } else if (hasJustReturned(flow)) {
        flow.waitFor({QStringLiteral("settling"), what});
    } else {
        flow.pause(reason, what);
    }
}

void Waits::releaseNode()
{
    m_state.bootIdAtGate.erase(m_state.nodeOut.value_or(NodeId{}));
    m_state.nodeOut.reset();
    m_state.isNodeOverdue = false;
    m_state.installedInHold = false;
    m_state.bootIdBeforeReboot.clear();
}

void Waits::pauseForVersion(const NodeRecord& record, bool hasRestarted)
{
    const Version& found = record.last->self.version;
    const Text what = keptItsPackage(m_plan, record)
                          ? Text::tr("it still has the package version %1")
                                .arg(replacedRevision(m_plan, record.id))
                          : (hasRestarted ? Text::tr("it restarted on %1 instead of %2")
                                          : Text::tr("it is running %1 instead of %2"))
                                .arg(found.toString(), targetOf(m_plan, record.id).toString());
    m_flow.pause(PauseReason::WrongVersion, found.isNull() ? m_state.live.memory.missing : what);
    if (m_flow.step().span == procedure::Span::None && isAnswered(m_state, record.id)) {
        m_state.attention.reset();
        m_flow.finishStep(StepState::Failed, m_state.cause);
        m_flow.finish(RunPhase::Failed);
        return;
    }
    const quorum::VoterCount now = quorum::countVoters(m_flow.reading());
    if (m_flow.step().span == procedure::Span::None && !traitsOf(m_plan.cluster).reportsService
        && isInService(m_state, record.id) && now.ready >= now.majority
        && now.state != quorum::ClusterState::Unknown) {
        m_state.attention->unharmed =
            Text::tr("When the run stopped, the node was online and the cluster had quorum");
    }
}

namespace {

quorum::BackCriteria criteriaOfReturn(const procedure::Plan& plan, const RunState& state,
                                      const NodeId& node)
{
    quorum::BackCriteria criteria;
    criteria.node = node;
    criteria.beside = nodesBeside(state);
    criteria.mustServe = !awaitsCleanup(state, node);
    criteria.version = expectedVersion(plan, state, node);
    criteria.stabilisation = plan.stabilisation;
    criteria.greenInterval = plan.greenInterval;
    if (state.nodeOut == node) {
        criteria.bootIdBefore = state.bootIdBeforeReboot;
    }
    return criteria;
}

} // namespace

void Waits::judgeWaitBack()
{
    const NodeId node = *m_flow.step().node;
    quorum::BackCriteria criteria = criteriaOfReturn(m_plan, m_state, node);
    const NodeRecord* record = m_state.live.snapshot->node(node);
    const bool hasNoVersion =
        record != nullptr && record->last && record->last->self.version.isNull();
    if (!m_flow.guards().versionCheck || (hasNoVersion && isVersionUnverified(m_plan))) {
        criteria.version.reset();
    }
    const bool fresh =
        record != nullptr && record->attemptedAt && *record->attemptedAt >= m_state.stageSince;
    const bool answered = fresh && record->isReachable();
    quorum::BackReading back = m_flow.step().span == procedure::Span::Outage
                                   ? readAlone(record, criteria)
                                   : quorum::readBack(m_flow.reading(), criteria);
    if (const TextList changed = changedKinds(m_plan, m_state);
        !changed.isEmpty() && m_flow.step().span != procedure::Span::Outage) {
        back = {.missing = changed};
    }
    m_flow.waitFor(fresh ? notBack(m_state, back) : whyNoStatus(m_state, node));
    if (!m_flow.guards().waitBack) {
        m_state.live.memory.back.greenCount = 1;
    } else {
        if (!fresh) {
            return;
        }
        // A node is expected to report the old version until it restarts.
        const bool restarted = answered
                               && (criteria.bootIdBefore.isEmpty()
                                   || record->last->self.bootId != criteria.bootIdBefore);
        if (restarted
            && (back.wrongVersion || (m_state.installedInHold && keptItsPackage(m_plan, *record)))
            && (!criteria.bootIdBefore.isEmpty() || !mayStillInstall(m_plan, m_flow.step()))) {
            pauseForVersion(*record, !criteria.bootIdBefore.isEmpty());
            return;
        }
        if (back.failed && restarted) {
            m_flow.pause(PauseReason::VerificationFailed, m_state.live.memory.missing);
            return;
        }
        if (!back.green && pausesForLaterProblems(m_flow)) {
            return;
        }
        const TimePoint observedAt = answered ? record->last->observedAt : m_flow.now();
        m_state.live.memory.back =
            quorum::advance(m_state.live.memory.back, back, observedAt, criteria);
        if (!quorum::isBack(m_state.live.memory.back, criteria)) {
            if (back.green) {
                m_flow.waitFor({QStringLiteral("stabilising"),
                                Text::tr("%1 must remain stable for %2")
                                    .arg(node.value, toDurationText(criteria.stabilisation))});
            }
            return;
        }
    }
    if (m_state.nodeOut == m_flow.step().node) {
        releaseNode();
    }
    std::erase(m_state.nodesDown, node);
    m_flow.finishStep(StepState::Done, readyText(record));
    m_flow.nextStep();
}

void Waits::readSpanEnd(const quorum::Assessment& now, quorum::BackReading& reading) const
{
    const std::vector<NodeId> done = doneNodes(m_plan, m_state);
    for (const NodeRecord& record : m_state.live.snapshot->nodes) {
        if (!record.isReachable()) {
            continue;
        }
        addErrors(record, reading);
        if (record.last->self.state == NodeState::Ready && record.last->self.version.isNull()
            && std::ranges::count(done, record.id) > 0 && !isVersionUnverified(m_plan)) {
            reading.missing.append(
                Text::tr("%1 has not reported its version").arg(record.id.value));
        }
    }
    if (now.ready == now.voters && now.state == quorum::ClusterState::Unknown) {
        reading.missing.append(Text::tr("The nodes do not agree on the cluster's state"));
    }
    reading.wrongVersion =
        reading.wrongVersion && now.ready == now.voters && !mayStillInstall(m_plan, m_flow.step());
}

void Waits::judgeWaitReady()
{
    const quorum::Assessment now = quorum::findFaults(m_flow.reading());
    quorum::BackReading reading;
    TimePoint observedAt = m_flow.now();
    if (!m_flow.isRoundComplete()) {
        reading.missing.append(Text::tr("Not all nodes have been polled yet"));
    }
    addFaults(now, m_flow.policy(), reading);
    reading.missing += changedKinds(m_plan, m_state);
    if (now.voters < m_plan.voters) {
        reading.missing.append(
            Text::tr("The cluster has only %1 of %2 voters").arg(now.voters, m_plan.voters));
    }
    for (const NodeId& node : doneNodes(m_plan, m_state)) {
        const NodeRecord* record = m_state.live.snapshot->node(node);
        if (m_flow.guards().versionCheck && record != nullptr && record->last
            && !record->last->self.version.isNull()
            && record->last->self.version != targetOf(m_plan, node)) {
            reading.wrongVersion = true;
            reading.missing.append(Text::tr("%1 is running %2 instead of %3")
                                       .arg(node.value, record->last->self.version.toString(),
                                            targetOf(m_plan, node).toString()));
        }
    }
    for (const NodeRecord& record : m_state.live.snapshot->nodes) {
        if (record.isReachable()) {
            observedAt = std::min(observedAt, record.last->observedAt);
        }
    }
    const bool endsSpan = m_flow.step().endsSpan();
    if (endsSpan) {
        readSpanEnd(now, reading);
    }
    reading.green = reading.missing.isEmpty();
    m_flow.waitFor(notBack(m_state, reading));
    if (!reading.green && pausesForLaterProblems(m_flow)) {
        return;
    }
    if (reading.wrongVersion && m_flow.isRoundComplete()) {
        m_flow.pause(PauseReason::WrongVersion, m_state.live.memory.missing);
        return;
    }
    quorum::BackCriteria criteria;
    criteria.stabilisation = m_plan.stabilisation;
    criteria.greenInterval = m_plan.greenInterval;
    m_state.live.memory.back =
        quorum::advance(m_state.live.memory.back, reading, observedAt, criteria);
    if (quorum::isBack(m_state.live.memory.back, criteria)
        || (endsSpan && !m_flow.guards().outageEnds)) {
        if (endsSpan) {
            releaseNode();
            m_state.nodesDown.clear();
            // What a kept node lacks is meant to be missing.
            std::erase_if(m_state.watch.hosts, [this](const auto& host) {
                return isKept(*m_state.live.snapshot, host.first);
            });
            m_state.watch.servedSince = m_flow.now();
        }
        m_flow.finishStep(StepState::Done, (now.rules.empty() ? Text::tr("%1 of %2 voters ready")
                                                              : Text::tr("%1 of %2 nodes ready"))
                                               .arg(now.ready)
                                               .arg(now.voters));
        m_flow.nextStep();
    }
}

/// Verifies that the service has stopped on every node that the step targets.
void Waits::judgeVerify()
{
    const auto* stopped =
        m_flow.step().act ? std::get_if<act::StopService>(&*m_flow.step().act) : nullptr;
    if (stopped == nullptr) {
        m_flow.closeObligation();
        return;
    }
    Wait running;
    for (const NodeRecord& record : m_state.live.snapshot->nodes) {
        if (m_flow.step().node && record.id != *m_flow.step().node) {
            continue;
        }
        const bool fresh =
            record.isReachable() && record.attemptedAt && *record.attemptedAt >= m_state.stageSince;
        if (!fresh) {
            running.add(whyNoStatus(m_state, record.id));
            continue;
        }
        const auto& services = record.last->self.services;
        const auto found = std::ranges::find(services, stopped->service, &ServiceState::id);
        if (found != services.end() && found->running) {
            running.add(
                {record.id.value,
                 Text::tr("%1 is still running on %2").arg(stopped->service, record.id.value)});
        }
    }
    m_flow.waitFor(running);
    if (running.code.isEmpty()) {
        m_flow.closeObligation();
    }
}

} // namespace quorate::run::detail
