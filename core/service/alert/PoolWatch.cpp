// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/alert/PoolWatch.h"

namespace quorate::service {
namespace {

constexpr Millis kPoolsEvery = std::chrono::minutes(1);
constexpr int kNearlyFullPercent = 80;
const QString kFull = QStringLiteral("/full");

} // namespace

QString nearlyFullId(const QString& id)
{
    return id.endsWith(kFull) ? id.chopped(kFull.size()) : id;
}

std::vector<Need> poolNeeds(const std::vector<platform::PoolLevel>& levels,
                            const ClusterId& cluster, const QString& clusterName)
{
    std::vector<Need> needs;
    for (const platform::PoolLevel& level : levels) {
        if (level.licences <= 0 || level.inUse * 100 < level.licences * kNearlyFullPercent) {
            continue;
        }
        const bool isFull = level.inUse >= level.licences;
        Need& need = needs.emplace_back();
        need.id = QStringLiteral("%1/pool/%2").arg(cluster.value, level.pool)
                  + (isFull ? kFull : QString());
        need.kind = Need::Kind::Pool;
        need.cluster = cluster;
        need.clusterName = clusterName;
        need.title = isFull ? Text::tr("Pool full") : Text::tr("Pool nearly full");
        need.text = Text::tr("The limit for %1 is %2.").arg(level.pool, level.licences);
        need.action = Text::tr("Show metering");
        need.target = QStringLiteral("metering");
    }
    return needs;
}

PoolWatch::PoolWatch(ClusterRegistry& clusters, QObject* parent)
    : QObject(parent)
    , m_clusters(clusters)
{
    connect(&m_timer, &QTimer::timeout, this, &PoolWatch::look);
    m_timer.start(kPoolsEvery);
}

std::vector<Need> PoolWatch::needs(const ClusterId& cluster) const
{
    const auto found = m_needs.find(cluster);
    return found == m_needs.end() ? std::vector<Need>() : found->second;
}

void PoolWatch::look()
{
    for (const ClusterId& id : m_clusters.clusters()) {
        ClusterService* service = m_clusters.service(id);
        if (service == nullptr) {
            continue;
        }
        deliver(platform::askOffered<platform::Metering>(
                    service->platform(), [](platform::Metering& of) { return of.poolsNow({}); }),
                this,
                [this, id, name = service->status()->identity.name](
                    const Result<std::vector<platform::PoolLevel>>& levels) {
                    const std::vector<Need> before = needs(id);
                    if (levels) {
                        m_needs[id] = poolNeeds(*levels, id, name);
                    } else {
                        m_needs.erase(id);
                    }
                    if (needs(id) != before) {
                        Q_EMIT changed();
                    }
                });
    }
}

} // namespace quorate::service
