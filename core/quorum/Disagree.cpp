// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/domain/ClusterSize.h"
#include "core/quorum/Evidence.h"

#include "core/quorum/Rules.h"

#include <algorithm>

namespace quorate::quorum::detail {
namespace {

using List = std::vector<Disagreement>;

void unlisted(const Evidence& evidence, const NodeId& member, List& list)
{
    list.push_back({DisagreementKind::Membership, Severity::Warning,
                    Text::tr("%1 is a cluster member but is not in the cluster file")
                        .arg(evidence.nameOf(member)),
                    member, DisagreementCase::NotInClusterFile});
}

void membership(const Evidence& evidence, List& list)
{
    for (const Observation* answer : evidence.odd) {
        if (evidence.members.contains(answer->node)) {
            list.push_back(
                {DisagreementKind::Membership, Severity::Warning,
                 Text::tr("%1 reports a different list of voters or learners from most other nodes")
                     .arg(evidence.nameOf(answer->node))});
        } else if (answer->viewOf(answer->node)) {
            list.push_back(
                {DisagreementKind::StaleMember, Severity::Warning,
                 Text::tr("%1 reports itself as a member, but the other nodes do not list it")
                     .arg(evidence.nameOf(answer->node)),
                 answer->node});
        }
    }
    if (!evidence.membersKnown) {
        return;
    }
    for (const NodeRecord& record : evidence.snapshot->nodes) {
        const std::optional<Role> role = evidence.members.roleOf(record.id);
        if (role == Role::Worker) {
            continue; // workers are never queried directly; there may be thousands
        }
        const Observation* answer = evidence.freshOf(record.id);
        const bool inFile = record.isInClusterFile();
        if (!role) {
            if (inFile && (!answer || !answer->viewOf(record.id))) {
                list.push_back({DisagreementKind::Membership, Severity::Info,
                                Text::tr("%1 is in the cluster file but is not a cluster member")
                                    .arg(evidence.nameOf(record.id))});
            }
        } else if (!inFile) {
            unlisted(evidence, record.id, list);
        } else if (answer && answer->self.learner && evidence.isVoter(record.id)) {
            list.push_back(
                {DisagreementKind::Membership, Severity::Warning,
                 Text::tr("%1 reports itself as a learner, but the cluster lists it as a voter")
                     .arg(evidence.nameOf(record.id))});
        }
    }
    for (const Known& voter : evidence.voters) {
        if (!voter.record) {
            unlisted(evidence, voter.id, list);
        }
    }
}

void leaders(const Evidence& evidence, List& list)
{
    if (!evidence.leader) {
        return;
    }
    qint64 term = 0;
    for (const Observation* answer : evidence.ofMembers) {
        if (leaderNamedBy(*answer) == evidence.leader) {
            term = std::max(term, answer->cluster.term);
        }
    }
    for (const Observation* answer : evidence.ofMembers) {
        const auto named = leaderNamedBy(*answer);
        if (named == evidence.leader || !evidence.isVoter(answer->node)) {
            continue;
        }
        const auto name = [&evidence](const NodeId& node) { return evidence.nameOf(node); };
        if (!named) {
            if (answer->self.state == NodeState::Ready) {
                list.push_back(
                    {DisagreementKind::Leader, Severity::Warning,
                     Text::tr("%1 reports no leader, but other nodes report %2 as leader")
                         .arg(name(answer->node), name(*evidence.leader))});
            }
        } else if (answer->cluster.term < term) {
            list.push_back(
                {DisagreementKind::Leader, Severity::Warning,
                 Text::tr("%1 reports %2 as leader in term %3, but %4 is the leader in term %5")
                     .arg(name(answer->node), name(*named))
                     .arg(answer->cluster.term)
                     .arg(name(*evidence.leader))
                     .arg(term)});
        } else {
            list.push_back(
                {DisagreementKind::Leader, Severity::Error,
                 Text::tr(
                     "There are two leaders in term %1: %2 reports %3, and other nodes report %4")
                     .arg(term)
                     .arg(name(answer->node), name(*named), name(*evidence.leader))});
        }
    }
}

void reachability(const Evidence& evidence, List& list)
{
    for (const Known& voter : evidence.voters) {
        const Observation* answer = voter.answer;
        const bool isReady = answer && answer->self.state == NodeState::Ready;
        const PeerWords words = wordsOfDown(evidence, voter.id);
        const auto named = [&](const Text& text) {
            return text.arg(Text::list(evidence.namesOf(words.sayDown)), evidence.nameOf(voter.id));
        };
        if (!answer) {
            if (words.down > 0 && words.ready > 0) {
                list.push_back(
                    {DisagreementKind::Reachability, Severity::Warning,
                     named(Text::tr("%1 report %2 as down, but other peers can still reach it",
                                    "%1 reports %2 as down, but other peers can still reach it",
                                    words.sayDown.size()))});
            }
        } else if (answer->cluster.majority == std::optional(true)) {
            // The node just passed a quorum read, so it votes whatever its peers last saw.
        } else if (isReady && words.down > 0) {
            list.push_back(
                {DisagreementKind::Reachability,
                 words.mostSayDown() ? Severity::Error : Severity::Warning,
                 named(Text::tr("%1 report %2 as down, but %2 responds and reports ready",
                                "%1 reports %2 as down, but %2 responds and reports ready",
                                words.sayDown.size()))});
        }
        if (isReady && !answer->cluster.majority && lacksMajority(evidence, *answer)) {
            list.push_back(
                {DisagreementKind::Reachability, Severity::Error,
                 Text::tr("%1 reports ready but has no contact with a majority, while nodes that "
                          "it cannot reach are ready; the cluster may be partitioned")
                     .arg(evidence.nameOf(voter.id))});
        }
    }
}

void learners(const Evidence& evidence, List& list)
{
    for (const auto& [id, role] : evidence.members.butWorkers()) {
        if (role == Role::Learner) {
            list.push_back(
                {DisagreementKind::Learner, Severity::Info,
                 Text::tr("%1 is a learner and does not vote yet").arg(evidence.nameOf(id)), id});
        }
    }
}

void inventory(const Evidence& evidence, List& list)
{
    for (const Text& text : evidence.inventoryConflicts) {
        list.push_back({DisagreementKind::Membership, Severity::Error, text});
    }
    for (const Text& text : doubleClaims(evidence)) {
        list.push_back({DisagreementKind::Leader, Severity::Error, withDoubt(evidence, text)});
    }
    std::vector<NodeId> leading;
    for (const Observation* answer : evidence.fresh) {
        if (answer->self.leader) {
            leading.push_back(answer->node);
        }
    }
    if (leading.size() > 1) {
        list.push_back({DisagreementKind::Leader, Severity::Error,
                        withDoubt(evidence, Text::tr("%1 each claim to be the leader")
                                                .arg(Text::list(evidence.namesOf(leading))))});
    }
}

void conflicts(const Evidence& evidence, List& list)
{
    membership(evidence, list);
    if (evidence.traits().hasListedHosts) {
        inventory(evidence, list);
        return;
    }
    leaders(evidence, list);
    reachability(evidence, list);
    learners(evidence, list);
}

void versions(const Evidence& evidence, bool planned, List& list)
{
    std::map<Version, std::vector<NodeId>> groups;
    for (const Observation* answer : evidence.fresh) {
        if (evidence.members.contains(answer->node) && !answer->self.version.isNull()) {
            groups[answer->self.version].push_back(answer->node);
        }
    }
    if (groups.size() < 2) {
        return;
    }
    TextList parts;
    for (const auto& [version, nodes] : groups) {
        parts.append(
            Text::tr("%1 on %2").arg(version.toString(), nodeList(evidence.namesOf(nodes))));
    }
    list.push_back({DisagreementKind::MixedVersions, planned ? Severity::Info : Severity::Warning,
                    Text::tr("Mixed versions: %1").arg(Text::join(parts, "; "))});
}

void evenVoters(const Evidence& evidence, List& list)
{
    const int count = AvailabilityRule{}.counted(int(evidence.voters.size()), evidence.kinds);
    if (!evidence.membersKnown || count == 0 || count % 2 != 0
        || !countsVoters(evidence.snapshot->identity.rules)) {
        return;
    }
    list.push_back({DisagreementKind::EvenVoters, Severity::Warning,
                    Text::tr("An even number of voters adds no fault tolerance: %1 tolerate no "
                             "more failures than %2")
                        .arg(count)
                        .arg(count - 1)});
}

} // namespace

std::vector<Disagreement> findConflicts(const Evidence& evidence)
{
    List list;
    conflicts(evidence, list);
    return list;
}

std::vector<Disagreement> findDisagreements(const Evidence& evidence, bool planned)
{
    List list;
    conflicts(evidence, list);
    versions(evidence, planned, list);
    evenVoters(evidence, list);
    return list;
}

} // namespace quorate::quorum::detail
