// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/alert/UpdateWatch.h"

#include "core/product/UpdateBoard.h"
#include "core/product/VersionOffers.h"

namespace quorate::service {
namespace {

// Package managers are slow to list updates.
constexpr Millis kUpdatesInterval = std::chrono::hours(1);
constexpr Millis kUpdatesIntervalMin = std::chrono::minutes(1); ///< a service may keep restarting

QString hostStatesOf(const ClusterStatus& status)
{
    QString states;
    for (const NodeRecord& node : status.snapshot->nodes) {
        if (node.isReachable() && node.last) {
            states += node.last->self.bootId + factOf(node.last->self, kPackageVersionFact);
        }
    }
    return states;
}

} // namespace

UpdateWatch::UpdateWatch(ClusterRegistry& clusters, UpgradeService& upgrades,
                         const RunService& runs, const Clock& clock, RefreshMark refreshMark)
    : m_clusters(clusters)
    , m_upgrades(upgrades)
    , m_runs(runs)
    , m_clock(clock)
    , m_refreshMark(std::move(refreshMark))
{
    connect(&clusters, &ClusterRegistry::statusChanged, this, &UpdateWatch::askIfDue,
            Qt::QueuedConnection);
}

const UpdateSurvey& UpdateWatch::of(const ClusterId& cluster) const
{
    static const UpdateSurvey none;
    const auto found = m_known.find(cluster);
    return found == m_known.end() ? none : found->second.survey;
}

void UpdateWatch::note(const ClusterId& cluster, const UpdateSurvey& survey)
{
    m_known[cluster].survey = survey;
    Q_EMIT changed();
}

void UpdateWatch::askIfDue(const ClusterId& cluster)
{
    ClusterService* service = m_clusters.service(cluster);
    if (service == nullptr || !service->platform().definition()) {
        return;
    }
    const StatusPtr status = service->status();
    Known& known = m_known[cluster];
    if (status->lease || m_runs.activeRun(cluster)) {
        known.askedAt = {};
        return;
    }
    if (known.isAsking || status->connection != ConnectionState::Connected) {
        return;
    }
    const QString states = hostStatesOf(*status);
    const QString mark = m_refreshMark ? m_refreshMark(cluster) : QString();
    const Millis interval = states == known.hostStates ? kUpdatesInterval : kUpdatesIntervalMin;
    if (mark == known.refreshMark && m_clock.now() - known.askedAt < interval) {
        return;
    }
    known.askedAt = m_clock.now();
    known.hostStates = states;
    known.refreshMark = mark;
    known.isAsking = listsUpdates(service->platform().capabilities());
    if (known.isAsking) {
        deliver(m_upgrades.updates(cluster, false), this,
                [this, cluster](const Result<UpdateSurvey>& survey) {
                    m_known[cluster].isAsking = false;
                    note(cluster, survey.value_or(UpdateSurvey()));
                });
    }
}

bool UpdateWatch::knows(const ClusterId& cluster) const
{
    return !of(cluster).empty() && product::doubtsAbout(of(cluster), m_clock.now()).isEmpty();
}

std::vector<Need> UpdateWatch::needs(const ClusterId& cluster) const
{
    std::vector<Need> all;
    const ClusterService* service = m_clusters.service(cluster);
    const auto add = [&](const QString& key, const Text& title, const TextList& parts) {
        if (const Text text = Text::sentences(parts); service != nullptr && !text.isEmpty()) {
            all.push_back({.id = cluster.value + QLatin1String("/updates/") + key,
                           .kind = Need::Kind::Updates,
                           .cluster = cluster,
                           .clusterName = service->status()->identity.name,
                           .severity = Severity::Info,
                           .title = title,
                           .text = text,
                           .action = Text::tr("Show updates"),
                           .target = QStringLiteral("updates")});
        }
    };
    for (const product::VersionOffer& offer : product::versionOffers(of(cluster))) {
        add(QStringList{offer.component.id, offer.latest(), offer.beyondSeries()}.join(u'/'),
            Text::tr("New version"), {offer.sentence()});
    }
    using product::PatchNews;
    const PatchNews news = product::patchNews(of(cluster), m_clock.now());
    add(QStringLiteral("security"), Text::tr("Security updates"),
        PatchNews{.securityUpdates = news.securityUpdates}.parts());
    add(QStringLiteral("reboot"), Text::tr("Reboot needed"),
        PatchNews{.reboots = news.reboots}.parts());
    add(QStringLiteral("unknown"), Text::tr("Updates unknown"),
        PatchNews{.unknownHosts = news.unknownHosts}.parts());
    return all;
}

} // namespace quorate::service
