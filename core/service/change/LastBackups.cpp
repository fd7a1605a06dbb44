// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/change/LastBackups.h"

#include "core/platform/feature/KeptBackups.h"
#include "core/service/change/BackupChanges.h"

namespace quorate::service {
namespace {

constexpr Millis kAskEvery = std::chrono::minutes(1); ///< our own choice

} // namespace

LastBackups::LastBackups(ClusterRegistry& clusters, const Clock& clock, QString home,
                         QObject* parent)
    : QObject(parent)
    , m_clusters(clusters)
    , m_clock(clock)
    , m_home(std::move(home))
{}

void LastBackups::keepUp()
{
    const TimePoint now = m_clock.now();
    for (const ClusterId& id : m_clusters.clusters()) {
        ClusterService* cluster = m_clusters.service(id);
        const Known& known = m_known[id];
        // A platform offers nothing before sign-in. This check is local, so it is cheap.
        if (cluster != nullptr && !known.isAsking
            && (!known.askedAt || now - *known.askedAt >= kAskEvery)
            && cluster->platform().offered<platform::KeptBackups>()) {
            ask(id, *cluster);
        }
    }
}

void LastBackups::ask(const ClusterId& id, ClusterService& cluster)
{
    Known& known = m_known[id];
    known.isAsking = true;
    known.askedAt = m_clock.now();
    const QString folder = backupFolder(m_home, cluster.status()->identity);
    deliver(lookAtBackups(cluster, folder), this,
            [this, id](Result<std::vector<product::Backup>> answer) {
                Known& asked = m_known[id];
                asked.isAsking = false;
                if (answer && asked.backups != *answer) {
                    asked.backups = *std::move(answer);
                    Q_EMIT changed();
                }
            });
}

const std::vector<product::Backup>* LastBackups::of(const ClusterId& cluster) const
{
    const auto known = m_known.find(cluster);
    return known == m_known.end() || !known->second.backups ? nullptr : &*known->second.backups;
}

} // namespace quorate::service
