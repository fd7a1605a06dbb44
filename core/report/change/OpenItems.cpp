// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/domain/Exclusions.h"
#include "core/product/PendingFixes.h"
#include "core/product/UpdateBoard.h"
#include "core/report/ReportText.h"
#include "core/report/change/Summary.h"
#include "core/rollout/RolloutWords.h"
#include "core/rollout/Setbacks.h"

#include <QJsonArray>

#include <algorithm>
#include <set>

namespace quorate::report::change {
namespace {

QString whyPending(const PackageUpdate& update, const QStringList& excluded)
{
    if (isExcluded(update.name, excluded)) {
        return u"excluded"_s;
    }
    switch (update.state) {
    case PackageUpdate::State::Held: return u"held back"_s;
    case PackageUpdate::State::Blocked: return u"blocked"_s;
    case PackageUpdate::State::Ready: break;
    }
    return u"pending"_s;
}

void addSecurityFixes(QJsonArray& open, const ClusterState& cluster)
{
    std::map<QString, QString> reasons; // by package
    for (const HostUpdates& host : cluster.updates) {
        for (const PackageUpdate& update : host.updates) {
            if (update.isSecurity) {
                reasons.try_emplace(update.name, whyPending(update, cluster.excluded));
            }
        }
    }
    std::map<QString, TimePoint> since;
    for (const product::MissingFix& fix : product::missingFixes(cluster.updates)) {
        since[fix.package] = fix.since;
        reasons.try_emplace(fix.package, u"pending when last seen"_s);
    }
    std::map<QString, QStringList> packages;
    std::map<QString, std::set<TimePoint>> times;
    for (const auto& [package, reason] : reasons) {
        packages[reason] << package;
        if (since.contains(package)) {
            times[reason].insert(since.at(package));
        }
    }
    for (const auto& [reason, names] : packages) {
        const QString age =
            times.contains(reason)
                ? u". The oldest was first seen at "_s + detail::timeText(*times.at(reason).begin())
                : QString();
        open << openItem(u"security"_s,
                         counted(names.size(), u"security fix"_s, u"security fixes"_s) + u' '
                             + reason,
                         names.join(u", ") + age);
    }
}

void addUpdateDoubts(QJsonArray& open, const ClusterState& cluster, TimePoint now)
{
    const TextList doubts = product::doubtsAbout(cluster.updates, now);
    if (cluster.updates.empty()) {
        open << openItem(u"unknown"_s, u"Security fixes unknown"_s, cluster.whyUnknown.english());
    } else if (!doubts.isEmpty()) {
        open << openItem(u"unknown"_s,
                         u"Security fixes unknown on "_s + counted(doubts.size(), u"host"_s),
                         english(doubts).join(u' '));
    }
    QStringList unclassified;
    QStringList reboots;
    for (const HostUpdates& host : cluster.updates) {
        unclassified += host.unclassified;
        if (host.needsReboot()) {
            reboots << host.node.value;
        }
    }
    unclassified.removeDuplicates();
    if (!unclassified.isEmpty()) {
        open << openItem(u"unknown"_s, counted(unclassified.size(), u"unclassified update"_s),
                         product::unclassifiedText(unclassified.size()).english());
    }
    if (!reboots.isEmpty()) {
        open << openItem(u"reboot"_s, u"Reboot needed on "_s + counted(reboots.size(), u"host"_s),
                         reboots.join(u", "));
    }
}

void addMember(QJsonArray& open, const rollout::Member& member, const QString& rollout,
               const Objects& parts)
{
    const auto isCovered = [&member](const QJsonObject& part) {
        return std::ranges::contains(member.runs, part[u"run"].toString(), &RunId::value);
    };
    if (member.state != rollout::Member::State::Done) {
        const bool isSkipped = member.state == rollout::Member::State::Skipped;
        const QString state =
            (isSkipped ? Text::join({stateText(member), member.outcome}, ": ") : stateText(member))
                .english();
        open << openItem(u"rollout"_s, isSkipped ? state : u"Rollout not done: "_s + state,
                         u"In rollout %1: %2"_s.arg(rollout, state));
    } else if (!member.runs.empty() && std::ranges::none_of(parts, isCovered)) {
        open << openItem(
            u"rollout"_s, u"Its run is not in this report"_s,
            u"Rollout %1 changed it with run %2"_s.arg(rollout, member.runs.back().value));
    }
}

void addSetback(QJsonArray& open, const rollout::Rollout& rollout, const rollout::Member& member)
{
    const Text setback = setbackText(rollout, member);
    if (setback.isEmpty()) {
        return;
    }
    TextList details;
    for (const rollout::Finding& finding : brokenSoaksOf(rollout, member)) {
        details.append(finding.text);
    }
    details.append(leavingOf(member).value_or(rollout::Note()).text);
    open << openItem(
        u"rollout"_s, setback.english(),
        u"In rollout %1: %2"_s.arg(rollout.id.value, Text::sentences(details).english()));
}

/// Only the newest rollout that names the cluster counts.
void addRolloutItem(QJsonArray& open, const ClusterId& cluster, const Input& input)
{
    for (const rollout::Rollout& each : input.rollouts) {
        const auto absent = std::ranges::find(each.absent, cluster, &rollout::Absentee::cluster);
        if (absent != each.absent.end()) {
            const QString reason = absent->reason.english();
            open << openItem(u"rollout"_s, u"Not in the rollout: "_s + reason,
                             u"It took no part in rollout %1: %2"_s.arg(each.id.value, reason));
            return;
        }
        for (const rollout::Wave& wave : each.waves) {
            const auto member = std::ranges::find(wave.members, cluster, &rollout::Member::cluster);
            if (member != wave.members.end()) {
                addSetback(open, each, *member);
                addMember(open, *member, each.id.value, input.parts);
                return;
            }
        }
    }
}

} // namespace

QJsonObject openItem(const QString& kind, const QString& summary, const QString& detail)
{
    return {{u"kind"_s, kind}, {u"summary"_s, summary}, {u"detail"_s, detail}};
}

QJsonObject clusterOf(const ClusterState& cluster, const Input& input)
{
    const TimePoint now = input.maker.madeAt;
    QJsonArray open;
    addRolloutItem(open, cluster.id, input);
    for (const Text& run : cluster.unfinished) {
        open << openItem(u"other-run"_s, u"Another run is unfinished"_s, run.english());
    }
    if (!cluster.cleanup.isEmpty()) {
        open << openItem(u"cleanup"_s, counted(cluster.cleanup.size(), u"cleanup task"_s),
                         english(cluster.cleanup).join(u"; "));
    }
    addSecurityFixes(open, cluster);
    if (!cluster.isSimulated) {
        addUpdateDoubts(open, cluster, now);
    }
    QJsonObject hosts;
    for (const auto& [node, key] : cluster.hosts) {
        hosts[node.value] = key;
    }
    const auto indexedAt = product::patchNews(cluster.updates, now).indexedAt;
    return {{u"id"_s, cluster.id.value},
            {u"name"_s, cluster.name},
            {u"environment"_s, toString(cluster.environment)},
            {u"nodes"_s, hosts},
            {u"indexedAt"_s, indexedAt ? QJsonValue(toIso(*indexedAt)) : QJsonValue()},
            {u"open"_s, open}};
}

} // namespace quorate::report::change
