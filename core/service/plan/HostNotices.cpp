// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/plan/HostNotices.h"

#include "core/procedure/StepEffects.h"
#include "core/service/cluster/CheckVerdict.h"

namespace quorate::service {
namespace {

// From resources/standard/package.yaml and core/system/HostChecks.cpp.
const QStringList kNoticeChecks{
    QStringLiteral("way-back"), QStringLiteral("held-packages"), QStringLiteral("packages-behind"),
    QStringLiteral("automatic-updates"), QStringLiteral("ignored-hooks")};

std::map<NodeId, procedure::InspectionRequest> noticeRequests(const procedure::Plan& plan)
{
    std::map<NodeId, procedure::InspectionRequest> requests;
    for (const procedure::PlanStep& step : plan.steps) {
        const act::Command* command = commandIn(step.act);
        if (command == nullptr || !step.node) {
            continue;
        }
        if (command->action == u"secure-version"
            && std::ranges::count(plan.order, *step.node) > 0) {
            requests[*step.node].acts.emplace_back(*command);
            requests[*step.node].variables = command->variables;
        } else if (effectsOf(step).takesAway && plan.purpose == procedure::Purpose::Maintenance) {
            // Not the command itself: a reboot would involve the host's other clusters.
            requests[*step.node].acts.emplace_back(act::Command{.takesNodeAway = true});
        }
    }
    for (auto& [node, request] : requests) {
        request.node = node;
        request.only = kNoticeChecks.join(u' ');
    }
    return requests;
}

} // namespace

Async<procedure::Plan> withHostNotices(Context& context, ClusterService& cluster,
                                       const procedure::Plan& plan)
{
    Async<procedure::Plan> all = ready<procedure::Plan>(plan);
    for (const auto& [node, request] : noticeRequests(plan)) {
        const Resolver<CheckResults> answer;
        deliver(inspect(context, cluster, request), &cluster,
                [answer](const Result<procedure::Inspection>& found) {
                    answer.resolve(found.value_or(procedure::Inspection{}).checks);
                });
        all = andThen(all, [results = answer.future()](const procedure::Plan& soFar) {
            return andThen(results, [soFar](const CheckResults& found) -> Result<procedure::Plan> {
                procedure::Plan noted = soFar;
                for (const procedure::CheckResult& result : found) {
                    if (result.severity == Severity::Info && isFinding(result)) {
                        noted.warnings.push_back({result.id, Severity::Info, findingText(result)});
                    }
                }
                return noted;
            });
        });
    }
    return all;
}

} // namespace quorate::service
