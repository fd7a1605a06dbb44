// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/quorum/Rules.h"

#include "core/domain/OnlyVoter.h"
#include "core/quorum/Problems.h"

#include <algorithm>

namespace quorate::quorum::detail {
namespace {

bool isOwnerRule(const RuleCount& count)
{
    return count.rule.kind == AvailabilityRule::Kind::ExactlyOne;
}

int holdersOf(const RuleCount& count)
{
    return static_cast<int>(count.holders.size()) + count.unlistedReady;
}

int holdersAmong(const RuleCount& count, const std::vector<NodeId>& nodes)
{
    return static_cast<int>(std::ranges::count_if(nodes, [&count](const NodeId& node) {
        return std::ranges::count(count.holders, node) > 0;
    }));
}

int countedBy(const Evidence& evidence, const AvailabilityRule& rule)
{
    return rule.counted(static_cast<int>(evidence.voters.size()), evidence.kinds);
}

int silentNodes(const Evidence& evidence, const AvailabilityRule& rule)
{
    return static_cast<int>(std::ranges::count_if(evidence.voters, [&](const Known& node) {
        return node.answer == nullptr && rule.counts(kindOf(evidence.kinds, node.id));
    }));
}

/// Their number is remembered from stale answers, so that silence does not lower the majority.
int unlistedVoters(const Evidence& evidence, const AvailabilityRule& rule)
{
    qint64 voters = 0;
    for (const NodeRecord& record : evidence.snapshot->nodes) {
        if (record.last && record.last->cluster.votersReady) {
            voters = std::max(voters, record.last->cluster.voters.value_or(0));
        }
    }
    return std::max(static_cast<int>(voters) - countedBy(evidence, rule), 0);
}

/// The lowest count of healthy voters that a node reports; nullopt if none does. A node that is not
/// ready may be cut off, so its count is used only if no ready node has one.
std::optional<int> vouchedVoters(const Evidence& evidence)
{
    std::optional<std::pair<bool, int>> least;
    for (const Observation* answer : evidence.fresh) {
        if (const auto& ready = answer->cluster.votersReady) {
            const std::pair own(answer->self.state != NodeState::Ready, static_cast<int>(*ready));
            least = std::min(least.value_or(own), own);
        }
    }
    return least ? std::optional(least->second) : std::nullopt;
}

/// Whether the rule counts any host that may become the owner.
bool countsSuccessor(const Evidence& evidence, const AvailabilityRule& rule)
{
    const AvailabilityRule* owner = ownerRule(evidence.snapshot->identity.rules);
    return owner != nullptr && std::ranges::any_of(evidence.voters, [&](const Known& node) {
               const NodeKind& kind = kindOf(evidence.kinds, node.id);
               return owner->counts(kind) && rule.counts(kind);
           });
}

RuleCount countRule(const Evidence& evidence, const std::vector<Judgement>& judgements,
                    const AvailabilityRule& rule, int unlisted)
{
    RuleCount count{.rule = rule, .needed = rule.needed(countedBy(evidence, rule) + unlisted)};
    int standbys = 0;
    for (std::size_t index = 0; index < judgements.size(); ++index) {
        const Observation* answer = evidence.voters[index].answer;
        // A host of any kind that claims to lead is an owner.
        if (answer == nullptr
            || !(rule.counts(kindOf(evidence.kinds, answer->node))
                 || (isOwnerRule(count) && answer->self.leader))) {
            continue;
        }
        const bool isReady = judgements[index].state == VoterState::Ready;
        if (isOwnerRule(count)    ? answer->self.leader
            : rule.role.isEmpty() ? isReady
                                  : answer->self.roles.contains(rule.role)) {
            count.holders.push_back(answer->node);
        } else if (isReady && canSucceed(evidence, *answer)) {
            ++standbys;
        }
    }
    if (unlisted > 0) {
        count.unlistedReady =
            std::clamp(vouchedVoters(evidence).value_or(0) - holdersOf(count), 0, unlisted);
    }
    count.margin = !isOwnerRule(count)     ? holdersOf(count) - count.needed
                   : holdersOf(count) == 1 ? standbys
                                           : -1;
    return count;
}

Text roleText(const RuleCount& count)
{
    return count.rule.role.isEmpty() ? Text::tr("Nodes") : Text::fromData(count.rule.role);
}

Text marginText(int margin)
{
    return margin == 0 ? Text::tr("One more failure will break an availability rule")
                       : toleranceText(margin, true);
}

Text rulesVerdict(const Assessment& a)
{
    if (a.state != ClusterState::Lost && a.margin >= 0) {
        return marginText(a.margin);
    }
    return a.state == ClusterState::Unknown
               ? Text::tr("It is unknown whether the availability rules are met")
               : Text::tr("An availability rule is broken");
}

Text readyText(const Assessment& a)
{
    return Text::tr("%1 of %2 nodes ready").arg(a.ready).arg(a.voters);
}

} // namespace

void countRules(const Evidence& evidence, const std::vector<Judgement>& judgements, Assessment& a)
{
    const AvailabilityRules& rules = evidence.snapshot->identity.rules;
    if (!countsVoters(rules) && a.voters > 0) {
        bool isLost = !doubleClaims(evidence).isEmpty();
        const AvailabilityRule ofVoters = votersRule(rules);
        a.unlistedVoters = unlistedVoters(evidence, ofVoters);
        for (const AvailabilityRule& rule :
             rulesInForce(rules, a.voters, a.kinds, a.unlistedVoters)) {
            const int unlisted = rule == ofVoters ? a.unlistedVoters : 0;
            const RuleCount& count =
                a.rules.emplace_back(countRule(evidence, judgements, rule, unlisted));
            const int unknown =
                silentNodes(evidence, rule) + (vouchedVoters(evidence) ? 0 : unlisted);
            isLost = isLost || holdersOf(count) + unknown < count.needed
                     || (isOwnerRule(count) && holdersOf(count) > 1);
        }
        a.majority = nodesNeeded(rules, a.voters, a.kinds, a.unlistedVoters);
        a.margin = std::ranges::min(a.rules, {}, &RuleCount::margin).margin;
        a.state = isLost                                            ? ClusterState::Lost
                  : a.margin < 0                                    ? ClusterState::Unknown
                  : a.margin == 0 && (a.voters > 1 || a.ready == 0) ? ClusterState::AtRisk
                                                                    : ClusterState::Quorate;
    }
    if (!evidence.inventoryConflicts.isEmpty()) {
        a.state = ClusterState::Unknown;
    }
}

TextList findInventoryConflicts(const Evidence& evidence)
{
    TextList texts;
    const auto add = [&texts](const Text& text) {
        if (!texts.contains(text)) {
            texts.append(text);
        }
    };
    if (!evidence.traits().hasListedHosts) {
        return texts;
    }
    const Observation* first = nullptr;
    QHash<QString, NodeId> members;
    const AvailabilityRule ofVoters = votersRule(evidence.snapshot->identity.rules);
    for (const Observation* answer : evidence.fresh) {
        const QString name = evidence.nameOf(answer->node);
        const ClusterView& view = answer->cluster;
        if (first == nullptr) {
            first = view.clusterKey.isEmpty() ? nullptr : answer;
        } else if (!view.clusterKey.isEmpty() && view.clusterKey != first->cluster.clusterKey) {
            add(Text::tr("%1 and %2 belong to different clusters")
                    .arg(evidence.nameOf(first->node), name));
        }
        if (const QString& key = answer->self.memberKey; members.contains(key)) {
            add(Text::tr("%1 and %2 are the same node")
                    .arg(evidence.nameOf(members.value(key)), name));
        } else if (!key.isEmpty()) {
            members.insert(key, answer->node);
        }
        // Voters beyond the hosts are listed as members, unless the poll mistook a host's kind.
        const int counted = ofVoters.counted(int(view.members.size()), evidence.kinds);
        if (view.voters
            && (*view.voters < counted
                || (*view.voters > counted && !view.votersReady && view.kinds != evidence.kinds))) {
            add(Text::tr("%1 hosts are connected, but the reported number of voters is %2")
                    .arg(counted)
                    .arg(*view.voters));
        }
    }
    return texts;
}

TextList doubleClaims(const Evidence& evidence)
{
    std::map<QString, QStringList> owners;
    for (const Observation* answer : evidence.fresh) {
        for (const QString& owned : answer->self.owns) {
            owners[owned].append(evidence.nameOf(answer->node));
        }
    }
    TextList texts;
    for (auto& [owned, names] : owners) {
        names.removeDuplicates();
        if (names.size() > 1) {
            texts.append(
                Text::tr("%1: claimed by %2 at the same time").arg(owned, Text::list(names)));
        }
    }
    return texts;
}

Text ruleText(const Evidence& evidence, const RuleCount& count)
{
    if (!isOwnerRule(count)) {
        return Text::tr("%1: %2 ready, %3 needed")
            .arg(roleText(count), QString::number(holdersOf(count)), QString::number(count.needed));
    }
    const Text owners = Text::list(evidence.namesOf(count.holders));
    if (holdersOf(count) > 1) {
        return Text::tr("%1: claimed by %2 at the same time").arg(roleText(count), owners);
    }
    return owners.isEmpty() ? Text::tr("%1: no node reports this role").arg(roleText(count))
                            : Text::layout("%1: %2").arg(roleText(count), owners);
}

TextList brokenRules(const Evidence& evidence, const Assessment& a)
{
    TextList texts = doubleClaims(evidence);
    for (const RuleCount& count : a.rules) {
        if (count.margin < 0) {
            texts.append(ruleText(evidence, count));
        }
    }
    return texts;
}

Sentence rulesSentence(const Evidence& evidence, const Assessment& a, const Text& out)
{
    TextList counts;
    for (const RuleCount& count : a.rules) {
        counts.append(ruleText(evidence, count));
    }
    counts += doubleClaims(evidence);
    return {readyText(a),
            Text::sentences({Text::join(counts, "; ").capitalized(), out, rulesVerdict(a)})};
}

bool isPlannedOutage(const Evidence& evidence, const Assessment& a, const GateRequest& request)
{
    return request.outageAccepted && kindOf(a.kinds, request.leaving).isVoter
           && hasOneVoter(evidence.snapshot->identity.rules, a.voters, a.kinds);
}

RulesWithout rulesWithout(const Evidence& evidence, const Assessment& a, const GateRequest& request,
                          bool isReady)
{
    const QString name = evidence.nameOf(request.leaving);
    TextList all;
    TextList refusing;
    TextList unclear;
    int margin = a.voters;
    const Observation* own = evidence.freshOf(request.leaving);
    const bool owns =
        own != nullptr && own->self.leader && std::ranges::any_of(a.rules, isOwnerRule);
    const bool isStandby = isReady && own != nullptr && canSucceed(evidence, *own);
    const QStringList& repairs = evidence.policy.repairs;
    for (const RuleCount& count : a.rules) {
        const bool holds = std::ranges::find(count.holders, request.leaving) != count.holders.end();
        // The owner's successor gives up its present role, such as that of a replica.
        const bool costs =
            holds
            || (isOwnerRule(count)
                    ? isStandby && count.rule.counts(kindOf(a.kinds, request.leaving))
                    : owns && countsSuccessor(evidence, count.rule));
        const int after = count.margin - (costs ? 1 : 0) - holdersAmong(count, request.beside);
        const int reserve = std::max(evidence.policy.reserve, 0);
        margin = std::min(margin, after);
        all.append(ruleText(evidence, count));
        if (isOwnerRule(count) && count.margin < 0) {
            if (!repairs.contains(count.holders.empty() ? kNoOwner : kTwoOwners)
                && (isReady || !repairs.contains(kNotReady))) {
                unclear.append(all.last()); // a handover may be under way
            }
        } else if (isOwnerRule(count) && holds && count.margin <= reserve) {
            refusing.append(Text::tr("%1: too few nodes are ready to take over from %2")
                                .arg(roleText(count), name));
        } else if (isOwnerRule(count) && costs && after < reserve) {
            refusing.append(Text::tr("%1: too few standby nodes would remain for the reserve")
                                .arg(roleText(count)));
        } else if (!isOwnerRule(count) && after < reserve && (costs || isReady)) {
            (after + silentNodes(evidence, count.rule) < reserve ? refusing : unclear)
                .append(Text::tr("%1: %2 would remain, %3 needed")
                            .arg(roleText(count),
                                 QString::number(std::max(after + count.needed, 0)),
                                 QString::number(count.needed + reserve)));
        }
    }
    const auto sentence = [&a](const Text& rest) { return Text::sentences({readyText(a), rest}); };
    if (isPlannedOutage(evidence, a, request)) {
        const Text text = Text::tr("The service is unavailable while %1 is offline").arg(name);
        return {Verdict::Yes, text, sentence(text)};
    }
    if (!refusing.isEmpty() || !unclear.isEmpty()) {
        return {refusing.isEmpty() ? Verdict::Unknown : Verdict::No,
                Text::join(refusing.isEmpty() ? unclear : refusing, "; "), sentence({})};
    }
    const Text rest =
        margin > 0
            ? Text::tr(
                "While %1 is out of service, the availability rules tolerate another failure")
            : Text::tr(
                "While %1 is out of service, one more failure will break an availability rule");
    return {Verdict::Yes, Text::join(all, "; "), sentence(rest.arg(name))};
}

} // namespace quorate::quorum::detail
