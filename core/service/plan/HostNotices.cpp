// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/plan/HostNotices.h"

#include "core/procedure/StepEffects.h"
#include "core/run/HostChecks.h"
#include "core/service/cluster/CheckVerdict.h"
#include "core/service/cluster/MergedChecks.h"
#include "core/system/Definition.h"

namespace quorate::service {
namespace {

// From resources/standard/package.yaml and core/system/HostChecks.cpp.
const QStringList kNoticeChecks{QStringLiteral("held-packages"), QStringLiteral("packages-behind"),
                                QStringLiteral("automatic-updates"),
                                QStringLiteral("ignored-hooks")};

/// The IDs of the definition's checks whose findings must be accepted.
QStringList warningChecksOf(ClusterService& cluster)
{
    QStringList ids;
    const auto definition = cluster.platform().definition();
    if (!definition) {
        return ids;
    }
    for (const systems::HostCheck& check : definition->preflight) {
        if (check.severity == Severity::Warning
            || check.doubt == systems::HostCheck::Doubt::NeedsConsent) {
            ids.append(check.id);
        }
    }
    return ids;
}

std::vector<procedure::InspectionRequest> noticeRequests(const procedure::Plan& plan,
                                                         const QStringList& warningChecks)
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
            requests[*step.node].acts.emplace_back(act::Command{.takesNodeAway = true});
        }
    }
    // An upgrade from a repository has its notices already, each for all hosts.
    QStringList checks = kNoticeChecks;
    for (const procedure::PlanWarning& notice : plan.warnings) {
        checks.removeOne(notice.id);
    }
    std::vector<procedure::InspectionRequest> all;
    for (auto& [node, request] : requests) {
        request.node = node;
        request.only = checks.join(u' ');
        all.push_back(request);
    }
    if (warningChecks.isEmpty()) {
        return all;
    }
    for (const NodeId& node : run::nodesToInspect(plan)) {
        all.emplace_back(run::inspectionRequest(plan, node)).only = warningChecks.join(u' ');
    }
    return all;
}

bool isForPlan(const procedure::CheckResult& result)
{
    return (result.severity == Severity::Info && isFinding(result)) || needsAcceptance(result);
}

/// A warning is accepted by its ID, so the findings on several hosts share one.
void addHostFinding(procedure::Plan& plan, const procedure::CheckResult& result)
{
    if (result.severity == Severity::Info && isFinding(result)) {
        plan.warnings.push_back({result.id, Severity::Info, findingText(result)});
    }
    if (!needsAcceptance(result)) {
        return;
    }
    auto known = std::ranges::find(plan.warnings, result.id, &procedure::PlanWarning::id);
    if (known == plan.warnings.end()) {
        known = plan.warnings.insert(known, {result.id, Severity::Warning, result.cure});
    }
    known->text = Text::sentences({findingText(result), known->text});
}

} // namespace

Async<procedure::Plan> withHostNotices(Context& context, ClusterService& cluster,
                                       const procedure::Plan& plan)
{
    using procedure::Inspection;
    std::vector<Async<Inspection>> asked;
    for (const auto& request : noticeRequests(plan, warningChecksOf(cluster))) {
        const Resolver<Inspection> answer;
        deliver(inspect(context, cluster, request), &cluster,
                [answer](const Result<Inspection>& found) {
                    answer.resolve(found.value_or(Inspection{}));
                });
        asked.push_back(answer.future());
    }
    return all<Inspection>(std::move(asked))
        .then([plan](const std::vector<Result<Inspection>>& answers) -> Result<procedure::Plan> {
            CheckResults findings;
            for (const Result<Inspection>& answer : answers) {
                if (!answer) {
                    return fail(answer.error());
                }
                std::ranges::copy_if(answer->checks, std::back_inserter(findings), isForPlan);
            }
            procedure::Plan noted = plan;
            for (const procedure::CheckResult& result : withManyFindingsCounted(findings)) {
                addHostFinding(noted, result);
            }
            return noted;
        });
}

} // namespace quorate::service
