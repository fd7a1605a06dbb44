// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/quorum/Evidence.h"

#include "core/domain/ControlPlane.h"
#include "core/quorum/Rules.h"
#include "core/quorum/Service.h"

#include <QSet>

#include <algorithm>

namespace quorate::quorum::detail {
namespace {

/// Voters of which the same is said.
struct Group {
    Predicate predicate;
    bool planned = false;
    bool mayServeElsewhere = false;
    bool inGrace = false;
    std::optional<TimePoint> graceEndsAt;
    bool operator==(const Group&) const = default;
};

Text groupText(const Group& group, const QStringList& names)
{
    const qsizetype count = names.size();
    Text text = group.predicate.about(names);
    if (group.mayServeElsewhere) {
        text = Text::tr("%1 (they may still be serving other clients)",
                        "%1 (it may still be serving other clients)", count)
                   .arg(text);
    } else if (group.graceEndsAt) {
        text = Text::tr("%1 (their peers will consider them down after %2)",
                        "%1 (its peers will consider it down after %2)", count)
                   .arg(text, clockText(*group.graceEndsAt));
    } else if (group.inGrace) {
        text = Text::tr("%1 (their peers are still waiting)", "%1 (its peers are still waiting)",
                        count)
                   .arg(text);
    }
    if (!group.planned) {
        return text;
    }
    const bool hasBracket = group.mayServeElsewhere || group.inGrace;
    return (hasBracket ? Text::tr("Planned: %1") : Text::tr("%1 (planned)")).arg(text);
}

/// "node-2 and node-3 are down. node-4 is restarting (planned).": all voters that are not ready.
/// Empty if there are none.
Text whoIsOut(const std::vector<Judged>& judged, const std::vector<NodeId>& planned)
{
    using Named = std::pair<Group, QStringList>;
    std::vector<Named> groups;
    for (const Judged& one : judged) {
        if (one.verdict.state == VoterState::Ready) {
            continue;
        }
        const bool inGrace = one.verdict.reason == VoterReason::InGrace;
        const Group own{
            one.predicate, std::ranges::find(planned, one.verdict.node) != planned.end(),
            one.mayServeElsewhere, inGrace, inGrace ? one.verdict.graceEndsAt : std::nullopt};
        auto group = std::ranges::find(groups, own, &Named::first);
        if (group == groups.end()) {
            group = groups.insert(groups.end(), Named{own, {}});
        }
        group->second.append(one.verdict.name);
    }
    TextList parts;
    for (const auto& [group, names] : groups) {
        parts.append(groupText(group, names));
    }
    return Text::sentences(parts);
}

/// For when every node fails. Names the cause if it is the same for all and is not just silence.
Text whyNone(const std::vector<NodeRecord>& nodes)
{
    QSet<const char*> causes;
    for (const NodeRecord& record : nodes) {
        if (record.error || !record.address.isEmpty()) {
            causes.insert(silenceOf(record.error).ofAll);
        }
    }
    return Text::tr(causes.size() == 1 ? *causes.cbegin() : silenceOf({}).ofAll);
}

/// The sentence for when there is no fresh answer. It claims nothing about the cluster's state.
Sentence cutOff(const Evidence& evidence)
{
    const auto withUnknown = [](const Text& head, const Text& detail) {
        return Sentence{head,
                        Text::sentences({detail, Text::tr("The state of the cluster is unknown")})};
    };
    const auto& nodes = evidence.snapshot->nodes;
    if (nodes.empty()) {
        return withUnknown(Text::tr("No nodes are known"), {});
    }
    if (const auto missed = std::ranges::find_if(nodes, &NodeRecord::hasMetOverload);
        missed != nodes.end()) {
        return withUnknown(missed->error->message, {});
    }
    const bool allFail = std::ranges::all_of(
        nodes, [](const NodeRecord& r) { return r.error.has_value() || !r.isInClusterFile(); });
    if (const auto unasked = std::ranges::find_if(nodes, &NodeRecord::cannotBeAsked);
        allFail && unasked != nodes.end()) {
        return withUnknown(
            Text::tr(silenceOf(unasked->error).ofAll),
            Text::layout("%1: %2").arg(evidence.nameOf(unasked->id), unasked->error->message));
    }
    std::optional<TimePoint> since; // when the last node fell silent
    std::optional<TimePoint> heard; // the newest answer from a reachable node
    for (const NodeRecord& record : nodes) {
        if (record.last) {
            since = std::max(since,
                             std::optional(record.failingSince.value_or(record.last->observedAt)));
        }
        if (record.isReachable()) {
            heard = std::max(heard, std::optional(record.last->observedAt));
        }
    }
    if (heard) {
        return withUnknown(Text::tr("The status is out of date"),
                           Text::tr("The last response was at %1").arg(clockText(*heard)));
    }
    if (!since) {
        return withUnknown(allFail ? whyNone(nodes) : Text::tr("No node has responded yet"), {});
    }
    return withUnknown(allFail ? whyNone(nodes) : Text::tr("No node is responding"),
                       Text::tr("No status has been received since %1").arg(clockText(*since)));
}

Sentence ofOne(const Assessment& a, const Text& out)
{
    const Text consequence =
        a.ready == 1
            ? Text::tr("This is the only node, so the service stops whenever it is offline")
        : a.state == ClusterState::Lost
            ? Text::tr("This is the only node, so the service is unavailable")
        : a.state == ClusterState::AtRisk // it just proved a majority of one
            ? Text::tr("This is the only node, and it is still serving for now")
            : Text::tr("This is the only node, so it is unknown whether the service is available");
    return {Text::tr("%1 of 1 node ready").arg(a.ready), Text::sentences({out, consequence})};
}

/// The sentences that follow the count of several voters.
TextList ofSeveral(const Evidence& evidence, const Assessment& a, const Text& out)
{
    const Text needed = quorumNeeds(a.majority);
    if (a.state == ClusterState::Lost) {
        return {Text::tr("Quorum is lost"), out,
                Text::tr("Service will resume when %n more voters are ready",
                         "Service will resume when %n more voter is ready", a.majority - a.ready)};
    }
    if (a.state == ClusterState::Unknown) {
        return {needed, out, Text::tr("It is unknown whether the cluster has quorum")};
    }
    if (a.margin < 0 && !evidence.haveMajority.empty()) {
        return {needed, out,
                Text::tr("%1 has contact with a majority, so the cluster is serving, but its fault "
                         "tolerance is unknown")
                    .arg(evidence.nameOf(evidence.haveMajority.front()))};
    }
    if (!a.proofMissing.isEmpty()) {
        return {
            out,
            Text::tr("There may be other voters, so assume that the cluster tolerates no failures"),
            Text::tr("Required to verify the voters: %1").arg(a.proofMissing)};
    }
    // A voter that we cannot judge may be ready after all.
    return {needed, out,
            a.margin == 0 && a.unknown > 0 ? Text::tr("One more failure may stop the cluster")
                                           : toleranceText(a.margin, a.ready < a.voters)};
}

Sentence countSentence(const Evidence& evidence, const Assessment& a, const Text& out)
{
    if (evidence.fresh.empty() || evidence.voters.empty()) {
        return cutOff(evidence);
    }
    if (const TextList& conflicts = evidence.inventoryConflicts; !conflicts.isEmpty()) {
        return {Text::tr("These hosts do not form one cluster"),
                Text::sentences(
                    {conflicts.first(), Text::tr("Edit the connection: list each member once, and "
                                                 "check the addresses in its settings")})};
    }
    if (!a.rules.empty()) {
        return rulesSentence(evidence, a, out);
    }
    if (a.voters == 1 && conditionOf(*evidence.fresh.front(), kManagedControlPlane) != nullptr) {
        return {a.ready == 1 ? Text::tr("The provider's control plane is ready")
                             : Text::tr("The provider's control plane is not ready"),
                Text::tr("Its voters are not visible to Quorate.")};
    }
    if (evidence.voters.size() == 1) {
        return ofOne(a, out);
    }
    return {votersReady(a.ready, a.voters, a.proofMissing.isEmpty()),
            Text::sentences(ofSeveral(evidence, a, out))};
}

} // namespace

Sentence makeSentence(const Evidence& evidence, const Assessment& a,
                      const std::vector<Judged>& judged, const std::vector<NodeId>& planned)
{
    if (isNotInstalled(a)) {
        return {a.service.headline, Text::tr("Install it, or check the list of hosts.")};
    }
    const Text out = whoIsOut(judged, planned);
    Sentence count = countSentence(evidence, a, out);
    if (a.service.headline.isEmpty()) {
        return count;
    }
    // With such a problem, the count does not tell how many failures the cluster tolerates.
    return {a.service.headline, Text::sentences({count.head, a.margin < 0 ? count.rest : out})};
}

} // namespace quorate::quorum::detail
