// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/change/ActChecks.h"

#include "core/domain/Hooks.h"
#include "core/domain/OnlyVoter.h"
#include "core/platform/feature/Inspections.h"
#include "core/procedure/plan/Duties.h"
#include "core/quorum/Service.h"
#include "core/run/HostChecks.h"
#include "core/service/change/ActWords.h"
#include "core/service/change/HostHooks.h"
#include "core/service/cluster/CheckVerdict.h"
#include "core/service/shared/SharedChecks.h"
#include "core/service/shared/Sharers.h"

#include <QPointer>

namespace quorate::service {
namespace {

using procedure::Inspection;
using procedure::InspectionRequest;

constexpr Millis kWholeAfterReady = Seconds(30); ///< for the host's other services
constexpr Millis kWholeAfterReboot = std::chrono::minutes(5);

InspectionRequest requestForAct(ClusterService& cluster, const NodeId& node, const Act& act)
{
    InspectionRequest request{.node = node};
    for (const HostDuty& duty : dutiesAround(cluster, node, act)) {
        request.acts.emplace_back(cluster.platform().definition()->actions.at(duty.command.action));
    }
    std::ranges::copy(hooksOf(*cluster.status(), node), std::back_inserter(request.acts));
    request.acts.push_back(act);
    return request;
}

procedure::CheckResult noticeOfDuty(const HostDuty& duty, const NodeId& node)
{
    const bool drains = duty.slot == HostDuty::Slot::Drain;
    return {drains ? QStringLiteral("drains") : QStringLiteral("hand-over"),
            procedure::titleOf(duty),
            Severity::Info,
            procedure::CheckOutcome::Failed,
            node,
            (drains
                 ? Text::tr("Quorate first drains %1 in the cluster %2")
                 : Text::tr("%1 leads the cluster %2, so Quorate first hands over to another node"))
                .arg(node.value, duty.clusterName),
            {}};
}

/// Compares a rebooted host with what it had before.
struct HostReturn {
    NodeId node{};
    QStringList overrides{};
    std::optional<QStringList> inventory{};
    TimePoint deadline = TimePoint::max();

    [[nodiscard]] Result<bool> isWhole(const Inspection& found, const ClusterStatus& status,
                                       TimePoint now)
    {
        CheckResults results = run::compareInventories(node, inventory, found.inventory);
        results.insert(results.end(), found.checks.begin(), found.checks.end());
        results = withExcused(results, overrides);
        const auto allowed = checksAllow(results);
        if (allowed) {
            return true;
        }
        const quorum::VoterVerdict* verdict = status.assessment.verdictOf(node);
        const bool isSettled = verdict != nullptr && verdict->state == quorum::VoterState::Ready
                               && std::ranges::count(results, procedure::CheckOutcome::Unknown,
                                                     &procedure::CheckResult::outcome)
                                      == 0;
        deadline = std::min(deadline, now + (isSettled ? kWholeAfterReady : kWholeAfterReboot));
        if (now < deadline) {
            return false;
        }
        return fail(
            ErrorKind::Server, QStringLiteral("not-whole"),
            Text::tr("The host has rebooted, but not everything is back. %1")
                .arg(allowed.error().message),
            Text::tr("Repair %1 before you take another node out of service").arg(node.value));
    }
};

} // namespace

CheckResults overridableProblems(const ClusterStatus& status, TimePoint now, const NodeId& node,
                                 const Act& act)
{
    const auto opensWith = [&](const QStringList& ids) {
        return judgeAct(status, now, quorum::withOverrides({}, ids), node, act).verdict
               == quorum::Verdict::Yes;
    };
    std::vector<quorum::Problem> problems = status.assessment.service.problems;
    if (hasOneVoter(status.identity.rules, status.assessment.voters, status.assessment.kinds)) {
        problems.push_back(
            {kOutageCheck, node,
             Text::tr("The service is unavailable while %1 is offline").arg(node.value)});
    }
    QStringList ids;
    for (const quorum::Problem& problem : problems) {
        ids.append(problem.id);
    }
    CheckResults results;
    for (const quorum::Problem& problem : problems) {
        QStringList others = ids;
        others.removeAll(problem.id);
        if (opensWith(ids) && !opensWith(others)) {
            results.push_back({problem.id,
                               Text::tr("The service is healthy"),
                               Severity::Error,
                               procedure::CheckOutcome::Failed,
                               std::nullopt,
                               problem.text,
                               {}});
        }
    }
    return results;
}

Async<CheckResults> checksBeforeAct(Context& context, ClusterService& cluster, const NodeId& node,
                                    const Act& act)
{
    if (!takesVoterAway(act)) {
        return ready<CheckResults>(CheckResults());
    }
    return andThen(
        inspectAll(context, cluster, {requestForAct(cluster, node, act)},
                   overridableProblems(*cluster.status(), context.clock->now(), node, act)),
        [&context, service = QPointer(&cluster), node,
         act](CheckResults results) -> Result<CheckResults> {
            if (!service) {
                return fail(cancelledError());
            }
            for (const HostDuty& duty : allDutiesAround(context, *service, node, act)) {
                if (duty.slot <= HostDuty::Slot::Drain) {
                    results.push_back(noticeOfDuty(duty, node));
                }
            }
            for (const act::Command& hook : hooksOf(*service->status(), node)) {
                results.push_back({hookId(hook),
                                   hookTitle(hook),
                                   Severity::Info,
                                   procedure::CheckOutcome::Failed,
                                   node,
                                   hookTitle(hook),
                                   {}});
            }
            return withBlockingWarnings(results);
        });
}

std::vector<ChangeStep> withDuties(const Context& context, ClusterService& cluster, ChangeStep step)
{
    if (!step.act || !step.target.node) {
        return {step};
    }
    const NodeId node = *step.target.node;
    std::vector<ChangeStep> steps;
    std::vector<ChangeStep> after;
    for (const HostDuty& duty : allDutiesAround(context, cluster, node, *step.act)) {
        ChangeStep made{.title = procedure::titleOf(duty),
                        .target = step.target,
                        .act = duty.command,
                        .whom = step.whom};
        if (duty.slot <= HostDuty::Slot::Drain) {
            made.leaving = step.leaving;
            made.precheck = steps.empty() ? step.precheck : nullptr;
            steps.push_back(made);
            continue;
        }
        made.remedy = step.remedy =
            Text::tr(
                "%1 is still drained in the cluster %2. Once it is healthy, return it to service")
                .arg(node.value, duty.clusterName);
        if (duty.slot == HostDuty::Slot::Resume) {
            after.push_back(
                awaitHealthStep(cluster, node, Text::tr("%1 is not healthy").arg(node.value)));
            after.back().remedy = made.remedy;
        }
        after.push_back(made);
    }
    steps.push_back(step);
    std::ranges::move(after, std::back_inserter(steps));
    return steps;
}

void addHostChecks(Context& context, ClusterService& cluster, const QStringList& overrides,
                   ChangeStep& step)
{
    if (!step.leaving || !cluster.platform().offered<platform::Inspections>()) {
        return;
    }
    const auto host = std::make_shared<HostReturn>(HostReturn{step.leaving->leaving, overrides});
    step.precheck = [&context, &cluster, host, act = *step.act](platform::Platform&) {
        return andThen(inspect(context, cluster, requestForAct(cluster, host->node, act)),
                       [host](const Inspection& found) {
                           host->inventory = found.inventory;
                           return refusalByChecks(
                               withExcused(withBlockingWarnings(found.checks), host->overrides));
                       });
    };
    if (!std::holds_alternative<act::Reboot>(*step.act)) {
        return;
    }
    step.postcheck = [&context, &cluster, host] {
        return andThen(inspect(context, cluster,
                               {host->node, InspectionRequest::Moment::After, {act::Reboot{}}}),
                       [&context, &cluster, host](const Inspection& found) {
                           return host->isWhole(found, *cluster.status(), context.clock->now());
                       });
    };
}

} // namespace quorate::service
