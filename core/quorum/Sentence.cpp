// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/quorum/Evidence.h"

#include "core/domain/ControlPlane.h"
#include "core/quorum/Rules.h"

#include <QSet>

#include <algorithm>

namespace quorate::quorum::detail {
namespace {

struct Group {
    Predicate predicate;
    bool planned = false;
    QStringList names;
};

/// "node-2 and node-3 are down, node-4 is restarting (planned)": all voters that are not ready.
/// Empty if there are none.
QString whoIsOut(const std::vector<Judged>& judged, const std::vector<NodeId>& planned)
{
    std::vector<Group> groups;
    for (const Judged& one : judged) {
        if (one.verdict.state == VoterState::Ready) {
            continue;
        }
        const bool isPlanned = std::ranges::find(planned, one.verdict.node) != planned.end();
        auto group = std::ranges::find_if(groups, [&](const Group& g) {
            return g.predicate == one.predicate && g.planned == isPlanned;
        });
        if (group == groups.end()) {
            group = groups.insert(groups.end(), Group{one.predicate, isPlanned, {}});
        }
        group->names.append(one.verdict.name);
    }
    QStringList parts;
    for (const Group& group : groups) {
        parts.append(QStringLiteral("%1 %2%3").arg(
            joined(group.names),
            group.names.size() == 1 ? group.predicate.one : group.predicate.many,
            group.planned ? QStringLiteral(" (planned)") : QString()));
    }
    const bool allAlone =
        std::ranges::all_of(groups, [](const Group& g) { return g.names.size() == 1; });
    return allAlone ? joined(parts) : parts.join(QStringLiteral(", "));
}

/// For when every node fails. Names the cause if it is the same for all and is not just silence.
QString whyNone(const std::vector<NodeRecord>& nodes)
{
    QSet<QString> causes;
    for (const NodeRecord& record : nodes) {
        if (record.error || !record.address.isEmpty()) {
            causes.insert(silenceOf(record.error).ofAll);
        }
    }
    return causes.size() == 1 ? *causes.cbegin() : silenceOf({}).ofAll;
}

/// The sentence for when there is no fresh answer. It claims nothing about the cluster's state.
Sentence cutOff(const Evidence& evidence)
{
    const auto& nodes = evidence.snapshot->nodes;
    if (nodes.empty()) {
        return {Text::tr("No node is known"),
                Text::tr(", so nothing can be said about the cluster.")};
    }
    const bool allFail = std::ranges::all_of(nodes, [](const NodeRecord& r) {
        return r.error.has_value() || (!r.last && !r.attemptedAt && r.address.isEmpty());
    });
    std::optional<TimePoint> since; // when the last node fell silent
    for (const NodeRecord& record : nodes) {
        if (record.last) {
            since = std::max(since,
                             std::optional(record.failingSince.value_or(record.last->observedAt)));
        }
    }
    std::optional<TimePoint> heard; // the newest answer from a reachable node
    for (const NodeRecord& record : nodes) {
        if (record.isReachable()) {
            heard = std::max(heard, std::optional(record.last->observedAt));
        }
    }
    if (heard) {
        return {Text::tr("The last answers are old"),
                Text::tr(": they are from %1. It is not known how the cluster is now.")
                    .arg(clockText(*heard))};
    }
    const QString head = allFail ? whyNone(nodes) : Text::tr("No node has answered");
    if (!since) {
        return {allFail ? head : head + QStringLiteral(" yet"),
                Text::tr(". It is not known how the cluster is.")};
    }
    return {head, Text::tr(" since %1. This says nothing about the cluster itself.")
                      .arg(clockText(*since))};
}

Sentence ofOne(const Assessment& a, const QString& out)
{
    const QString head = Text::tr("%1 of 1 node ready").arg(a.ready);
    if (a.ready == 1) {
        return {head,
                Text::tr(". It is the only node: while it is out there is no service.")};
    }
    const QString consequence =
        a.state == ClusterState::Lost
            ? Text::tr(". It is the only node: there is no service.")
        : a.state == ClusterState::AtRisk // it just proved a majority of one
            ? Text::tr(". It is the only node: it serves for now, but is not ready.")
            : Text::tr(". It is the only node: it is not known whether there is service.");
    return {head, QStringLiteral(": ") + out + consequence};
}

QString howManyMayFail(const Assessment& a)
{
    const bool somebodyOut = a.ready < a.voters;
    const QString more = somebodyOut ? QStringLiteral(" more") : QString();
    if (a.margin == 0) {
        // A voter that we cannot judge may be ready after all.
        return Text::tr("One%1 failure %2 the cluster.")
            .arg(more, a.unknown > 0 ? Text::tr("may stop") : QStringLiteral("stops"));
    }
    return Text::tr("%1%2 %3 may fail without stopping the cluster.")
        .arg(capital(countWord(a.margin)), more,
             a.margin == 1 ? QStringLiteral("node") : QStringLiteral("nodes"));
}

/// Less than a majority answers us, but one node has just proved that a majority exists.
QString provedElsewhere(const Evidence& evidence, const QString& out)
{
    const QString name = evidence.nameOf(evidence.haveMajority.front());
    return Text::tr("; %1. The cluster serves, for %2 has contact with a majority; how many "
                          "may fail is not known.")
        .arg(out, name);
}

} // namespace

Sentence makeSentence(const Evidence& evidence, const Assessment& a,
                      const std::vector<Judged>& judged, const std::vector<NodeId>& planned)
{
    if (evidence.fresh.empty() || a.voters == 0) {
        return cutOff(evidence);
    }
    const QString out = whoIsOut(judged, planned);
    if (const QStringList& conflicts = evidence.inventoryConflicts; !conflicts.isEmpty()) {
        return {Text::tr("These hosts do not match one cluster"),
                Text::tr(": %1. Connect again with each member listed once.")
                    .arg(conflicts.first())};
    }
    if (!a.rules.empty()) {
        return rulesSentence(evidence, a, out);
    }
    if (a.voters == 1 && conditionOf(*evidence.fresh.front(), kManagedControlPlane) != nullptr) {
        return {a.ready == 1 ? Text::tr("The provider's control plane is ready")
                             : Text::tr("The provider's control plane is not ready"),
                Text::tr(". Its voters cannot be seen from here.")};
    }
    if (a.voters == 1) {
        return ofOne(a, out);
    }
    const QString head = (a.proofMissing.isEmpty() ? Text::tr("%1 of %2 voters ready")
                                                   : Text::tr("%1 of %2 known voters ready"))
                             .arg(a.ready)
                             .arg(a.voters);
    const QString needed = Text::tr(", %1 needed").arg(a.majority);
    const int lacking = a.majority - a.ready;
    switch (a.state) {
    case ClusterState::Quorate:
    case ClusterState::AtRisk:
        if (a.margin < 0 && !evidence.haveMajority.empty()) {
            return {head, needed + provedElsewhere(evidence, out)};
        }
        if (!a.proofMissing.isEmpty()) {
            return {head, (out.isEmpty() ? out : QStringLiteral(", ") + out)
                              + Text::tr(". Nothing proves that nobody else votes, so none "
                                               "may fail. Connect with %1 to prove it.")
                                    .arg(a.proofMissing)};
        }
        return {head, QStringLiteral("%1%2. %3")
                          .arg(needed, out.isEmpty() ? out : QStringLiteral(", ") + out,
                               howManyMayFail(a))};
    case ClusterState::Lost:
        return {
            head,
            Text::tr(
                "%1: the cluster has lost its majority. %2. It serves again when %3 more %4 ready.")
                .arg(needed, out, countWord(lacking),
                     lacking == 1 ? Text::tr("voter is") : Text::tr("voters are"))};
    case ClusterState::Unknown: break;
    }
    return {head, Text::tr("%1: it is not known whether the cluster has its majority. %2.")
                      .arg(needed, out)};
}

} // namespace quorate::quorum::detail
