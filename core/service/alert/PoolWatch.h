// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/feature/Metering.h"
#include "core/service/alert/Attention.h"

#include <QTimer>

namespace quorate::service {

/// Needs for pools with 80 % or all of their licences in use. The two levels have different ids, so
/// each raises one alert when it is reached.
[[nodiscard]] std::vector<Need> poolNeeds(const std::vector<platform::PoolLevel>& levels,
                                          const ClusterId& cluster, const QString& clusterName);
/// The id of the "nearly full" need for the same pool.
[[nodiscard]] QString nearlyFullId(const QString& id);

/// Polls pool usage once a minute on every cluster that has pools (docs/limits.md). Lives on the
/// GUI thread.
class PoolWatch final : public QObject {
    Q_OBJECT
public:
    explicit PoolWatch(ClusterRegistry& clusters, QObject* parent = nullptr);
    /// Based on the last response; empty once the cluster stops responding.
    [[nodiscard]] std::vector<Need> needs(const ClusterId& cluster) const;
    /// Whether the last request got a response.
    [[nodiscard]] bool knows(const ClusterId& cluster) const { return m_needs.contains(cluster); }
    void look();

Q_SIGNALS:
    void changed();

private:
    ClusterRegistry& m_clusters;
    QTimer m_timer;
    std::map<ClusterId, std::vector<Need>> m_needs; ///< of the clusters that have responded
};

} // namespace quorate::service
