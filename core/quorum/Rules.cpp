// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/quorum/Rules.h"

#include <algorithm>

namespace quorate::quorum::detail {
namespace {

bool isOwnerRule(const RuleCount& count)
{
    return count.rule.kind == AvailabilityRule::Kind::ExactlyOne;
}

int holdersOf(const RuleCount& count) { return static_cast<int>(count.holders.size()); }

int silentNodes(const Evidence& evidence)
{
    return static_cast<int>(std::ranges::count(evidence.voters, nullptr, &Known::answer));
}

RuleCount countRule(const Evidence& evidence, const std::vector<Judgement>& judgements,
                    const AvailabilityRule& rule)
{
    RuleCount count{.rule = rule, .needed = rule.needed(static_cast<int>(judgements.size()))};
    int standbys = 0;
    for (std::size_t index = 0; index < judgements.size(); ++index) {
        const Observation* answer = evidence.voters[index].answer;
        if (answer == nullptr) {
            continue;
        }
        const bool isReady = judgements[index].state == VoterState::Ready;
        if (isOwnerRule(count)    ? answer->self.leader
            : rule.role.isEmpty() ? isReady
                                  : answer->self.roles.contains(rule.role)) {
            count.holders.push_back(answer->node);
        } else if (isReady) {
            ++standbys;
        }
    }
    count.margin = !isOwnerRule(count)     ? holdersOf(count) - count.needed
                   : holdersOf(count) == 1 ? standbys
                                           : -1;
    return count;
}

Text roleText(const RuleCount& count)
{
    return count.rule.role.isEmpty() ? Text::tr("Nodes") : Text(count.rule.role);
}

Text marginText(int margin)
{
    return margin == 0 ? Text::tr("One more failure will break an availability rule")
                       : toleranceText(margin, true);
}

Text readyText(const Assessment& a)
{
    return Text::tr("%1 of %2 nodes ready").arg(a.ready).arg(a.voters);
}

} // namespace

bool hasDefinition(const Evidence& evidence) { return !evidence.snapshot->identity.rules.empty(); }

void countRules(const Evidence& evidence, const std::vector<Judgement>& judgements, Assessment& a)
{
    const AvailabilityRules& rules = evidence.snapshot->identity.rules;
    if (!countsVoters(rules) && a.voters > 0) {
        bool isLost = false;
        for (const AvailabilityRule& rule : rules) {
            const RuleCount& count = a.rules.emplace_back(countRule(evidence, judgements, rule));
            isLost = isLost || holdersOf(count) + silentNodes(evidence) < count.needed
                     || (isOwnerRule(count) && holdersOf(count) > 1);
        }
        a.majority = nodesNeeded(rules, a.voters);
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
    if (!hasDefinition(evidence)) {
        return texts;
    }
    const Observation* first = nullptr;
    QHash<QString, NodeId> members;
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
        if (view.voters && *view.voters < std::ssize(view.members)) {
            add(Text::tr("%1 hosts are connected, but the reported number of voters is %2")
                    .arg(view.members.size())
                    .arg(*view.voters));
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
    TextList texts;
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
    const Text verdict = a.state == ClusterState::Lost ? Text::tr("An availability rule is broken")
                         : a.margin < 0
                             ? Text::tr("It is unknown whether the availability rules are met")
                             : marginText(a.margin);
    return {readyText(a), Text::sentences({Text::join(counts, "; ").capitalized(), out, verdict})};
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
    for (const RuleCount& count : a.rules) {
        const bool holds = std::ranges::find(count.holders, request.leaving) != count.holders.end();
        // The owner's successor gives up its present role, such as that of a replica.
        const bool costs = holds || (isOwnerRule(count) ? isReady : owns);
        const int after = count.margin - (costs ? 1 : 0);
        const int reserve = std::max(evidence.policy.reserve, 0);
        margin = std::min(margin, after);
        all.append(ruleText(evidence, count));
        if (isOwnerRule(count) && count.margin < 0) {
            unclear.append(all.last()); // a handover may be under way
        } else if (isOwnerRule(count) && holds && count.margin <= reserve) {
            refusing.append(Text::tr("%1: too few nodes are ready to take over from %2")
                                .arg(roleText(count), name));
        } else if (isOwnerRule(count) && costs && after < reserve) {
            refusing.append(Text::tr("%1: too few standby nodes would remain for the reserve")
                                .arg(roleText(count)));
        } else if (!isOwnerRule(count) && after < reserve && (costs || isReady)) {
            (after + silentNodes(evidence) < reserve ? refusing : unclear)
                .append(Text::tr("%1: %2 would remain, %3 needed")
                            .arg(roleText(count), QString::number(after + count.needed),
                                 QString::number(count.needed + reserve)));
        }
    }
    const auto sentence = [&a](const Text& rest) { return Text::sentences({readyText(a), rest}); };
    if (a.voters == 1 && request.outageAccepted) {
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
