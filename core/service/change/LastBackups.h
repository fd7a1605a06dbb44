// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/product/Backups.h"
#include "core/service/cluster/ClusterRegistry.h"

#include <map>

namespace quorate::service {

/// Caches each cluster's list of backups, for pages that show several clusters. Sends requests only
/// when `keepUp` is called. Lives on the GUI thread.
class LastBackups final : public QObject {
    Q_OBJECT
public:
    /// `home`: where local copies are stored.
    LastBackups(ClusterRegistry& clusters, const Clock& clock, QString home,
                QObject* parent = nullptr);
    /// Refreshes the clusters that are due.
    void keepUp();
    /// Null if the cluster keeps no backups or has not responded yet. A failed refresh keeps the
    /// last result.
    [[nodiscard]] const std::vector<product::Backup>* of(const ClusterId& cluster) const;

Q_SIGNALS:
    void changed();

private:
    struct Known {
        std::optional<std::vector<product::Backup>> backups{};
        std::optional<TimePoint> askedAt{};
        bool isAsking = false;
    };
    void ask(const ClusterId& id, ClusterService& cluster);

    ClusterRegistry& m_clusters;
    const Clock& m_clock;
    QString m_home;
    std::map<ClusterId, Known> m_known;
};

} // namespace quorate::service
