// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/quorum/Back.h"

#include "core/quorum/Evidence.h"
#include "core/quorum/Problems.h"
#include "core/quorum/Rules.h"

#include <algorithm>

namespace quorate::quorum {
namespace {

using detail::Evidence;

/// Our own choice; never shorter than the stabilisation time itself.
constexpr Millis kGapMax = Seconds(30);

bool isInTransition(NodeState state)
{
    return state == NodeState::Updating || state == NodeState::Restarting
           || state == NodeState::Starting || state == NodeState::Joining
           || state == NodeState::Draining;
}

void readVersion(const Observation& answer, const BackCriteria& criteria, const QString& name,
                 BackReading& reading)
{
    const bool restarted =
        criteria.bootIdBefore.isEmpty()
        || (!answer.self.bootId.isEmpty() && answer.self.bootId != criteria.bootIdBefore);
    if (!restarted) {
        reading.missing.append((answer.self.bootId.isEmpty()
                                    ? Text::tr("%1 does not report a boot ID")
                                    : Text::tr("%1 has not restarted yet"))
                                   .arg(name));
    }
    // A service that is down has no running version.
    const bool isDown = answer.self.version.isNull() && answer.self.state == NodeState::NotReady;
    if (!criteria.version || answer.self.version == *criteria.version || isDown) {
        return;
    }
    reading.missing.append(
        Text::tr("%1 is running %2 instead of %3")
            .arg(name, answer.self.version.toString(), criteria.version->toString()));
    const bool settled =
        answer.self.state == NodeState::Ready || answer.self.state == NodeState::Drained;
    reading.wrongVersion = restarted && settled;
}

void readTroubles(const Observation& answer, const Policy& policy, const QString& name,
                  BackReading& reading)
{
    if (answer.self.verification == QLatin1String("failed")) {
        reading.failed = true;
        reading.missing.append(Text::tr("verification failed on %1").arg(name));
    } else if (answer.self.verification == QLatin1String("running")) {
        reading.missing.append(Text::tr("verification is still running on %1").arg(name));
    }
    for (const Condition& condition : answer.self.conditions) {
        if (condition.severity == Severity::Error && !toleratesErrors(policy)) {
            // While the node starts or updates, an error may still clear by itself.
            reading.failed = reading.failed || !isInTransition(answer.self.state);
            reading.missing.append(Text::tr("%1 reports: %2").arg(name, condition.text));
        }
    }
}

void readServices(const Evidence& evidence, const detail::Known& node, const QString& name,
                  BackReading& reading)
{
    for (const QString& service : detail::missingServices(evidence, node)) {
        reading.missing.append(Text::tr("%1 is not running on %2").arg(service, name));
    }
}

void readPeers(const Evidence& evidence, const Observation& answer, const QString& name,
               BackReading& reading)
{
    if (kindOf(evidence.kinds, answer.node).isVoter
        && (!evidence.isVoter(answer.node) || answer.self.learner || !answer.self.voter)) {
        reading.missing.append((answer.self.learner ? Text::tr("%1 is still a learner, not a voter")
                                                    : Text::tr("%1 is not a voter yet"))
                                   .arg(name));
    }
    if (evidence.members.size() < 2 || !evidence.traits().judgesPeers) {
        return;
    }
    const detail::PeerWords words = detail::wordsAbout(evidence, answer.node);
    if (words.peers == 0) {
        reading.missing.append(Text::tr("no peer of %1 is responding").arg(name));
    } else if (2 * words.ready <= words.peers || words.down > 0) {
        reading.missing.append(Text::tr("the peers of %1 do not all see it as ready yet (%2 of %3)")
                                   .arg(name, words.ready, words.peers));
    }
}

void readLag(const Evidence& evidence, const Observation& answer, const BackCriteria& criteria,
             const QString& name, BackReading& reading)
{
    std::optional<qint64>
        reference; // the leader's position; without one, the furthest of the others
    bool isLeaders = false;
    for (const Observation* other : evidence.fresh) {
        if (other->node == answer.node || !other->self.appliedIndex || isLeaders) {
            continue;
        }
        isLeaders = evidence.leader == other->node;
        reference =
            isLeaders ? other->self.appliedIndex : std::max(reference, other->self.appliedIndex);
    }
    if (!reference) {
        return; // no other node reports a log position
    }
    if (!answer.self.appliedIndex) {
        reading.missing.append(Text::tr("%1 does not report its replication progress").arg(name));
        return;
    }
    const qint64 behind = *reference - *answer.self.appliedIndex;
    if (behind > criteria.appliedLagMax) {
        reading.missing.append((isLeaders
                                    ? Text::tr("%1 is %n entries behind the leader",
                                               "%1 is %n entry behind the leader", behind)
                                    : Text::tr("%1 is %n entries behind the other nodes",
                                               "%1 is %n entry behind the other nodes", behind))
                                   .arg(name));
    }
}

void readService(const Reading& look, const BackCriteria& criteria, BackReading& reading)
{
    const Policy& policy = look.evidence.policy;
    const Assessment faults = findFaults(look);
    if (std::ranges::none_of(faults.service.problems, [&](const Problem& problem) {
            return isQuorumRule(problem.id) && policy.repairs.contains(problem.id);
        })) {
        reading.missing += detail::brokenRules(look.evidence, look.numbers);
    }
    if (!reading.missing.isEmpty()) {
        return; // the service's problems would only repeat these
    }
    for (const Problem& problem : openProblems(faults, policy)) {
        const bool isOfDrain = problem.id == kNoSuccessor
                               || (problem.id == kNotServing && problem.node == criteria.node);
        const bool isOfBatch = std::ranges::count(criteria.beside, problem.node) > 0;
        if ((criteria.mustServe || !isOfDrain) && !isOfBatch
            && !reading.missing.contains(problem.text)) {
            reading.missing.append(problem.text);
        }
    }
}

} // namespace

BackReading readBack(const Reading& look, const BackCriteria& criteria)
{
    const Evidence& evidence = look.evidence;
    const QString name = evidence.nameOf(criteria.node);
    const detail::Known known = evidence.known(criteria.node);
    const Observation* answer = known.answer;
    BackReading reading;
    if (!answer && !known.record && !evidence.members.contains(criteria.node)) {
        reading.missing.append(Text::tr("%1 is not a node of this cluster").arg(name));
        return reading;
    }
    const detail::Judgement judgement = detail::judge(evidence, known);
    if (!answer || judgement.state != VoterState::Ready) {
        reading.missing.append(detail::tell(evidence, known, judgement).verdict.text);
    }
    if (!answer) {
        return reading;
    }
    readVersion(*answer, criteria, name, reading);
    readTroubles(*answer, evidence.policy, name, reading);
    readServices(evidence, known, name, reading);
    readPeers(evidence, *answer, name, reading);
    readLag(evidence, *answer, criteria, name, reading);
    if (evidence.traits().reportsService) {
        readService(look, criteria, reading);
    }
    reading.green = reading.missing.isEmpty();
    return reading;
}

Millis gapMax(const BackCriteria& criteria)
{
    return std::max({kGapMax, criteria.stabilisation, 3 * criteria.greenInterval});
}

BackProgress advance(BackProgress progress, const BackReading& reading, TimePoint observedAt,
                     const BackCriteria& criteria)
{
    if (!reading.green) {
        return {};
    }
    if (progress.lastGreen && observedAt <= *progress.lastGreen) {
        return progress; // the same reading again
    }
    if (!progress.greenSince || observedAt - *progress.lastGreen > gapMax(criteria)) {
        return {.greenSince = observedAt, .lastGreen = observedAt, .greenCount = 1};
    }
    if (observedAt - *progress.lastGreen >= criteria.greenInterval) {
        ++progress.greenCount;
        progress.lastGreen = observedAt;
    } else if (progress.greenCount >= criteria.greenReadings) {
        progress.lastGreen = observedAt;
    }
    return progress;
}

bool isBack(const BackProgress& progress, const BackCriteria& criteria)
{
    return progress.greenSince && progress.greenCount >= criteria.greenReadings
           && *progress.lastGreen - *progress.greenSince >= criteria.stabilisation;
}

} // namespace quorate::quorum
