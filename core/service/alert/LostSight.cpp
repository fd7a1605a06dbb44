// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/alert/LostSight.h"

#include "core/quorum/Service.h"

namespace quorate::service {

QStringList respondersInOutage(const ClusterStatus& status, Millis silentFor)
{
    if (overallState(status.assessment) != quorum::ClusterState::Unknown) {
        return {};
    }
    QStringList names;
    bool isAnySilent = false;
    for (const NodeRecord& node : status.snapshot->nodes) {
        if (node.isReachable()) {
            const NodeSelf& self = node.last->self;
            if (self.service.serving.value_or(self.state == NodeState::Ready)) {
                return {};
            }
            names.append(node.name);
        } else if (node.isInClusterFile()) {
            if (node.cannotBeAsked() || !node.failingSince
                || status.assessedAt - *node.failingSince < silentFor) {
                return {};
            }
            isAnySilent = true;
        }
    }
    return isAnySilent ? names : QStringList();
}

} // namespace quorate::service
