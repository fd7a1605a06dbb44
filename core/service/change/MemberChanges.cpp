// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/change/MemberChanges.h"

#include "core/platform/feature/Members.h"

namespace quorate::service {
namespace {

QString memberName(const ClusterStatus& status, const NodeId& id)
{
    const NodeRecord* record = status.snapshot->node(id);
    return record == nullptr || record->name.isEmpty() ? id.value : record->name;
}

/// Checks the forecast for the remaining steps against a fresh status.
std::function<std::optional<Error>(const ClusterStatus&)> refusalOf(const MemberWish& wish)
{
    return [wish](const ClusterStatus& fresh) -> std::optional<Error> {
        const QString refusal = forecastOf(wish, fresh).refusal();
        if (refusal.isEmpty()) {
            return std::nullopt;
        }
        return makeError(
            ErrorKind::Precondition, QStringLiteral("members-refused"), refusal,
            Text::tr("Fix that first, then start again: anything already done is skipped"));
    };
}

/// Checks the whole change, so that no member is removed for a newcomer that cannot join.
ChangeStep removeMemberStep(const MemberWish& wish, const QString& name, ClusterService& cluster)
{
    const NodeId id = *wish.leaving;
    const auto members = cluster.platform().offered<platform::Members>();
    ChangeStep step;
    step.title = Text::tr("Remove %1 from the cluster").arg(name);
    step.request = members ? (*members)->removalRequests(id) : QString();
    step.refusal = refusalOf(wish);
    step.send = [id](platform::Platform& platform, const platform::IdempotencyKey& key,
                     const std::stop_token& stop) {
        return platform::askOffered<platform::Members>(
            platform, [&](platform::Members& of) { return of.removeMember(id, key, stop); });
    };
    return step;
}

ChangeStep joinStep(const quorum::Candidate& newcomer, ClusterService& cluster)
{
    const auto members = cluster.platform().offered<platform::Members>();
    ChangeStep step;
    step.title = Text::tr("Join %1 to the cluster").arg(newcomer.name);
    step.request = members ? (*members)->joinRequests(newcomer.id) : QString();
    step.refusal = refusalOf({.newcomer = newcomer});
    step.send = [id = newcomer.id](platform::Platform& platform,
                                   const platform::IdempotencyKey& key,
                                   const std::stop_token& stop) {
        return platform::askOffered<platform::Members>(
            platform, [&](platform::Members& of) { return of.join(id, key, stop); });
    };
    return step;
}

} // namespace

quorum::MemberForecast forecastOf(const MemberWish& wish, const ClusterStatus& status)
{
    return quorum::forecastMembers(*status.snapshot, status.assessedAt, wish.leaving,
                                   wish.newcomer);
}

Change changeMembers(const MemberWish& wish, ClusterService& cluster)
{
    const StatusPtr shown = cluster.status();
    const ClusterStatus& status = *shown;
    Change change;
    QStringList lines;
    for (const quorum::MemberMoment& moment : forecastOf(wish, status).moments) {
        lines.append(QStringLiteral("%1: %2").arg(moment.when, moment.sentence));
    }
    for (const quorum::MemberCheck& check : forecastOf(wish, status).checks) {
        if (check.verdict == quorum::Verdict::Unknown) { // for the operator to judge
            lines.append(check.text + QLatin1Char('.'));
        }
    }
    change.consequence = lines.join(QLatin1Char('\n'));
    change.destructive = wish.leaving.has_value();
    QString name;
    if (wish.leaving) {
        name = memberName(status, *wish.leaving);
        change.title = Text::tr("Remove %1").arg(name);
        change.steps.push_back(removeMemberStep(wish, name, cluster));
    }
    if (wish.newcomer) {
        change.title = wish.leaving
                           ? Text::tr("Replace %1 with %2").arg(name, wish.newcomer->name)
                           : Text::tr("Join %1").arg(wish.newcomer->name);
        change.steps.push_back(joinStep(*wish.newcomer, cluster));
    }
    return change;
}

} // namespace quorate::service
