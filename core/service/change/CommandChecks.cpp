// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/change/CommandChecks.h"

#include "core/service/cluster/CheckVerdict.h"

#include <algorithm>

namespace quorate::service {
namespace {

bool isSoundNode(const ClusterStatus& status, const NodeId& node)
{
    const quorum::VoterVerdict* verdict = status.assessment.verdictOf(node);
    return verdict != nullptr && verdict->state == quorum::VoterState::Ready
           && std::ranges::count(status.assessment.service.problems, node, &quorum::Problem::node)
                  == 0;
}

} // namespace

Async<CheckResults> checksBeforeDeparture(ClusterService& cluster, const Departure& departure)
{
    const StatusPtr status = cluster.status();
    const NodeRecord* record = status->snapshot->node(departure.node);
    const systems::DefinitionPtr definition = cluster.platform().capabilities().definition;
    if (!definition || (departure.isPermanent && (record == nullptr || !record->isReachable()))) {
        return ready<CheckResults>(CheckResults());
    }
    const bool isRepair = definition->repairs.contains(departure.command.action);
    const QStringList repaired =
        isRepair ? definition->repairs.at(departure.command.action) : QStringList();
    procedure::InspectionRequest request{.node = departure.node, .acts = {departure.command}};
    if (departure.isPermanent || (!isRepair && !isSoundNode(*status, departure.node))) {
        QStringList own;
        for (const systems::HostCheck& check : definition->preflight) {
            if (check.before.contains(departure.command.action)) {
                own.append(check.id);
            }
        }
        if (own.isEmpty()) {
            return ready<CheckResults>(CheckResults());
        }
        request.only = own.join(u' ');
    }
    request.acts.emplace_back(act::Command{.isJob = false, .takesNodeAway = true});
    return andThen(cluster.inspectHost(request), [repaired, overrides = departure.overrides](
                                                     procedure::Inspection found) {
        std::erase_if(found.checks, [&](const procedure::CheckResult& result) {
            return repaired.contains(result.id);
        });
        return Result<CheckResults>(withExcused(withBlockingWarnings(found.checks), overrides));
    });
}

void guardDeparture(ChangeStep& step, ClusterService& cluster, const Departure& departure)
{
    step.precheck = [&cluster, departure](platform::Platform&) {
        return andThen(checksBeforeDeparture(cluster, departure), refusalByChecks);
    };
}

} // namespace quorate::service
