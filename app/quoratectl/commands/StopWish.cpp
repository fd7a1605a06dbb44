// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/commands/StopWish.h"

#include "core/service/cluster/ClusterService.h"

#include <utility>

namespace quorate::ctl {

StopWish::StopWish(service::ClusterService& cluster, NodeId node, QObject* parent)
    : QObject(parent)
    , m_cluster(cluster)
    , m_node(std::move(node))
{
    connect(&cluster, &service::ClusterService::actChanged, this, &StopWish::onActChanged);
}

bool StopWish::stop()
{
    // If stopping fails, the act has not started yet, or has ended and is about to report that.
    return !m_cluster.stopWaiting(m_node) && !std::exchange(m_waits, true);
}

void StopWish::onActChanged(const service::ActProgress& progress)
{
    if (progress.node == m_node && !progress.ended && std::exchange(m_waits, false)) {
        static_cast<void>(m_cluster.stopWaiting(m_node));
    }
}

} // namespace quorate::ctl
