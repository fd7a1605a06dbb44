// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Ids.h"

#include <QObject>

namespace quorate::service {
class ClusterService;
struct ActProgress;
} // namespace quorate::service

namespace quorate::ctl {

/// A request to stop an act on one node. It may arrive before the act starts, while permissions are
/// checked and the lease is acquired. In that case it is deferred until the act starts.
class StopWish final : public QObject {
    Q_OBJECT

public:
    StopWish(service::ClusterService& cluster, NodeId node, QObject* parent);
    /// Returns true the first time the request has to be deferred.
    bool stop();

private:
    void onActChanged(const service::ActProgress& progress);

    service::ClusterService& m_cluster;
    NodeId m_node;
    bool m_waits = false;
};

} // namespace quorate::ctl
