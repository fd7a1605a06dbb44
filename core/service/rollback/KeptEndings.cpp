// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/rollback/KeptEndings.h"

#include "core/service/run/RunEffects.h"

#include <algorithm>

namespace quorate::service {

Result<PlanRequest> endingRequest(const RunService& runs, const UpgradeService& upgrades,
                                  const ClusterIdentity& cluster, procedure::WorkKind ending)
{
    const std::vector<procedure::Procedure> all = upgrades.procedures(cluster.system);
    const auto keeping =
        std::ranges::find_if_not(all, &QString::isEmpty, &procedure::Procedure::keptFrom);
    if (keeping == all.end()) {
        return fail(ErrorKind::Precondition, QStringLiteral("nothing-kept"),
                    Text::tr("No upgrade of this system keeps a node"),
                    Text::tr("Nothing needs to be done"));
    }
    PlanRequest request;
    request.cluster = cluster.id;
    request.procedure = ending == procedure::WorkKind::Finish ? keeping->finish : keeping->rollback;
    const auto upgraded =
        runs.idsOf({.clusters = std::vector{cluster.id}, .procedure = keeping->id});
    if (!upgraded) {
        return fail(upgraded.error());
    }
    for (const RunId& id : *upgraded) {
        if (const RunViewPtr view = runs.view(id); view && hasReachedNoReturn(*view)) {
            request.rollsBack =
                ending == procedure::WorkKind::RollBack && !view->isRolledBack ? view->id : RunId();
            request.ticket = runs.planOf(view->id).value_or(procedure::Plan()).ticket;
            break;
        }
    }
    return request;
}

} // namespace quorate::service
