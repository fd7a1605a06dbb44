// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/commands/monitor/MetricsFile.h"

#include "core/base/NewFile.h"
#include "core/service/alert/Alerts.h"
#include "core/service/alert/Metrics.h"
#include "core/service/alert/UpdateWatch.h"
#include "core/service/cluster/KnownClusters.h"

namespace quorate::ctl {

MetricsFile::MetricsFile(service::Services& services, QString path, QObject* parent)
    : QObject(parent)
    , m_services(services)
    , m_path(std::move(path))
    , m_backups(services.clusters(), services.clock(), services.home())
{}

Result<void> MetricsFile::write()
{
    service::ClusterRegistry& registry = m_services.clusters();
    m_backups.keepUp();
    const service::DistinctNames names(registry);
    std::vector<service::MeasuredCluster> clusters;
    for (const ClusterId& id : registry.clusters()) {
        const service::StatusPtr status = registry.service(id)->status();
        const auto* backups = m_backups.of(id);
        clusters.push_back({names.of(status->identity), status, m_services.updates().of(id),
                            backups != nullptr ? *backups : std::vector<product::Backup>()});
    }
    return saveFile(m_path,
                    service::metricsText(clusters, *m_services.certificates().board(),
                                         m_services.clock().now(), m_services.alerts().state()),
                    Readers::Usual);
}

} // namespace quorate::ctl
