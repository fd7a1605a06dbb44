// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/quorum/Problems.h"

#include "core/quorum/Rules.h"

#include <algorithm>
#include <set>

namespace quorate::quorum::detail {
namespace {

using Problems = std::vector<Problem>;

/// An older response may be from a host that has just lost power.
constexpr Millis kResponseLagMax = Seconds(2); ///< one poll interval

bool saysReady(const Observation* answer) { return answer->self.state == NodeState::Ready; }

bool isServing(const Observation* answer) { return answer->self.serves(); }

bool testsService(const Observation* answer) { return answer->self.service.serving.has_value(); }

/// For systems whose own quorum is not a majority of the listed hosts, as when members leave
/// cleanly.
bool servesWithQuorum(const Observation* answer)
{
    const auto fact = answer->self.facts.find(QStringLiteral("has-quorum"));
    return isServing(answer) && fact != answer->self.facts.end() && fact->second == u"true";
}

bool isAnySilent(const Evidence& evidence)
{
    return std::ranges::count(evidence.voters, nullptr, &Known::answer) > 0;
}

/// Clients reach the cluster through such a node.
bool isOwner(const Evidence& evidence, const Observation& answer)
{
    return !answer.self.owns.isEmpty()
           || (answer.self.leader && ownerRule(evidence.snapshot->identity.rules) != nullptr);
}

Text withReason(const Text& text, const Text& reason)
{
    return reason.isEmpty() ? text : Text::layout("%1 (%2)").arg(text, reason);
}

Text whyNotServing(const NodeSelf& self)
{
    const auto notReady = std::ranges::find(self.conditions, kNotReady, &Condition::id);
    return self.service.servingReason.isEmpty() && notReady != self.conditions.end()
               ? notReady->text
               : self.service.servingReason;
}

void addNotInstalled(const Evidence& evidence, Problems& list)
{
    const auto lacksProduct = [](const Observation* answer) {
        const auto fact = answer->self.facts.find(QStringLiteral("installed"));
        return !saysReady(answer) && fact != answer->self.facts.end() && fact->second == u"false";
    };
    if (!isAnySilent(evidence) && std::ranges::all_of(evidence.fresh, lacksProduct)) {
        list.push_back(
            {kNotInstalled, {}, Text::tr("The product is not installed on any host"), true});
    }
}

void addReported(const Evidence& evidence, Problems& list)
{
    for (const Observation* answer : evidence.fresh) {
        for (const ReportedProblem& problem : answer->self.service.problems) {
            // A node may go offline despite a problem of its own, but none may without the store.
            const NodeId node = problem.id == kStoreUnreachable ? NodeId() : answer->node;
            list.push_back({problem.id, node, problem.text, problem.isOutage});
        }
    }
}

void addNodeErrors(const Evidence& evidence, Problems& list)
{
    for (const Observation* answer : evidence.ofMembers) {
        for (const Condition& condition : answer->self.conditions) {
            if (condition.severity == Severity::Error && saysReady(answer)
                && !answer->self.worker) {
                list.push_back({kNodeError, answer->node,
                                Text::tr("%1 reports: %2")
                                    .arg(evidence.nameOf(answer->node), condition.text)});
            }
        }
    }
}

void addNotServing(const Evidence& evidence, Problems& list)
{
    const bool noneServes =
        !isAnySilent(evidence) && std::ranges::none_of(evidence.fresh, [&](const Observation* one) {
            return (testsService(one) || isOwner(evidence, *one)) && isServing(one);
        });
    for (const Observation* answer : evidence.fresh) {
        if (isServing(answer)
            || std::ranges::any_of(answer->self.service.problems, &ReportedProblem::isOutage)) {
            continue;
        }
        const QString name = evidence.nameOf(answer->node);
        const auto add = [&](const Text& text, bool isOutage) {
            list.push_back({kNotServing, answer->node,
                            withReason(text, whyNotServing(answer->self)), isOutage});
        };
        if (isOwner(evidence, *answer)) {
            add(Text::tr("Clients are sent to %1, which is not serving").arg(name), true);
        } else if (saysReady(answer)) {
            add(noneServes ? Text::tr("No node is serving clients")
                           : Text::tr("%1 is not serving clients").arg(name),
                noneServes);
        }
    }
}

void addOwners(const Evidence& evidence, const Assessment& a, Problems& list)
{
    std::map<QString, QStringList> owners;
    QStringList leaders;
    for (const Observation* answer : evidence.fresh) {
        for (const QString& thing : answer->self.service.needsOwner) {
            owners.try_emplace(thing);
        }
        for (const QString& thing : answer->self.owns) {
            owners[thing].append(evidence.nameOf(answer->node));
        }
        if (answer->self.leader) {
            leaders.append(evidence.nameOf(answer->node));
        }
    }
    const std::size_t before = list.size();
    const auto judgeOwners = [&](const Text& thing, const QStringList& names) {
        if (names.size() > 1) {
            list.push_back(
                {kTwoOwners, {}, Text::tr("%1 each claim %2").arg(Text::list(names), thing), true});
        } else if (names.isEmpty() && isAnySilent(evidence)) {
            list.push_back({kNoOwner, {}, Text::tr("No responding node holds %1").arg(thing)});
        } else if (names.isEmpty()) {
            list.push_back({kNoOwner, {}, Text::tr("No node holds %1").arg(thing), true});
        }
    };
    for (auto& [thing, names] : owners) {
        names.removeDuplicates();
        judgeOwners(thing, names);
    }
    if (list.size() > before) {
        return;
    }
    const AvailabilityRule* rule = ownerRule(evidence.snapshot->identity.rules);
    if (rule != nullptr && std::ranges::count(a.rules, *rule, &RuleCount::rule) > 0) {
        judgeOwners(Text::tr("the role \"%1\"").arg(Text::fromData(rule->role)), leaders);
    } else if (leaders.size() > 1) {
        list.push_back(
            {kTwoOwners, {}, Text::tr("%1 each claim to be the leader").arg(Text::list(leaders))});
    }
}

/// A node that is down is unreachable as a matter of course, so only ready nodes are compared.
void addPartition(const Evidence& evidence, Problems& list)
{
    std::map<NodeId, std::set<NodeId>> cuts; // in either direction
    Text first;
    bool isSplit = false; // both sides accept writes
    for (const Observation* answer : evidence.fresh) {
        QStringList missed;
        for (const Known& peer : evidence.voters) {
            if (peer.answer != nullptr && peer.record != nullptr && peer.answer != answer
                && saysReady(answer) && saysReady(peer.answer)
                && !reaches(*answer, *peer.record).value_or(true)) {
                missed.append(evidence.nameOf(peer.id));
                isSplit = isSplit || (servesWithQuorum(answer) && servesWithQuorum(peer.answer));
                cuts[answer->node].insert(peer.id);
                cuts[peer.id].insert(answer->node);
            }
        }
        if (first.isEmpty() && !missed.isEmpty()) {
            first = Text::tr("The cluster is partitioned: %1 cannot reach %2")
                        .arg(evidence.nameOf(answer->node), Text::list(missed));
        }
    }
    const auto isCutFromSeveral = [](const auto& cut) { return cut.second.size() > 1; };
    const auto alone = std::ranges::find_if(cuts, isCutFromSeveral);
    if (std::ranges::count_if(cuts, isCutFromSeveral) == 1
        && alone->second.size() + 1 == cuts.size()) {
        list.push_back(
            {kPartition, alone->first,
             Text::tr("The cluster is partitioned: %1 is cut off from %2")
                 .arg(evidence.nameOf(alone->first),
                      Text::list(evidence.namesOf({alone->second.begin(), alone->second.end()}))),
             isSplit});
    } else if (!cuts.empty()) {
        list.push_back({kPartition, {}, first, isSplit});
    }
}

void doubtConflicts(const Evidence& evidence, Problems& list)
{
    for (Problem& problem : list) {
        if (problem.id == kTwoOwners || problem.id == kPartition) {
            problem.text = withDoubt(evidence, problem.text);
        }
    }
}

/// A peer that is not a node, such as a backend, may simply be down, unless another node reaches
/// it.
void addUnreached(const Evidence& evidence, Problems& list)
{
    const auto isReachedByAnother = [&](const QString& peer) {
        const auto isIt = [&](const NodeRecord& node) { return peerKeysOf(node).contains(peer); };
        return std::ranges::none_of(evidence.snapshot->nodes, isIt)
               && std::ranges::any_of(evidence.fresh, [&](const Observation* other) {
                      const auto& peers = other->self.service.peers;
                      return saysReady(other) && peers.contains(peer) && peers.at(peer);
                  });
    };
    for (const Observation* answer : evidence.fresh) {
        QStringList missed;
        for (const auto& [peer, isReached] : answer->self.service.peers) {
            if (!isReached && saysReady(answer) && isServing(answer) && isReachedByAnother(peer)) {
                missed.append(peer);
            }
        }
        if (!missed.isEmpty()) {
            list.push_back({kPeerUnreachable, answer->node,
                            Text::tr("%1 cannot reach %2")
                                .arg(evidence.nameOf(answer->node), Text::list(missed))});
        }
    }
}

/// Without a majority for one value, every node that was compared is suspect.
void addDiverged(const Evidence& evidence, Problems& list)
{
    using Holders = std::map<QString, std::vector<NodeId>>; // by value
    std::map<std::pair<QString, QString>, Holders> groups;  // by name and position
    for (const Observation* answer : evidence.fresh) {
        for (const auto& [name, agreed] : answer->self.service.agree) {
            groups[{name, agreed.at}][agreed.value].push_back(answer->node);
        }
    }
    for (const auto& [key, holders] : groups) {
        if (holders.size() < 2) {
            continue;
        }
        std::size_t compared = 0;
        TextList values;
        for (const auto& [value, nodes] : holders) {
            compared += nodes.size();
            values.append(Text::tr("%1 on %2").arg(value, Text::list(evidence.namesOf(nodes))));
        }
        std::vector<NodeId> suspects;
        for (const auto& [value, nodes] : holders) {
            if (2 * nodes.size() <= compared) {
                suspects.insert(suspects.end(), nodes.begin(), nodes.end());
            }
        }
        const Text text =
            withReason(Text::tr("%1 have diverged", "%1 has diverged", suspects.size())
                           .arg(Text::list(evidence.namesOf(suspects))),
                       Text::layout("%1: %2").arg(key.first, Text::join(values, "; ")));
        for (const NodeId& node : suspects) {
            list.push_back({kDiverged, node, text});
        }
    }
}

void addNoSuccessor(const Evidence& evidence, Problems& list)
{
    for (const Observation* answer : evidence.fresh) {
        if (const Text why = whyNoSuccessor(evidence, *answer); !why.isEmpty()) {
            list.push_back({kNoSuccessor, {}, why.capitalized()});
        }
    }
}

/// Nodes without a definition report their peers and leader in their view of the cluster.
void addConflicts(const Evidence& evidence, const Assessment& a, Problems& list)
{
    for (const Disagreement& one : a.disagreements) {
        if (one.severity == Severity::Error) {
            list.push_back(
                {one.kind == DisagreementKind::Leader ? kTwoOwners : kPartition, {}, one.text});
        }
    }
    if (evidence.leaderExpected && !a.leader && a.voters > 1 && evidence.haveMajority.empty()) {
        list.push_back({kNoOwner, {}, Text::tr("No node currently reports a leader")});
    }
}

bool hasServingOwner(const Evidence& evidence)
{
    return std::ranges::any_of(evidence.fresh, [&](const Observation* answer) {
        return isOwner(evidence, *answer) && testsService(answer) && isServing(answer);
    });
}

/// The rule about the store's members, if it is broken while the owner has proved that it serves.
const RuleCount* brokenStoreRule(const Evidence& evidence, const Assessment& a)
{
    const auto broken = std::ranges::find_if(a.rules, [](const RuleCount& count) {
        return count.rule.kind == AvailabilityRule::Kind::Majority && !count.rule.role.isEmpty()
               && count.margin < 0;
    });
    if (broken == a.rules.end() || a.state == ClusterState::Unknown || !hasServingOwner(evidence)) {
        return nullptr;
    }
    return &*broken;
}

/// The count shows the loss before the owner notices it.
void addLostStore(const Evidence& evidence, const Assessment& a, Problems& list)
{
    if (const RuleCount* rule = brokenStoreRule(evidence, a);
        rule != nullptr && std::ranges::count(list, kStoreUnreachable, &Problem::id) == 0) {
        list.push_back({kStoreUnreachable,
                        {},
                        withReason(Text::tr("A majority is lost, so no node may go offline"),
                                   ruleText(evidence, *rule))});
    }
}

/// The owner has proved that it serves, and the broken rules only ask for more nodes beside it.
bool lacksOnlyStandbys(const Evidence& evidence, const Assessment& a)
{
    return !a.rules.empty() && hasServingOwner(evidence)
           && std::ranges::all_of(a.rules, [](const RuleCount& count) {
                  return count.margin >= 0 || count.rule.kind == AvailabilityRule::Kind::AtLeast;
              });
}

/// Whether only a silent node could still be serving.
bool dependsOnSilentNode(const Evidence& evidence, const Problems& list)
{
    const auto proves = [](const Observation* one) { return testsService(one) && isServing(one); };
    return evidence.traits().reportsService && isAnySilent(evidence)
           && (std::ranges::count(list, kNoOwner, &Problem::id) > 0
               || (std::ranges::count(list, kNotServing, &Problem::id) > 0
                   && std::ranges::none_of(evidence.fresh, proves)));
}

/// A standby's test says nothing about the node that clients reach.
bool isServiceTested(const Evidence& evidence)
{
    return std::ranges::any_of(evidence.fresh, testsService)
           && std::ranges::all_of(evidence.fresh, [&](const Observation* answer) {
                  return testsService(answer) || !isOwner(evidence, *answer);
              });
}

ServiceLevel levelOf(const Evidence& evidence, const Assessment& a, const Problems& list)
{
    if (std::ranges::any_of(list, &Problem::isOutage)
        || (a.state == ClusterState::Lost && !lacksOnlyStandbys(evidence, a)
            && std::ranges::none_of(evidence.fresh, servesWithQuorum))) {
        return ServiceLevel::NotServing;
    }
    if (a.state == ClusterState::Unknown || dependsOnSilentNode(evidence, list)) {
        return ServiceLevel::Unknown;
    }
    return list.empty() && a.state != ClusterState::Lost ? ServiceLevel::Serving
                                                         : ServiceLevel::Degraded;
}

} // namespace

QStringList peerKeysOf(const NodeRecord& node)
{
    return {node.last ? node.last->self.memberKey : node.id.value, node.id.value, node.name};
}

bool servesWithoutStore(const Evidence& evidence, const Assessment& a)
{
    if (brokenStoreRule(evidence, a) != nullptr) {
        return true;
    }
    return std::ranges::any_of(evidence.fresh, [](const Observation* answer) {
        return testsService(answer) && isServing(answer)
               && std::ranges::count(answer->self.service.problems, kStoreUnreachable,
                                     &ReportedProblem::id)
                      > 0;
    });
}

bool canSucceed(const Evidence& evidence, const Observation& answer)
{
    return saysReady(&answer)
           && (!evidence.policy.judgesService
               || (isServing(&answer) && answer.self.service.canTakeOver.value_or(true)));
}

Text whyNoSuccessor(const Evidence& evidence, const Observation& owner)
{
    if (!isOwner(evidence, owner) || !isServing(&owner)) {
        return {};
    }
    const AvailabilityRule* rule = ownerRule(evidence.snapshot->identity.rules);
    for (const QString& thing : owner.self.owns + QStringList{QString()}) {
        TextList reasons;
        bool isCovered = false;
        for (const Observation* other : evidence.fresh) {
            const ServiceReport& its = other->self.service;
            if (other == &owner || !saysReady(other)
                || (rule != nullptr && !rule->counts(kindOf(evidence.kinds, other->node)))
                || !(thing.isEmpty() || its.needsOwner.isEmpty()
                     || its.needsOwner.contains(thing))) {
                continue;
            }
            isCovered = isCovered || canSucceed(evidence, *other);
            const Text why = its.takeOverReason.isEmpty() ? its.servingReason : its.takeOverReason;
            reasons.append(why.isEmpty()
                               ? why
                               : Text::layout("%1: %2").arg(evidence.nameOf(other->node), why));
        }
        if (!isCovered && !reasons.isEmpty()) {
            return withReason(
                Text::tr("no node can take over from %1").arg(evidence.nameOf(owner.node)),
                Text::join(reasons, "; "));
        }
    }
    return {};
}

Text withDoubt(const Evidence& evidence, const Text& conflict)
{
    const auto newest = std::ranges::max_element(evidence.fresh, {}, &Observation::observedAt);
    QStringList behind;
    for (const Observation* answer : evidence.fresh) {
        if ((*newest)->observedAt - answer->observedAt > kResponseLagMax) {
            behind.append(evidence.nameOf(answer->node));
        }
    }
    const Text doubt = Text::tr("the status of %1 may be out of date").arg(Text::list(behind));
    return behind.isEmpty() ? conflict : withReason(conflict, doubt);
}

ServiceVerdict judgeService(const Evidence& evidence, const Assessment& a)
{
    ServiceVerdict verdict{.isVerified = isServiceTested(evidence)};
    Problems& list = verdict.problems;
    if (evidence.policy.judgesService && !evidence.fresh.empty()
        && evidence.inventoryConflicts.isEmpty()) {
        addNotInstalled(evidence, list);
        addReported(evidence, list);
        if (evidence.traits().reportsService) {
            addLostStore(evidence, a, list);
            addOwners(evidence, a, list);
            addPartition(evidence, list);
            doubtConflicts(evidence, list);
            addUnreached(evidence, list);
            addDiverged(evidence, list);
            addNotServing(evidence, list);
            addNodeErrors(evidence, list);
            addNoSuccessor(evidence, list);
        } else {
            addConflicts(evidence, a, list);
            addNodeErrors(evidence, list);
        }
    }
    std::ranges::stable_sort(list, std::greater{}, &Problem::isOutage);
    // A lesser problem must not hide that quorum is lost or unknown.
    if (!list.empty()
        && (list.front().isOutage || a.state == ClusterState::Quorate
            || (a.state == ClusterState::AtRisk && evidence.traits().reportsService))) {
        verdict.headline = list.front().text;
    }
    for (const VoterVerdict& voter : a.verdicts) {
        if (voter.state != VoterState::Ready) {
            list.push_back({kNotReady, voter.node, voter.text});
        }
    }
    verdict.state = levelOf(evidence, a, list);
    return verdict;
}

} // namespace quorate::quorum::detail
