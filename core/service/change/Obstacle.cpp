// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/change/Obstacle.h"

#include "core/service/cluster/StatusWords.h"
#include "core/service/team/OtherRuns.h"

namespace quorate::service {

std::optional<OwnRun> ownRunOf(const Context& context, const ClusterId& cluster)
{
    const std::optional<RunId> id = context.activeRun ? context.activeRun(cluster) : std::nullopt;
    if (!id) {
        return std::nullopt;
    }
    return OwnRun{*id, context.isRunMoving && context.isRunMoving(cluster)};
}

std::optional<Error> obstacleTo(const ClusterStatus& status, const std::optional<OwnRun>& own,
                                Tolerance tolerates)
{
    if (status.readOnly) {
        return readOnlyError();
    }
    if (own && (own->isMoving || !tolerates.ownStopped)) {
        Text cure = Text::tr("Resume or cancel that run first");
        if (own->isMoving) {
            cure = tolerates.ownStopped ? Text::tr("Pause the run, or wait for it to finish")
                                        : Text::tr("Wait for the run to finish, or cancel it");
        }
        return makeError(ErrorKind::Precondition, QStringLiteral("run-active"),
                         Text::tr("Run %1 is still active on this cluster").arg(own->id.value),
                         cure);
    }
    const OtherRunPtr other = otherRunOf(status);
    if (tolerates.other || (other && tolerates.otherStopped && other->needsPerson())) {
        return std::nullopt;
    }
    return otherRunRefusal(status, other);
}

} // namespace quorate::service
