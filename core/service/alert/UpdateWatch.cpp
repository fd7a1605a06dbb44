// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/alert/UpdateWatch.h"

#include "core/domain/PlatformFacts.h"
#include "core/product/UpdateBoard.h"
#include "core/product/VersionOffers.h"
#include "core/service/cluster/Environments.h"
#include "core/service/cluster/StatusWords.h"
#include "core/service/plan/HostReadings.h"

#include <algorithm>

namespace quorate::service {
namespace {

// Package managers are slow to list updates.
constexpr Millis kUpdatesInterval = std::chrono::hours(1);
constexpr Millis kUpdatesIntervalMin = std::chrono::minutes(1); ///< a service may keep restarting
constexpr Millis kEstateAgeMax = std::chrono::minutes(1);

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

/// A host that cannot be asked is unknown, but still lacks at least what it lacked.
UpdateSurvey withEarlierLists(UpdateSurvey hosts, const UpdateSurvey& earlier)
{
    for (HostUpdates& host : hosts) {
        const auto before = std::ranges::find(earlier, host.node, &HostUpdates::node);
        if (!host.problem.isEmpty() && host.installed.isEmpty() && before != earlier.end()) {
            host.updates = before->updates;
            host.pendingSince = before->pendingSince;
        }
    }
    return hosts;
}

/// Lets all hosts share the names and versions of their packages, and alike hosts the whole list.
void shareInstalled(UpdateSurvey& hosts, QSet<QString>& words)
{
    words.removeIf([](const QString& word) { return word.isDetached(); });
    const HostUpdates* before = nullptr;
    for (HostUpdates& host : hosts) {
        QMap<QString, QString> installed;
        QHash<QString, TimePoint> installedAt;
        for (auto one = host.installed.cbegin(); one != host.installed.cend(); ++one) {
            const QString name = *words.insert(one.key());
            installed.insert(installed.cend(), name, *words.insert(one.value()));
            if (host.installedAt.contains(name)) {
                installedAt.insert(name, host.installedAt.value(name));
            }
        }
        host.installed =
            before != nullptr && before->installed == installed ? before->installed : installed;
        host.installedAt = installedAt;
        before = &host;
    }
}

} // namespace

UpdateWatch::UpdateWatch(ClusterRegistry& clusters, UpgradeService& upgrades,
                         const RunService& runs, const Clock& clock, RefreshMark refreshMark,
                         Neighbours neighbours)
    : m_clusters(clusters)
    , m_upgrades(upgrades)
    , m_runs(runs)
    , m_clock(clock)
    , m_refreshMark(std::move(refreshMark))
    , m_neighbours(std::move(neighbours))
{
    connect(&clusters, &ClusterRegistry::statusChanged, this, &UpdateWatch::follow,
            Qt::QueuedConnection);
    connect(&clusters, &ClusterRegistry::clustersChanged, this, &UpdateWatch::forgetRemoved);
}

const UpdateSurvey& UpdateWatch::of(const ClusterId& cluster) const
{
    static const UpdateSurvey none;
    const auto found = m_known.find(cluster);
    return found == m_known.end() ? none : found->second.survey;
}

void UpdateWatch::note(const ClusterId& cluster, const UpdateSurvey& survey)
{
    take(cluster, survey);
}

void UpdateWatch::take(const ClusterId& cluster, const Result<UpdateSurvey>& survey)
{
    Known& known = m_known[cluster];
    known.survey = withEarlierLists(survey.value_or(UpdateSurvey()), known.survey);
    known.failure = survey ? Text() : survey.error().message;
    if (survey) {
        known.missing = product::missingFixes(known.survey);
        shareInstalled(known.survey, m_words);
    }
    announceChange();
}

void UpdateWatch::announceChange()
{
    m_estate.reset();
    Q_EMIT changed();
}

void UpdateWatch::forgetRemoved()
{
    const std::vector<ClusterId> present = m_clusters.clusters();
    std::erase_if(m_known, [&present](const auto& entry) {
        return std::ranges::find(present, entry.first) == present.end();
    });
    announceChange();
}

void UpdateWatch::follow(const ClusterId& cluster)
{
    ClusterService* service = m_clusters.service(cluster);
    if (service == nullptr) {
        return;
    }
    const StatusPtr status = service->status();
    const QStringList settings =
        QStringList{status->identity.name, toString(status->identity.environment)}
        + service->clusterFile().excludedPackages
        + nodeNamesIf(*status->snapshot,
                      [](const NodeRecord& node) { return node.error.has_value(); });
    if (std::exchange(m_known[cluster].settings, settings) != settings) {
        announceChange();
    }
    if (!service->platform().definition()) {
        return;
    }
    Known& known = m_known[cluster];
    known.partlySince = status->connection == ConnectionState::Partly
                            ? std::optional(known.partlySince.value_or(m_clock.now()))
                            : std::nullopt;
    if (status->lease || m_runs.activeRun(cluster)) {
        known.askedAt = {};
        return;
    }
    if (known.activity != Activity::Idle || !isDue(*status, known)) {
        return;
    }
    ask(*service, Activity::Asking);
    if (!m_neighbours || activityOf(cluster) == Activity::Idle) {
        return;
    }
    for (const ClusterId& id : m_neighbours(*service)) {
        ClusterService* other = m_clusters.service(id);
        if (other != nullptr && activityOf(id) == Activity::Idle && mayAsk(*other)) {
            ask(*other, Activity::Asking);
        }
    }
}

bool UpdateWatch::mayAsk(ClusterService& cluster) const
{
    const StatusPtr status = cluster.status();
    return cluster.platform().definition() && !status->lease
           && !m_runs.activeRun(status->identity.id)
           && status->connection != ConnectionState::NeedsPassword
           && status->connection != ConnectionState::NeedsTrust;
}

bool UpdateWatch::isDue(const ClusterStatus& status, const Known& known) const
{
    const TimePoint now = m_clock.now();
    const bool isWhole = status.connection == ConnectionState::Connected;
    // A host that stays away must not hide the updates of the others.
    if (!isWhole && now - known.partlySince.value_or(now) < kUpdatesIntervalMin) {
        return false;
    }
    const bool hasChanged = isWhole && hostStatesOf(status) != known.hostStates;
    return now - known.askedAt >= (hasChanged ? kUpdatesIntervalMin : kUpdatesInterval)
           || (m_refreshMark && m_refreshMark(status.identity.id) != known.refreshMark);
}

void UpdateWatch::ask(ClusterService& cluster, Activity activity)
{
    const StatusPtr status = cluster.status();
    const ClusterId id = status->identity.id;
    const auto mark = [this, id] { return m_refreshMark ? m_refreshMark(id) : QString(); };
    Known& known = m_known[id];
    known.askedAt = m_clock.now();
    known.hostStates = hostStatesOf(*status);
    known.refreshMark = mark();
    if (!whyNotCovered(id).isEmpty()) {
        return;
    }
    known.activity = activity;
    known.request = ++m_requests;
    const bool wasWhole = status->connection == ConnectionState::Connected;
    deliver(
        m_upgrades.updates(id, activity == Activity::Refreshing), this,
        [this, id, mark, wasWhole, request = known.request](const Result<UpdateSurvey>& survey) {
            const auto found = m_known.find(id);
            const ClusterService* service = m_clusters.service(id);
            if (service == nullptr || found == m_known.end() || found->second.request != request) {
                return;
            }
            // Neither its own refresh nor its first poll is a reason to ask again.
            if (std::exchange(found->second.activity, Activity::Idle) == Activity::Refreshing) {
                found->second.refreshMark = mark();
            }
            if (!wasWhole && survey && product::doubtsAbout(*survey, m_clock.now()).isEmpty()) {
                found->second.hostStates = hostStatesOf(*service->status());
            }
            take(id, survey);
            Q_EMIT activityChanged(id);
        });
    Q_EMIT activityChanged(id);
}

void UpdateWatch::refreshAll()
{
    for (const ClusterId& id : m_clusters.clusters()) {
        ClusterService* cluster = m_clusters.service(id);
        if (cluster != nullptr && activityOf(id) != Activity::Refreshing && mayAsk(*cluster)) {
            ask(*cluster, cluster->status()->readOnly ? Activity::Asking : Activity::Refreshing);
        }
    }
}

UpdateWatch::Activity UpdateWatch::activityOf(const ClusterId& cluster) const
{
    const auto found = m_known.find(cluster);
    return found == m_known.end() ? Activity::Idle : found->second.activity;
}

qsizetype UpdateWatch::refreshingCount() const
{
    return std::ranges::count(m_known, Activity::Refreshing,
                              [](const auto& entry) { return entry.second.activity; });
}

Text UpdateWatch::whyNotCovered(const ClusterId& cluster) const
{
    ClusterService* service = m_clusters.service(cluster);
    if (service == nullptr || !of(cluster).empty()
        || listsUpdates(service->platform().capabilities())) {
        return {};
    }
    const StatusPtr status = service->status();
    if (factsOf(status->identity.platform).hasDefinitions && !service->platform().definition()
        && status->connectionError) {
        return {}; // without its definition, its updates are unknown
    }
    Text why = Text::tr("%1 is an appliance, and has its own upgrade");
    if (status->practice || service->clusterFile().practice) {
        why = Text::tr("%1 is a practice cluster, and has no operating system to patch");
    } else if (factsOf(status->identity.platform).drainMovesPods) {
        why = Text::tr("%1 is reached through an API that does not list its hosts' updates");
    }
    return Text::sentences({why.arg(status->identity.name)});
}

product::EstateCluster UpdateWatch::inEstate(ClusterService& cluster) const
{
    const StatusPtr status = cluster.status();
    const ClusterIdentity& identity = status->identity;
    product::EstateCluster one{.id = identity.id,
                               .name = identity.name,
                               .system = identity.system.id,
                               .environment = identity.environment,
                               .excluded = cluster.clusterFile().excludedPackages,
                               .notCovered = whyNotCovered(identity.id),
                               .hosts = of(identity.id),
                               .machines = hostKeys(*status->snapshot)};
    for (HostUpdates& host : one.hosts) {
        const NodeRecord* node = status->snapshot->node(host.node);
        if (node != nullptr && node->error && host.problem.isEmpty()) {
            host.problem = node->error->message; // its list is from before that
        }
        if (node == nullptr || !node->last) {
            continue;
        }
        for (const HostPackage& package : host.packages) {
            const QString& id = package.component.id;
            const NodeSelf& self = node->last->self;
            const bool isMain = &package == &host.packages.front() && !self.version.isNull();
            const QString version =
                isMain ? self.version.toString() : factOf(self, kComponentPrefix + id);
            if (!version.isEmpty()) {
                one.running[{host.node, id}] = version;
            }
        }
    }
    if (!one.hosts.empty()) {
        return one;
    }
    Text problem = status->connectionError ? status->connectionError->message
                                           : Text::tr("The host has not answered yet");
    if (const auto known = m_known.find(identity.id);
        known != m_known.end() && !known->second.failure.isEmpty()) {
        problem = known->second.failure;
    }
    for (const NodeRecord& node : status->snapshot->nodes) {
        one.hosts.push_back({.node = node.id, .problem = problem});
    }
    return one;
}

std::shared_ptr<const product::EstateUpdates> UpdateWatch::estate() const
{
    const TimePoint now = m_clock.now();
    if (m_estate && now - m_estateAt < kEstateAgeMax) {
        return m_estate;
    }
    std::vector<product::EstateCluster> clusters;
    for (const ClusterId& id : m_clusters.clusters()) {
        if (ClusterService* cluster = m_clusters.service(id)) {
            clusters.push_back(inEstate(*cluster));
        }
    }
    m_estateAt = now;
    m_estate =
        std::make_shared<const product::EstateUpdates>(product::estateUpdates(clusters, now));
    return m_estate;
}

std::vector<Need> UpdateWatch::overdueNeeds(const ClusterId& cluster) const
{
    const auto known = m_known.find(cluster);
    const Text text = known == m_known.end()
                          ? Text()
                          : product::overdueText(known->second.missing, m_clock.now());
    const ClusterService* service = text.isEmpty() ? nullptr : m_clusters.service(cluster);
    if (service == nullptr || !countsAsProduction(service->status()->identity.environment)) {
        return {};
    }
    return {{.id = cluster.value + QLatin1String("/overdue-fixes"),
             .cluster = cluster,
             .clusterName = service->status()->identity.name,
             .title = Text::tr("Security fix overdue"),
             .text = text,
             .action = Text::tr("Show updates"),
             .target = QStringLiteral("updates"),
             .since = known->second.missing.front().dueAt}};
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
    // A host that does not answer has an alert of its own.
    if (service != nullptr && service->status()->connection != ConnectionState::Partly) {
        add(QStringLiteral("unknown"), Text::tr("Updates unknown"),
            PatchNews{.unknownHosts = news.unknownHosts}.parts());
    }
    return all;
}

} // namespace quorate::service
