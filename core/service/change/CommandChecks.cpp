// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/change/CommandChecks.h"

#include "core/platform/feature/Inspections.h"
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
    const auto inspections = cluster.platform().offered<platform::Inspections>();
    if (!inspections || !definition
        || (departure.isPermanent && (record == nullptr || !record->isReachable()))) {
        return ready<CheckResults>(CheckResults());
    }
    const procedure::yaml::Node* repairs = definition->source.findPath(
        QStringLiteral("actions/%1/repairs").arg(departure.command.action));
    QStringList repaired;
    if (repairs != nullptr) {
        std::ranges::transform(repairs->items, std::back_inserter(repaired),
                               &procedure::yaml::Node::text);
    }
    procedure::InspectionRequest request{.node = departure.node, .acts = {departure.command}};
    if (departure.isPermanent || (repairs == nullptr && !isSoundNode(*status, departure.node))) {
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
    return andThen((*inspections)->inspect(request, {}),
                   [repaired, overrides = departure.overrides](procedure::Inspection found) {
                       std::erase_if(found.checks, [&](const procedure::CheckResult& result) {
                           return repaired.contains(result.id);
                       });
                       return Result<CheckResults>(withExcused(found.checks, overrides));
                   });
}

void guardDeparture(ChangeStep& step, ClusterService& cluster, const Departure& departure)
{
    step.precheck = [&cluster, departure](platform::Platform&) {
        return andThen(checksBeforeDeparture(cluster, departure),
                       [](const CheckResults& found) -> Result<std::optional<Error>> {
                           const auto allowed = checksAllow(found);
                           return allowed ? std::nullopt : std::optional(allowed.error());
                       });
    };
}

} // namespace quorate::service
