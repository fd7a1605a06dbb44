// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/quorum/Evidence.h"

#include "core/quorum/Overrides.h"
#include "core/quorum/Problems.h"
#include "core/quorum/Rules.h"

#include <algorithm>
#include <iterator>

namespace quorate::quorum {
namespace {

using detail::Evidence;
using detail::Judgement;
using detail::Known;

/// One gate request, with everything that the rules need.
struct Case {
    const Evidence& evidence;
    const Assessment& assessment;             ///< counts only
    const std::vector<Judgement>& judgements; ///< parallel to evidence.voters
    const GateRequest& request;
    const Judgement* leaving = nullptr; ///< null: it is not a voter
    QString name{};
    int cost = 0;                                ///< ready voters that the act takes away
    std::optional<detail::RulesWithout> rules{}; ///< set if they replace the majority of voters
    std::vector<Problem> problems{};             ///< of the service, as far as they forbid the act

    /// Whether the node itself says that it does nothing for clients.
    [[nodiscard]] bool isDownAlready() const
    {
        const Observation* own = evidence.freshOf(request.leaving);
        return own != nullptr && own->self.state == NodeState::NotReady
               && !own->self.service.serving.value_or(false);
    }
    [[nodiscard]] bool isInWork(const NodeId& node) const
    {
        return node == request.leaving || std::ranges::count(request.beside, node) > 0;
    }
    [[nodiscard]] bool isOnlyNode() const { return assessment.voters == 1 && leaving; }
    /// Voters that must be ready afterwards.
    [[nodiscard]] int needed() const
    {
        return assessment.majority + std::max(evidence.policy.reserve, 0);
    }
    /// Enough of the known voters would remain, but perhaps not if there are unreported voters.
    [[nodiscard]] bool failsWorstCase() const
    {
        return !assessment.proofMissing.isEmpty() && !request.drainOnly && cost > 0
               && assessment.ready - cost >= needed();
    }
};

/// Collects a rule's findings; No beats Unknown, Unknown beats Yes.
class Finding {
public:
    explicit Finding(GateRule rule)
        : m_rule(rule)
    {}
    void add(Verdict verdict, const Text& text)
    {
        if (verdict == Verdict::No && m_verdict != Verdict::No) {
            m_texts.clear(); // a definite No replaces the uncertain findings
        }
        if (m_verdict != Verdict::No || verdict == Verdict::No) {
            m_verdict = verdict;
            m_texts.removeAll(text);
            m_texts.append(text);
        }
    }
    [[nodiscard]] GateReason finish(const Text& textOnYes) const
    {
        return {m_rule, m_verdict, m_texts.isEmpty() ? textOnYes : Text::join(m_texts, "; ")};
    }

private:
    GateRule m_rule;
    Verdict m_verdict = Verdict::Yes;
    TextList m_texts;
};

bool lacksFreshInput(VoterReason reason)
{
    switch (reason) {
    case VoterReason::InGrace:
    case VoterReason::CannotReach:
    case VoterReason::Stale:
    case VoterReason::NeverSeen: return true;
    case VoterReason::SaysReady:
    case VoterReason::SaysNotReady:
    case VoterReason::PeersSayDown: // its peers' answers are fresh
    case VoterReason::PeersSayBusy:
    case VoterReason::NoMajority:
    case VoterReason::IsolatedFromPeers: return false;
    }
    return true;
}

/// A worker is not queried directly, and acts on it are sent to its cluster. It is enough that some
/// node sees it.
bool isSeenWorker(const Evidence& evidence, const NodeId& node)
{
    return evidence.members.roleOf(node) == detail::Role::Worker && !evidence.fresh.empty();
}

/// Someone took the node out of service on purpose, so it may be switched off at any moment.
bool isCordoned(const Known& node) { return node.answer && node.answer->self.cordoned; }

/// Visits every voter except the one that is leaving and its batch. None matters to the repair of a
/// node that is down, nor can the others be ready while the only voter is down.
template <typename Each>
void forOthers(const Case& c, Each each)
{
    const bool isPlannedOutage = detail::isPlannedOutage(c.evidence, c.assessment, c.request);
    if ((isPlannedOutage || c.evidence.policy.repairs.contains(kNotReady)) && c.isDownAlready()) {
        return;
    }
    for (std::size_t index = 0; index < c.judgements.size(); ++index) {
        if (!c.isInWork(c.evidence.voters[index].id)) {
            each(c.evidence.voters[index], c.judgements[index]);
        }
    }
}

GateReason freshness(const Case& c)
{
    Finding finding(GateRule::Freshness);
    const auto missing = [&](const NodeId& node) {
        const NodeRecord* record = c.evidence.snapshot->node(node);
        const QString name = c.evidence.nameOf(node);
        finding.add(Verdict::Unknown,
                    record && record->last
                        ? Text::tr("%1 has not responded since %2")
                              .arg(name, detail::clockText(record->last->observedAt))
                        : Text::tr("%1 has not responded yet").arg(name));
    };
    // The target node must have answered directly. For the others, peer reports are enough.
    if (!c.evidence.freshOf(c.request.leaving) && !isSeenWorker(c.evidence, c.request.leaving)) {
        missing(c.request.leaving);
    }
    forOthers(c, [&](const Known& voter, const Judgement& judgement) {
        if (lacksFreshInput(judgement.reason)) {
            missing(voter.id);
        }
    });
    return finding.finish(Text::tr("all responses are at most %1 old")
                              .arg(toDurationText(c.evidence.policy.freshnessMax)));
}

GateReason nodeKnown(const Case& c)
{
    Finding finding(GateRule::NodeKnown);
    if (c.evidence.membersKnown ? !c.evidence.members.contains(c.request.leaving)
                                : !c.evidence.snapshot->node(c.request.leaving)) {
        finding.add(Verdict::No, Text::tr("%1 is not a member of this cluster").arg(c.name));
    } else if (!c.evidence.membersKnown) {
        finding.add(Verdict::Unknown, c.evidence.fresh.empty()
                                          ? Text::tr("no node has responded recently")
                                          : Text::tr("no node reports the cluster's members"));
    }
    if (!c.assessment.rules.empty()) {
        return finding.finish(Text::tr("%1 is a node of this cluster").arg(c.name));
    }
    return finding.finish(
        (c.leaving ? Text::tr("%1 is a voter") : Text::tr("%1 is a non-voting member"))
            .arg(c.name));
}

/// True if the node or its peers report it as busy. Learners and workers count too.
bool isOtherMemberOut(const Evidence& evidence, const NodeId& node)
{
    if (const Observation* answer = evidence.freshOf(node)) {
        const NodeState state = answer->self.state;
        return state == NodeState::Draining || state == NodeState::Drained
               || state == NodeState::Updating || state == NodeState::Restarting
               || state == NodeState::Starting;
    }
    const detail::PeerWords words = detail::wordsAbout(evidence, node);
    return words.ready == 0 && 2 * words.busy > words.peers;
}

GateReason nobodyElse(const Case& c)
{
    Finding finding(GateRule::NobodyElseLeaving);
    // Whatever the size of the cluster: no failed voter is accepted. Source: docs/limits.md,
    // failed-node budget.
    forOthers(c, [&](const Known& voter, const Judgement& judgement) {
        if (judgement.state != VoterState::Ready) {
            finding.add(judgement.state == VoterState::Down ? Verdict::No : Verdict::Unknown,
                        detail::tell(c.evidence, voter, judgement).verdict.text);
            return;
        }
        if (isCordoned(voter)) {
            finding.add(Verdict::No, Text::tr("%1 is cordoned").arg(c.evidence.nameOf(voter.id)));
        }
        for (const QString& service : detail::missingServices(c.evidence, voter)) {
            finding.add(
                Verdict::No,
                Text::tr("%1 is not running on %2").arg(service, c.evidence.nameOf(voter.id)));
        }
    });
    for (const auto& [node, role] : c.evidence.members.butWorkers()) {
        if (role != detail::Role::Voter && !c.isInWork(node)
            && isOtherMemberOut(c.evidence, node)) {
            finding.add(Verdict::No, Text::tr("%1 is out of service").arg(c.evidence.nameOf(node)));
        }
    }
    return finding.finish(Text::tr("no other node is out of service"));
}

GateReason keepsMajority(const Case& c)
{
    Finding finding(GateRule::KeepsMajority);
    const Assessment& a = c.assessment;
    const int needed = c.needed();
    if (c.cost == 0) {
        return finding.finish((c.leaving
                                   ? Text::tr("%1 is not a ready voter, so quorum is not affected")
                                   : Text::tr("%1 does not vote, so quorum is not affected"))
                                  .arg(c.name));
    }
    if (c.isOnlyNode() && c.request.outageAccepted) {
        return finding.finish(
            Text::tr("%1 is the only node, and the outage was accepted").arg(c.name));
    }
    const int after = a.ready - c.cost;
    const auto withNeed = [&](const Text& left) {
        const int reserve = needed - a.majority;
        return reserve > 0 ? Text::tr("%1 (quorum needs %2, plus a reserve of %3)")
                                 .arg(left, a.majority, reserve)
                           : Text::tr("%1 (quorum needs %2)").arg(left, a.majority);
    };
    if (after < needed && after + a.unknown >= needed) {
        finding.add(Verdict::Unknown,
                    withNeed(after == 0 ? Text::tr("no voter is certain to remain")
                                        : Text::tr("only %n voters are certain to remain",
                                                   "only %n voter is certain to remain", after)));
    } else if (after < needed) {
        finding.add(Verdict::No,
                    withNeed(after == 0 ? Text::tr("no voter would remain")
                                        : Text::tr("only %n voters would remain",
                                                   "only %n voter would remain", after)));
    } else if (c.failsWorstCase()) {
        finding.add(Verdict::No,
                    Text::tr("there may be other voters, so quorum may need all %1 ready voters")
                        .arg(a.ready));
    }
    return finding.finish(withNeed(Text::tr("%n voters remain", "%n voter remains", after)));
}

GateReason leaderLast(const Case& c)
{
    Finding finding(GateRule::LeaderLast);
    const auto isOther = [&c](const NodeId& node) { return node != c.request.leaving; };
    const bool leads = c.assessment.leader == c.request.leaving;
    if (c.cost > 0 && std::ranges::any_of(c.request.stillToLeave, isOther)) {
        if (leads) {
            std::vector<NodeId> others;
            std::ranges::copy_if(c.request.stillToLeave, std::back_inserter(others), isOther);
            finding.add(Verdict::No, Text::tr("%1 is the leader, so %2 must go first")
                                         .arg(c.name, Text::list(c.evidence.namesOf(others))));
        } else if (!c.assessment.leader && c.evidence.leaderExpected) {
            finding.add(Verdict::Unknown,
                        Text::tr("no node reports a leader, and the leader must go last"));
        }
    }
    const Text text = !leads ? Text::tr("%1 is not the leader")
                      : c.isOnlyNode()
                          ? Text::tr("%1 is the only node")
                          : Text::tr("%1 is the leader, so a new leader will be elected");
    return finding.finish(text.arg(c.name));
}

GateReason noConflict(const Case& c)
{
    Finding finding(GateRule::NoConflict);
    for (const Disagreement& conflict : detail::findConflicts(c.evidence)) {
        if (conflict.severity != Severity::Info
            && !(conflict.kind == DisagreementKind::Leader
                 && c.evidence.policy.repairs.contains(kTwoOwners))) {
            finding.add(Verdict::Unknown, conflict.text);
        }
    }
    for (const Problem& problem : c.problems) {
        // Views of a handover or a restart take a moment to agree.
        finding.add(isQuorumRule(problem.id) ? Verdict::Unknown : Verdict::No, problem.text);
    }
    return finding.finish(Text::tr("the nodes agree"));
}

/// What taking a ready voter out of service means for the cluster.
TextList absenceEffect(const Case& c, Verdict verdict)
{
    const Assessment& a = c.assessment;
    const int margin = a.ready - c.cost - a.majority;
    const bool keepsVote = !a.proofMissing.isEmpty() && c.request.drainOnly && a.voters > 1;
    if (!keepsVote && (margin < 0 || c.failsWorstCase()) && a.voters > 1) {
        // Voters that we cannot judge may be ready after all.
        return {(margin + a.unknown < 0
                     ? Text::tr("Without %1, the cluster will lose quorum and stop")
                     : Text::tr("Without %1, the cluster may lose quorum and stop"))
                    .arg(c.name)};
    }
    if (verdict != Verdict::Yes) {
        return {}; // refused for another reason
    }
    const Text absence =
        c.request.permanent
            ? Text::tr("%1 will be out of service until it is started again").arg(c.name)
        : c.request.expected > Millis(0) ? Text::tr("%1 will be out of service for about %2")
                                               .arg(c.name, toDurationText(c.request.expected))
                                         : Text::tr("%1 will be out of service").arg(c.name);
    return {absence,
            keepsVote       ? Text::tr("It keeps its vote")
            : a.voters == 1 ? Text::tr("During that time, the service is unavailable")
            : margin == 0
                ? Text::tr("During that time, one more failure will stop the cluster")
                : Text::tr("During that time, the cluster tolerates %n more failures",
                           "During that time, the cluster tolerates %n more failure", margin)};
}

Text gateSentence(const Case& c, Verdict verdict)
{
    const Assessment& a = c.assessment;
    const bool isProven = a.proofMissing.isEmpty();
    TextList parts{a.voters == 1 && isProven ? Text::tr("%1 of 1 node ready").arg(a.ready)
                                             : detail::votersReady(a.ready, a.voters, isProven)};
    if (isProven && a.voters > 1) {
        parts.append(detail::quorumNeeds(a.majority));
    }
    if (c.cost > 0 && verdict != Verdict::Unknown) {
        parts += absenceEffect(c, verdict);
    } else if (verdict == Verdict::Yes) {
        parts.append(Text::tr("%1 is not a ready voter, so quorum is not affected").arg(c.name));
    }
    return Text::sentences(parts);
}

Text cureFor(GateRule rule, const Case& c)
{
    switch (rule) {
    case GateRule::Freshness: return Text::tr("Wait until every node responds.");
    case GateRule::NodeKnown:
        return c.evidence.fresh.empty()
                   ? Text::tr("Wait until the nodes respond.")
                   : Text::tr("Check the node name and the cluster's member list.");
    case GateRule::NobodyElseLeaving:
        return Text::tr(
            "Wait until every other node is ready, or return the affected node to service first.");
    case GateRule::KeepsMajority:
        if (c.isOnlyNode()) {
            return Text::tr("This is the only node, so the service would stop. Use a plan, or "
                            "perform the action on the node itself.");
        }
        if (c.failsWorstCase()) {
            return Text::tr("Required to verify the voters: %1.").arg(c.assessment.proofMissing);
        }
        return c.assessment.rules.empty() ? Text::tr("Return another voter to service first.")
                                          : Text::tr("Restore that role on another node first.");
    case GateRule::LeaderLast:
        if (!c.assessment.leader) {
            return Text::tr("Wait until the nodes have elected a leader.");
        }
        return Text::tr("Complete the other nodes in the plan first.");
    case GateRule::NoConflict:
        for (const Problem& problem : c.problems) {
            if (!isQuorumRule(problem.id)) {
                return Text::tr("Fix this first, or override the check \"%1\".").arg(problem.id);
            }
        }
        return Text::tr("Wait until the nodes agree, or resolve the conflict on the nodes.");
    }
    return {};
}

const GateReason* reasonOf(const GateVerdict& gate, GateRule rule, Verdict verdict)
{
    const auto found = std::ranges::find(gate.reasons, rule, &GateReason::rule);
    return found != gate.reasons.end() && found->verdict == verdict ? &*found : nullptr;
}

Text refuse(const Case& c, const GateVerdict& gate)
{
    TextList texts;
    const GateReason* first = nullptr;
    for (const GateReason& reason : gate.reasons) {
        if (reason.verdict == Verdict::No) {
            first = first ? first : &reason;
            texts.append(reason.text);
        }
    }
    return Text::sentences(
        {Text::tr("Cannot take %1 out of service: %2").arg(c.name, Text::join(texts, "; ")),
         cureFor(first->rule, c)});
}

/// Several rules often return Unknown for the same cause, so only one reason is reported.
Text couldNotTell(const Case& c, const GateVerdict& gate)
{
    for (const GateRule rule :
         {GateRule::NodeKnown, GateRule::NobodyElseLeaving, GateRule::Freshness,
          GateRule::LeaderLast, GateRule::NoConflict, GateRule::KeepsMajority}) {
        if (const GateReason* reason = reasonOf(gate, rule, Verdict::Unknown)) {
            return Text::sentences(
                {Text::tr("Cannot verify that it is safe to take %1 out of service: %2")
                     .arg(c.name, reason->text),
                 cureFor(rule, c)});
        }
    }
    return {};
}

/// A node's own problem does not forbid work on it, because that may be the repair.
std::vector<Problem> problemsInTheWay(const Reading& reading, const Case& c)
{
    const Assessment faults = findFaults(reading);
    const Policy& policy = reading.evidence.policy;
    std::vector<Problem> problems = openProblems(faults, policy);
    std::ranges::copy_if(faults.service.problems, std::back_inserter(problems),
                         [&](const Problem& one) {
                             return one.id == kNodeError && !toleratesErrors(policy)
                                    && !excusesProblem(policy.repairs, one);
                         });
    std::erase_if(problems, [&](const Problem& one) {
        return c.isInWork(one.node) || one.id == kNoSuccessor || one.id == kTwoOwners;
    });
    return problems;
}

} // namespace

GateVerdict decideLeave(const ClusterSnapshot& snapshot, TimePoint now, const GateRequest& request,
                        const Policy& policy)
{
    return decideLeave(*read(snapshot, now, policy), request);
}

GateVerdict decideLeave(const Reading& reading, const GateRequest& request)
{
    const auto& [evidence, judgements, numbers] = reading;
    Case c{evidence, numbers, judgements, request};
    const auto leaving = std::ranges::find(evidence.voters, request.leaving, &Known::id);
    if (leaving != evidence.voters.end() && evidence.isCounted(request.leaving)) {
        c.leaving = &judgements[static_cast<std::size_t>(leaving - evidence.voters.begin())];
    }
    c.name = evidence.nameOf(request.leaving);
    c.cost = c.leaving && c.leaving->state == VoterState::Ready ? 1 : 0;
    if (!numbers.rules.empty()) {
        c.rules = detail::rulesWithout(evidence, numbers, request, c.cost > 0);
    }
    GateReason available =
        c.rules ? GateReason{GateRule::KeepsMajority, c.rules->verdict, c.rules->text}
                : keepsMajority(c);
    if (const Observation* own = evidence.freshOf(request.leaving);
        own != nullptr && evidence.traits().reportsService && !c.isDownAlready()) {
        c.problems = problemsInTheWay(reading, c);
        if (const Text why = detail::whyNoSuccessor(evidence, *own); !why.isEmpty()) {
            available = {GateRule::KeepsMajority, Verdict::No, why};
        }
    }
    GateVerdict gate;
    gate.reasons = {freshness(c), nodeKnown(c),  nobodyElse(c),
                    available,    leaderLast(c), noConflict(c)};
    const auto any = [&](Verdict verdict) {
        return std::ranges::find(gate.reasons, verdict, &GateReason::verdict) != gate.reasons.end();
    };
    gate.verdict = any(Verdict::No)        ? Verdict::No
                   : any(Verdict::Unknown) ? Verdict::Unknown
                                           : Verdict::Yes;
    gate.sentence = c.rules ? c.rules->sentence : gateSentence(c, gate.verdict);
    if (gate.verdict != Verdict::Yes) {
        gate.refusal = gate.verdict == Verdict::No ? refuse(c, gate) : couldNotTell(c, gate);
    }
    return gate;
}

} // namespace quorate::quorum
