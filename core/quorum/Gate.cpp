// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/quorum/Evidence.h"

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
    void add(Verdict verdict, const QString& text)
    {
        if (verdict == Verdict::No && m_verdict != Verdict::No) {
            m_texts.clear(); // a definite No replaces the uncertain findings
        }
        if (m_verdict != Verdict::No || verdict == Verdict::No) {
            m_verdict = verdict;
            m_texts.append(text);
        }
    }
    [[nodiscard]] GateReason finish(const QString& textOnYes) const
    {
        return {m_rule, m_verdict,
                m_texts.isEmpty() ? textOnYes : m_texts.join(QStringLiteral("; "))};
    }

private:
    GateRule m_rule;
    Verdict m_verdict = Verdict::Yes;
    QStringList m_texts;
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

/// Visits every voter except the one that is leaving.
template <typename Each>
void forOthers(const Case& c, Each each)
{
    for (std::size_t index = 0; index < c.judgements.size(); ++index) {
        if (c.evidence.voters[index].id != c.request.leaving) {
            each(c.evidence.voters[index], c.judgements[index]);
        }
    }
}

GateReason freshness(const Case& c)
{
    Finding finding(GateRule::Freshness);
    const auto missing = [&](const NodeId& node) {
        const NodeRecord* record = c.evidence.snapshot->node(node);
        const QString last = record && record->last
                                 ? Text::tr("its last answer is of ")
                                       + detail::clockText(record->last->observedAt)
                                 : Text::tr("it has not answered yet");
        finding.add(
            Verdict::Unknown,
            Text::tr("%1 gives no fresh answer (%2)").arg(c.evidence.nameOf(node), last));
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
    return finding.finish(Text::tr("all answers are at most %1 old")
                              .arg(toDurationText(c.evidence.policy.freshnessMax)));
}

GateReason nodeKnown(const Case& c)
{
    Finding finding(GateRule::NodeKnown);
    if (c.evidence.membersKnown ? !c.evidence.members.contains(c.request.leaving)
                                : !c.evidence.snapshot->node(c.request.leaving)) {
        finding.add(Verdict::No, c.name + Text::tr(" is not a member of this cluster"));
    } else if (!c.evidence.membersKnown) {
        finding.add(Verdict::Unknown, c.evidence.fresh.empty()
                                          ? Text::tr("no node gives a fresh answer")
                                          : Text::tr("no node says who the members are"));
    }
    if (!c.assessment.rules.empty()) {
        return finding.finish(Text::tr("%1 is a node of this cluster").arg(c.name));
    }
    return finding.finish(c.name
                          + (c.leaving ? Text::tr(" is a voter")
                                       : Text::tr(" is a member that does not vote")));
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
            finding.add(Verdict::No, c.evidence.nameOf(voter.id) + Text::tr(" is cordoned"));
        }
        for (const QString& service : detail::missingServices(c.evidence, voter)) {
            finding.add(
                Verdict::No,
                Text::tr("%1 does not run on %2").arg(service, c.evidence.nameOf(voter.id)));
        }
    });
    for (const auto& [node, role] : c.evidence.members.butWorkers()) {
        if (role != detail::Role::Voter && node != c.request.leaving
            && isOtherMemberOut(c.evidence, node)) {
            finding.add(Verdict::No, c.evidence.nameOf(node) + Text::tr(" is out"));
        }
    }
    return finding.finish(Text::tr("nobody else is out"));
}

GateReason keepsMajority(const Case& c)
{
    Finding finding(GateRule::KeepsMajority);
    const Assessment& a = c.assessment;
    const int needed = c.needed();
    if (c.cost == 0) {
        return finding.finish((c.leaving
                                   ? Text::tr("%1 isn't a ready voter now, so none is lost")
                                   : Text::tr("%1 doesn't vote, so no voter is lost"))
                                  .arg(c.name));
    }
    if (c.isOnlyNode() && c.request.outageAccepted) {
        return finding.finish(
            Text::tr("%1 is the only node; that the service stops was accepted").arg(c.name));
    }
    const int after = a.ready - c.cost;
    const auto right = [&] {
        const int reserve = needed - a.majority;
        return (needed == 1 ? Text::tr("%1 is needed") : Text::tr("%1 are needed"))
                   .arg(needed)
               + (reserve > 0 ? Text::tr(", %1 of them in reserve").arg(reserve) : QString());
    };
    const auto left = [after] {
        return after == 0 ? Text::tr("no voter would remain")
                          : (after == 1 ? Text::tr("only %1 voter would remain")
                                        : Text::tr("only %1 voters would remain"))
                                .arg(after);
    };
    if (after < needed && after + a.unknown >= needed) {
        finding.add(Verdict::Unknown, Text::tr("%1 for certain, %2").arg(left(), right()));
    } else if (after < needed) {
        finding.add(Verdict::No, QStringLiteral("%1, %2").arg(left(), right()));
    } else if (c.failsWorstCase()) {
        finding.add(Verdict::No,
                    Text::tr("nothing proves that nobody else votes, and then the %1 ready "
                                   "voters may be just enough")
                        .arg(a.ready));
    }
    return finding.finish((after == 1 ? Text::tr("%1 voter remains, %2")
                                      : Text::tr("%1 voters remain, %2"))
                              .arg(after)
                              .arg(right()));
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
            finding.add(Verdict::No, Text::tr("%1 leads; %2 %3")
                                         .arg(c.name, detail::joined(c.evidence.namesOf(others)),
                                              others.size() == 1 ? Text::tr("goes first")
                                                                 : Text::tr("go first")));
        } else if (!c.assessment.leader && c.evidence.leaderExpected) {
            finding.add(Verdict::Unknown,
                        Text::tr("no node names the leader, which has to go last"));
        }
    }
    const QString text = !leads ? Text::tr("%1 does not lead")
                         : c.isOnlyNode()
                             ? Text::tr("%1 is the only node")
                             : Text::tr("%1 leads; another node is elected when it leaves");
    return finding.finish(text.arg(c.name));
}

GateReason noConflict(const Case& c)
{
    Finding finding(GateRule::NoConflict);
    for (const Disagreement& conflict : detail::findConflicts(c.evidence)) {
        if (conflict.severity != Severity::Info) {
            finding.add(Verdict::Unknown, conflict.text);
        }
    }
    return finding.finish(Text::tr("the nodes agree"));
}

QString gateSentence(const Case& c, Verdict verdict)
{
    const Assessment& a = c.assessment;
    QString text = a.proofMissing.isEmpty()
                       ? Text::tr("%1 of %2 ready, needs %3. ")
                             .arg(a.ready)
                             .arg(a.voters)
                             .arg(a.majority)
                       : Text::tr("%1 of %2 known voters ready. ").arg(a.ready).arg(a.voters);
    if (verdict != Verdict::Yes && (c.cost == 0 || verdict == Verdict::Unknown)) {
        return text.trimmed();
    }
    if (c.cost == 0) {
        return text
               + Text::tr("%1 is not one of the ready voters: the count stays.").arg(c.name);
    }
    QString span;
    if (c.request.permanent) {
        span = Text::tr(" (until somebody starts it again)");
    } else if (c.request.expected > Millis(0)) {
        span = Text::tr(" (about %1)").arg(toDurationText(c.request.expected));
    }
    const QString verb = c.request.verb.isEmpty() ? Text::tr("is out") : c.request.verb;
    const int margin = a.ready - c.cost - a.majority;
    if (!a.proofMissing.isEmpty() && c.request.drainOnly && a.voters > 1) {
        return text + Text::tr("While %1 %2%3 it goes on voting.").arg(c.name, verb, span);
    }
    if ((margin < 0 || c.failsWorstCase()) && a.voters > 1) {
        // Voters that we cannot judge may be ready after all.
        return text
               + Text::tr("If %1 %2 now%3, the cluster %4 its majority and %5.")
                     .arg(c.name, verb, span,
                          margin + a.unknown < 0 ? QStringLiteral("loses")
                                                 : Text::tr("may lose"),
                          margin + a.unknown < 0 ? QStringLiteral("stops")
                                                 : QStringLiteral("stop"));
    }
    text += Text::tr("While %1 %2%3 ").arg(c.name, verb, span);
    if (a.voters == 1) {
        return text + Text::tr("there is no service.");
    }
    if (margin == 0) {
        return text + Text::tr("one more failure stops the cluster.");
    }
    return text
           + Text::tr("%1 more %2 may fail without stopping the cluster.")
                 .arg(detail::countWord(margin),
                      margin == 1 ? QStringLiteral("node") : QStringLiteral("nodes"));
}

QString cureFor(GateRule rule, const Case& c)
{
    switch (rule) {
    case GateRule::Freshness: return Text::tr("Wait until every node answers again.");
    case GateRule::NodeKnown:
        return c.evidence.fresh.empty()
                   ? Text::tr("Wait until the nodes answer again.")
                   : Text::tr("Check the node's name and the members of the cluster.");
    case GateRule::NobodyElseLeaving:
        return Text::tr("Wait until every other node is ready, or bring it back first.");
    case GateRule::KeepsMajority:
        if (c.isOnlyNode()) {
            return Text::tr("It is the only node: the service would stop. Use a plan, or do "
                                  "it on the node itself.");
        }
        if (c.failsWorstCase()) {
            return Text::tr("Connect with %1 to prove who votes.")
                .arg(c.assessment.proofMissing);
        }
        return c.assessment.rules.empty()
                   ? Text::tr("Bring another voter back first.")
                   : Text::tr("Restore that role on another node first.");
    case GateRule::LeaderLast:
        if (!c.assessment.leader) {
            return Text::tr("Wait until the nodes have elected a leader.");
        }
        return Text::tr("Do the other nodes of the plan first.");
    case GateRule::NoConflict:
        return Text::tr("Wait until the nodes agree, or settle it on the nodes.");
    }
    return {};
}

const GateReason* reasonOf(const GateVerdict& gate, GateRule rule, Verdict verdict)
{
    const auto found = std::ranges::find(gate.reasons, rule, &GateReason::rule);
    return found != gate.reasons.end() && found->verdict == verdict ? &*found : nullptr;
}

/// "drain node-3": the requested act in plain words.
QString wantedText(const Case& c)
{
    static const std::pair<QString, QString> verbs[] = {
        {QStringLiteral("restarts"), Text::tr("restart %1")},
        {Text::tr("is drained"), Text::tr("drain %1")},
        {Text::tr("is shut down"), Text::tr("shut %1 down")},
        {Text::tr("is updated"), Text::tr("update %1")}};
    for (const auto& [verb, wanted] : verbs) {
        if (c.request.verb == verb) {
            return wanted.arg(c.name);
        }
    }
    return Text::tr("take %1 out").arg(c.name);
}

QString refuse(const Case& c, const GateVerdict& gate)
{
    QStringList texts;
    const GateReason* first = nullptr;
    for (const GateReason& reason : gate.reasons) {
        if (reason.verdict == Verdict::No) {
            first = first ? first : &reason;
            texts.append(reason.text);
        }
    }
    return Text::tr("Can't %1: %2. %3")
        .arg(wantedText(c), texts.join(QStringLiteral("; ")), cureFor(first->rule, c));
}

/// Several rules often return Unknown for the same cause, so only one reason is reported.
QString couldNotTell(const Case& c, const GateVerdict& gate)
{
    for (const GateRule rule :
         {GateRule::NodeKnown, GateRule::NobodyElseLeaving, GateRule::Freshness,
          GateRule::LeaderLast, GateRule::NoConflict, GateRule::KeepsMajority}) {
        if (const GateReason* reason = reasonOf(gate, rule, Verdict::Unknown)) {
            return Text::tr("Can't tell whether it is safe to %1: %2. %3")
                .arg(wantedText(c), reason->text, cureFor(rule, c));
        }
    }
    return {};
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
    if (leaving != evidence.voters.end()) {
        c.leaving = &judgements[static_cast<std::size_t>(leaving - evidence.voters.begin())];
    }
    c.name = evidence.nameOf(request.leaving);
    c.cost = c.leaving && c.leaving->state == VoterState::Ready ? 1 : 0;
    if (!numbers.rules.empty()) {
        c.rules = detail::rulesWithout(evidence, numbers, request, c.cost > 0);
    }
    const GateReason available =
        c.rules ? GateReason{GateRule::KeepsMajority, c.rules->verdict, c.rules->text}
                : keepsMajority(c);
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
