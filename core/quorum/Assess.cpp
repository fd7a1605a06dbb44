// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/quorum/Evidence.h"

#include "core/quorum/LostSight.h"
#include "core/quorum/Problems.h"
#include "core/quorum/Rules.h"

#include <algorithm>
#include <set>

namespace quorate::quorum {
namespace detail {
namespace {

Judgement judgeOwnWord(const Evidence& evidence, const Observation& answer)
{
    if (answer.self.secondHand) {
        return {VoterState::Unknown, VoterReason::CannotReach};
    }
    if (answer.cluster.majority == std::optional(false)) {
        return {VoterState::Down, VoterReason::NoMajority};
    }
    if (answer.self.state != NodeState::Ready) {
        return {answer.self.state == NodeState::Unrecognised ? VoterState::Unknown
                                                             : VoterState::Down,
                VoterReason::SaysNotReady};
    }
    // A node that just proved contact with a majority is voting, whatever its peers last saw.
    const bool isAlone =
        !answer.cluster.majority && evidence.traits().judgesPeers
        && (wordsOfDown(evidence, answer.node).mostSayDown() || lacksMajority(evidence, answer));
    return isAlone ? Judgement{VoterState::Unknown, VoterReason::IsolatedFromPeers}
                   : Judgement{VoterState::Ready, VoterReason::SaysReady};
}

/// Why we have no fresh answer. Used when the peers' reports are inconclusive.
VoterReason reasonOfSilence(const NodeRecord* record)
{
    if (!record || !record->last) {
        return VoterReason::NeverSeen;
    }
    return record->error ? VoterReason::CannotReach : VoterReason::Stale;
}

bool isGivenUp(const PeerWords& words)
{
    // If even one peer still sees the node, its state is unknown.
    return words.mostSayDown() && words.ready == 0;
}

/// The first problem that the node itself reports.
std::optional<Condition> troubleOf(const NodeSelf& self)
{
    const auto found = std::ranges::find_if(self.conditions, [](const Condition& condition) {
        return condition.severity != Severity::Info && !condition.text.isEmpty();
    });
    return found == self.conditions.end() ? std::nullopt : std::optional(*found);
}

/// The details appear only in the node's own verdict, not when it is listed with others.
struct Said {
    Predicate predicate{};
    Text detail{};
    Text peers{}; ///< a clause on what its peers see
    std::optional<Condition> cited{};
};

Said tellOwnWord(const Evidence& evidence, const Observation& answer, VoterReason reason)
{
    const NodeSelf& self = answer.self;
    if (reason == VoterReason::CannotReach) {
        return {{QT_TRANSLATE_NOOP("Text", "%1 can only be queried through its cluster"),
                 QT_TRANSLATE_NOOP("Text", "%1 can only be queried through their cluster")}};
    }
    if (reason == VoterReason::NoMajority) {
        return {{QT_TRANSLATE_NOOP("Text", "%1 responds but has no contact with a majority"),
                 QT_TRANSLATE_NOOP("Text", "%1 respond but have no contact with a majority")}};
    }
    if (reason != VoterReason::IsolatedFromPeers) {
        const auto trouble = self.state == NodeState::NotReady ? troubleOf(self) : std::nullopt;
        return {predicateOf(self.state, self.state == NodeState::Unrecognised
                                            ? self.stateText.english()
                                            : QString()),
                trouble ? trouble->text : Text(),
                {},
                trouble};
    }
    if (wordsAbout(evidence, answer.node).mostSayDown()) {
        return {
            {QT_TRANSLATE_NOOP("Text", "%1 reports ready, but its peers report it as down"),
             QT_TRANSLATE_NOOP("Text", "%1 report ready, but their peers report them as down")}};
    }
    return {{QT_TRANSLATE_NOOP("Text", "%1 reports ready but has no contact with a majority"),
             QT_TRANSLATE_NOOP("Text", "%1 report ready but have no contact with a majority")}};
}

Said tellPeersWord(const Evidence& evidence, const PeerWords& words, VoterReason reason)
{
    if (reason == VoterReason::PeersSayBusy) {
        return {words.work == NodeState::Unrecognised
                    ? Predicate{QT_TRANSLATE_NOOP("Text", "%1 is busy"),
                                QT_TRANSLATE_NOOP("Text", "%1 are busy")}
                    : predicateOf(words.work, {}),
                Text::tr("reported by its peers")};
    }
    return {{QT_TRANSLATE_NOOP("Text", "%1 is down"), QT_TRANSLATE_NOOP("Text", "%1 are down")},
            (words.peers == 1 ? Text::tr("reported only by %1") : Text::tr("reported by %1"))
                .arg(Text::list(evidence.namesOf(words.sayDown)))};
}

Text peersWait(const PeerWords& words)
{
    return words.graceEndsAt
               ? Text::tr("its peers will consider it down if it has not responded by %1")
                     .arg(clockText(*words.graceEndsAt))
               : Text::tr("its peers are still waiting for it");
}

Said tellSilence(const NodeRecord* record, const PeerWords& words)
{
    const Text waiting = words.ready > 0 && words.graceEndsAt ? peersWait(words) : Text();
    if (!record || !record->isInClusterFile()) {
        return {{QT_TRANSLATE_NOOP("Text", "%1 is not in the cluster file"),
                 QT_TRANSLATE_NOOP("Text", "%1 are not in the cluster file")},
                Text::tr("Quorate cannot query it")};
    }
    if (record->isUnknown()) {
        return {silenceOf(record->error).predicate, record->error->message};
    }
    if (!record->last) {
        return record->error ? Said{silenceOf(record->error).predicate,
                                    Text::tr("no status received yet"), waiting}
                             : Said{{QT_TRANSLATE_NOOP("Text", "%1 has not responded yet"),
                                     QT_TRANSLATE_NOOP("Text", "%1 have not responded yet")}};
    }
    if (!record->error) {
        return {{QT_TRANSLATE_NOOP("Text", "%1 has not responded since %2"),
                 QT_TRANSLATE_NOOP("Text", "%1 have not responded since %2"),
                 clockText(record->last->observedAt)}};
    }
    Said said{silenceOf(record->error).predicate};
    if (record->failingSince) {
        said.detail = Text::tr("since %1").arg(clockText(*record->failingSince));
    }
    if (words.ready > 0 && words.down > 0) {
        said.peers = Text::tr("its peers disagree about its state");
    } else if (words.down > 0) {
        said.peers = Text::tr("its peers cannot reach it either");
    } else if (words.ready > 0) {
        said.peers = waiting.isEmpty() ? Text::tr("its peers can still reach it") : waiting;
    }
    return said;
}

} // namespace

Judgement judge(const Evidence& evidence, const Known& voter)
{
    if (voter.answer) {
        return judgeOwnWord(evidence, *voter.answer);
    }
    const PeerWords words = wordsAbout(evidence, voter.id);
    if (evidence.othersMayServe && (isGivenUp(words) || !evidence.lackMajority.empty())) {
        return {VoterState::Unknown, reasonOfSilence(voter.record), true};
    }
    if (2 * (words.down + words.busy) > words.peers && words.ready == 0) {
        return {VoterState::Down,
                isGivenUp(words) ? VoterReason::PeersSayDown : VoterReason::PeersSayBusy};
    }
    return {VoterState::Unknown,
            words.grace > 0 ? VoterReason::InGrace : reasonOfSilence(voter.record)};
}

Judged tell(const Evidence& evidence, const Known& voter, const Judgement& judgement)
{
    Judged out;
    VoterVerdict& verdict = out.verdict;
    verdict.node = voter.id;
    verdict.name = evidence.nameOf(voter.id);
    verdict.state = judgement.state;
    verdict.reason = judgement.reason;
    verdict.isCounted = evidence.isCounted(voter.id);
    Said said;
    if (voter.answer) {
        said = tellOwnWord(evidence, *voter.answer, judgement.reason);
    } else {
        const PeerWords words = wordsAbout(evidence, voter.id);
        if (judgement.state == VoterState::Down) {
            said = tellPeersWord(evidence, words, judgement.reason);
        } else {
            verdict.graceEndsAt = words.graceEndsAt;
            said = judgement.reason == VoterReason::InGrace
                       ? Said{silenceOf({}).predicate, {}, peersWait(words)}
                       : tellSilence(voter.record, words);
        }
    }
    const Text state = said.predicate.about({verdict.name});
    const Text detailed =
        said.detail.isEmpty() ? state : Text::layout("%1 (%2)").arg(state, said.detail);
    verdict.text = Text::join({detailed, said.peers}, "; ");
    verdict.cited = said.cited;
    out.predicate = said.predicate;
    out.mayServeElsewhere = judgement.mayServeElsewhere;
    return out;
}

} // namespace detail

namespace {

ClusterState stateOf(const detail::Evidence& evidence, const Assessment& a)
{
    if (a.voters == 0) {
        return ClusterState::Unknown;
    }
    if (a.ready >= a.majority) {
        return a.margin == 0 && a.voters > 1 ? ClusterState::AtRisk : ClusterState::Quorate;
    }
    // A successful quorum read overrides the count: nodes that are not ready may still have voted.
    if (!evidence.haveMajority.empty()) {
        return ClusterState::AtRisk;
    }
    // Even if no reachable node has contact with a majority, the unreachable nodes may form one.
    return a.ready + a.unknown < a.majority ? ClusterState::Lost : ClusterState::Unknown;
}

void addReasons(const detail::Evidence& evidence, Assessment& a)
{
    if (a.voters == 0) {
        a.reasons.append(Text::tr("No nodes are known"));
    }
    for (const VoterVerdict& verdict : a.verdicts) {
        if (verdict.state != VoterState::Ready) {
            a.reasons.append(verdict.text);
        }
    }
    if (!a.rules.empty()) {
        for (const RuleCount& count : a.rules) {
            if (count.margin <= 0 && a.state != ClusterState::Quorate) {
                a.reasons.append(detail::ruleText(evidence, count));
            }
        }
    } else if (a.voters > 1 && !a.proofMissing.isEmpty()) {
        a.reasons.append(Text::tr("The list of voters is not verified"));
    } else if (a.state == ClusterState::AtRisk && a.ready == a.voters) {
        a.reasons.append(
            Text::tr("Quorum needs all %1 voters, so the cluster tolerates no failures")
                .arg(a.voters));
    }
    if (evidence.leaderExpected && !a.leader && a.voters > 1) {
        a.reasons.append(Text::tr("No node currently reports a leader"));
    }
    for (const Disagreement& disagreement : a.disagreements) {
        if (disagreement.severity == Severity::Error) {
            a.reasons.append(disagreement.text);
        }
    }
    if (a.service.problems.empty()) {
        return;
    }
    // Comparing two texts renders both, and each of hundreds of nodes may have a reason.
    const QStringList said = english(a.reasons);
    std::set<QString> known(said.begin(), said.end());
    for (const Problem& problem : a.service.problems) {
        // Two owners are among the disagreements.
        if (problem.id != kTwoOwners && known.insert(problem.text.english()).second) {
            a.reasons.append(problem.text);
        }
    }
}

} // namespace

int majorityOf(int voters) { return std::max(voters, 0) / 2 + 1; }

const VoterVerdict* Assessment::verdictOf(const NodeId& node) const
{
    const auto found = std::ranges::find(verdicts, node, &VoterVerdict::node);
    return found == verdicts.end() ? nullptr : &*found;
}

std::vector<detail::Judgement> detail::countInto(const Evidence& evidence, Assessment& a)
{
    std::vector<Judgement> judgements;
    judgements.reserve(evidence.voters.size());
    for (const Known& voter : evidence.voters) {
        const VoterState state = judgements.emplace_back(judge(evidence, voter)).state;
        if (!evidence.isCounted(voter.id)) {
            continue;
        }
        ++a.voters;
        a.ready += state == VoterState::Ready ? 1 : 0;
        a.down += state == VoterState::Down ? 1 : 0;
        a.unknown += state == VoterState::Unknown ? 1 : 0;
    }
    a.kinds = evidence.kinds;
    a.majority = majorityOf(a.voters);
    a.margin = a.ready - a.majority;
    a.proofMissing = evidence.proofMissing;
    if (a.voters > 1 && !a.proofMissing.isEmpty()) {
        a.margin = std::min(a.margin, 0); // with unreported voters, all of these may be needed
    }
    a.state = stateOf(evidence, a);
    a.leader = evidence.leader;
    countRules(evidence, judgements, a);
    return judgements;
}

Assessment assess(const ClusterSnapshot& snapshot, TimePoint now, const Policy& policy,
                  const std::vector<NodeId>& leavingPlanned)
{
    const detail::Evidence evidence = detail::gather(snapshot, now, policy);
    Assessment a;
    const std::vector<detail::Judgement> judgements = detail::countInto(evidence, a);
    std::vector<detail::Judged> judged;
    for (std::size_t index = 0; index < judgements.size(); ++index) {
        judged.push_back(detail::tell(evidence, evidence.voters[index], judgements[index]));
        a.verdicts.push_back(judged.back().verdict);
    }
    for (const Observation* answer : evidence.fresh) {
        a.oldestInput =
            a.oldestInput ? std::min(*a.oldestInput, answer->observedAt) : answer->observedAt;
    }
    a.disagreements = detail::findDisagreements(evidence, !leavingPlanned.empty());
    // The rules stay broken, so that no node may leave. Two owners or none are still an outage.
    if (a.state == ClusterState::Lost && detail::servesWithoutStore(evidence, a)) {
        a.state = ClusterState::AtRisk;
    }
    a.service = detail::judgeService(evidence, a);
    a.sentence = detail::makeSentence(evidence, a, judged, leavingPlanned);
    addReasons(evidence, a);
    if (a.state == ClusterState::Quorate && !a.service.headline.isEmpty()
        && evidence.traits().reportsService) {
        a.state = ClusterState::AtRisk;
    }
    if (evidence.traits().reportsService && !respondersInOutage(snapshot, a, now).isEmpty()) {
        a.service.problems.push_back({kLostSight, {}, lostSightHeadline()});
        a.sentence = {lostSightHeadline(), a.sentence.text()};
    }
    return a;
}

std::shared_ptr<const Reading> read(const ClusterSnapshot& snapshot, TimePoint now,
                                    const Policy& policy)
{
    auto reading = std::make_shared<Reading>();
    reading->evidence = detail::gather(snapshot, now, policy);
    reading->judgements = detail::countInto(reading->evidence, reading->numbers);
    return reading;
}

Assessment findFaults(const Reading& reading)
{
    const auto& [evidence, judgements, numbers] = reading;
    Assessment a = numbers;
    a.verdicts.reserve(judgements.size());
    for (std::size_t index = 0; index < judgements.size(); ++index) {
        const detail::Judgement& judgement = judgements[index];
        const detail::Known& voter = evidence.voters[index];
        a.verdicts.push_back(judgement.state == VoterState::Ready
                                 ? VoterVerdict{.node = voter.id,
                                                .state = judgement.state,
                                                .reason = judgement.reason,
                                                .isCounted = evidence.isCounted(voter.id)}
                                 : detail::tell(evidence, voter, judgement).verdict);
    }
    a.disagreements = detail::findConflicts(evidence);
    if (evidence.traits().reportsService || !evidence.policy.repairs.isEmpty()) {
        a.service = detail::judgeService(evidence, a);
    }
    return a;
}

bool fitsHandover(const Reading& reading)
{
    const auto fits = [](const RuleCount& count) {
        return count.rule.kind == AvailabilityRule::Kind::ExactlyOne
                   ? count.holders.size() < 2
                   : count.rule.kind == AvailabilityRule::Kind::AtLeast || count.margin >= 0;
    };
    return ownerRule(reading.evidence.snapshot->identity.rules) != nullptr
           && reading.numbers.unknown == 0 && std::ranges::all_of(reading.numbers.rules, fits);
}

VoterCount countVoters(const Reading& reading)
{
    const Assessment& a = reading.numbers;
    return {a.voters, a.ready, a.majority, a.state};
}

} // namespace quorate::quorum
