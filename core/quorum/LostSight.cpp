// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/quorum/LostSight.h"

#include "core/domain/Symptoms.h"
#include "core/quorum/Service.h"

namespace quorate::quorum {

bool isSeenToServe(const NodeRecord& node)
{
    return node.isReachable() && node.last->self.serves()
           && !hasSymptom(node.last->self, QStringLiteral("owner-lost"));
}

Text lostSightHeadline() { return Text::tr("No responding node serves users"); }

std::optional<TimePoint> lastHeard(const ClusterSnapshot& snapshot)
{
    std::optional<TimePoint> heard;
    for (const NodeRecord& node : snapshot.nodes) {
        if (node.last && node.heardAt() > heard) {
            heard = node.heardAt();
        }
    }
    return heard;
}

QStringList respondersInOutage(const ClusterSnapshot& snapshot, const Assessment& assessment,
                               TimePoint silentBy)
{
    if (overallState(assessment) != ClusterState::Unknown) {
        return {};
    }
    QStringList names;
    bool isAnySilent = false;
    for (const NodeRecord& node : snapshot.nodes) {
        if (node.isReachable()) {
            if (isSeenToServe(node)) {
                return {};
            }
            names.append(node.name);
        } else if (node.isInClusterFile()) {
            if (node.isUnknown() || !node.failingSince || *node.failingSince > silentBy) {
                return {};
            }
            isAnySilent = true;
        }
    }
    return isAnySilent ? names : QStringList();
}

} // namespace quorate::quorum
