// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/change/Inspect.h"

#include "core/domain/HostName.h"
#include "core/platform/feature/Inspections.h"
#include "core/run/HostChecks.h"
#include "core/service/cluster/CheckVerdict.h"
#include "core/service/shared/SharedChecks.h"
#include "core/system/Definition.h"

#include <QPointer>
#include <QUuid>

#include <set>

namespace quorate::service {
namespace {

/// A line "ALIAS HOST-NAME" for each node that the other hosts may not know by its name.
QString sshAliasLines(const ClusterSnapshot& snapshot)
{
    QString lines;
    for (const NodeRecord& node : snapshot.nodes) {
        if (const QString host = hostBehindAlias(node); !host.isEmpty()) {
            lines += node.id.value + u' ' + host + u'\n';
        }
    }
    return lines;
}

/// Data can be lost on a node that stays in service, so a check against that runs there too.
std::set<NodeId> nodesWithChecks(const procedure::Plan& plan,
                                 const systems::DefinitionPtr& definition)
{
    const std::vector<NodeId> disturbed = run::nodesToInspect(plan);
    std::set<NodeId> nodes(disturbed.begin(), disturbed.end());
    QStringList guarded;
    for (const auto& check :
         definition ? definition->preflight : std::vector<systems::HostCheck>()) {
        if (check.severity == Severity::Warning
            || check.doubt == systems::HostCheck::Doubt::NeedsConsent) {
            guarded += check.before;
        }
    }
    for (const procedure::PlanStep& step : plan.steps) {
        if (const act::Command* command = commandIn(step.act);
            step.node && command != nullptr && guarded.contains(command->action)) {
            nodes.insert(*step.node);
        }
    }
    return nodes;
}

} // namespace

Async<procedure::Inspection> inspect(Context& context, ClusterService& cluster,
                                     const procedure::InspectionRequest& request,
                                     const std::stop_token& stop)
{
    using procedure::Inspection;
    const auto inspections = cluster.platform().offered<platform::Inspections>();
    if (!inspections) {
        return inspections.error().code == QLatin1String("not-offered")
                   ? ready<Inspection>(Inspection{})
                   : ready<Inspection>(fail(inspections.error()));
    }
    return andThen((*inspections)->inspect(request, stop),
                   [&context, service = QPointer(&cluster), request](const Inspection& own) {
                       return service ? withSharedChecks(context, *service, request, own)
                                      : ready<Inspection>(fail(cancelledError()));
                   });
}

Async<CheckResults> inspectAll(Context& context, ClusterService& cluster,
                               const std::vector<procedure::InspectionRequest>& requests,
                               const CheckResults& first)
{
    using procedure::Inspection;
    std::vector<Async<Inspection>> asked;
    asked.reserve(requests.size());
    for (const procedure::InspectionRequest& request : requests) {
        asked.push_back(inspect(context, cluster, request));
    }
    return all<Inspection>(std::move(asked))
        .then([first](const std::vector<Result<Inspection>>& found) -> Result<CheckResults> {
            CheckResults results = first;
            for (const Result<Inspection>& one : found) {
                if (!one) {
                    return fail(one.error());
                }
                results.insert(results.end(), one->checks.begin(), one->checks.end());
            }
            return results;
        });
}

Async<CheckResults> inspectPlan(Context& context, ClusterService& cluster,
                                const procedure::Plan& plan, const CheckResults& first)
{
    const QString round = QUuid::createUuid().toString(QUuid::Id128);
    std::vector<procedure::InspectionRequest> requests;
    for (const NodeId& node : nodesWithChecks(plan, cluster.platform().definition())) {
        requests.push_back(run::inspectionRequest(plan, node));
        requests.back().variables[run::kCheckRound] = round;
        if (procedure::createsCluster(plan.purpose)) {
            requests.back().variables[QStringLiteral("ssh_aliases")] =
                sshAliasLines(*cluster.status()->snapshot);
        }
    }
    return andThen(inspectAll(context, cluster, requests, first),
                   [repairs = plan.policy.repairs](const CheckResults& results) {
                       return Result<CheckResults>(withExcused(results, repairs));
                   });
}

} // namespace quorate::service
