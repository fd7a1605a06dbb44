// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/commands/monitor/MetricsFile.h"

#include "core/base/PlainFile.h"
#include "core/service/alert/Metrics.h"
#include "core/service/cluster/KnownClusters.h"

namespace quorate::ctl {
namespace {

constexpr Millis kUpdatesInterval = std::chrono::hours(1); ///< docs/limits.md

} // namespace

MetricsFile::MetricsFile(service::Services& services, QString path, QObject* parent)
    : QObject(parent)
    , m_services(services)
    , m_path(std::move(path))
    , m_backups(services.clusters(), services.clock(), services.home())
{}

const UpdateSurvey& MetricsFile::updatesOf(const service::ClusterStatus& status)
{
    const TimePoint now = m_services.clock().now();
    Updates& known = m_updates[status.identity.id];
    if (now >= known.dueAt && status.connection == service::ConnectionState::Connected
        && !m_services.runs().activeRun(status.identity.id)) {
        known.dueAt = now + kUpdatesInterval;
        deliver(m_services.upgrades().updates(status.identity.id, false), this,
                [&known](const Result<UpdateSurvey>& survey) {
                    known.survey = survey.value_or(UpdateSurvey());
                });
    }
    return known.survey;
}

Result<void> MetricsFile::write()
{
    service::ClusterRegistry& registry = m_services.clusters();
    m_backups.keepUp();
    std::vector<service::MeasuredCluster> clusters;
    for (const ClusterId& id : registry.clusters()) {
        const service::StatusPtr status = registry.service(id)->status();
        const auto* backups = m_backups.of(id);
        clusters.push_back({service::distinctName(registry, status->identity), status,
                            updatesOf(*status),
                            backups != nullptr ? *backups : std::vector<product::Backup>()});
    }
    return savePlainFile(m_path, service::metricsText(clusters, *m_services.certificates().board(),
                                                      m_services.clock().now()));
}

} // namespace quorate::ctl
