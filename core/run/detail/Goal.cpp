// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/run/detail/Goal.h"

#include "core/quorum/Overrides.h"
#include "core/quorum/Service.h"
#include "core/run/detail/Inspector.h"

#include <algorithm>

namespace quorate::run::detail {
namespace {

constexpr QLatin1String kUnrepaired("unrepaired:");

Wait unrepaired(Flow& flow)
{
    Wait left;
    const QStringList wanted = mustBeGone(flow);
    if (wanted.isEmpty()) {
        return left;
    }
    if (!flow.isRoundComplete()) {
        return {QStringLiteral("polling"), Text::tr("Not all nodes have been polled yet")};
    }
    const quorum::Assessment now =
        quorum::assess(*flow.state().live.snapshot, flow.now(), flow.policy());
    const auto isOfOtherNode = [&flow](const quorum::Problem& problem) {
        return !problem.node.isEmpty()
               && std::ranges::count(flow.plan().steps, problem.node, &procedure::PlanStep::node)
                      == 0;
    };
    const bool isPartial = std::ranges::any_of(now.service.problems, isOfOtherNode);
    for (const quorum::Problem& problem : now.service.problems) {
        const bool isOurs =
            problem.isOutage || (problem.node.isEmpty() ? !isPartial : !isOfOtherNode(problem));
        if (isOurs && wanted.contains(problem.id)
            && !quorum::excusesProblem(overridesFor(flow.state()), problem)) {
            left.add({kUnrepaired + problem.id, problem.text});
        }
    }
    return left;
}

} // namespace

QStringList mustBeGone(Flow& flow)
{
    QStringList problems = flow.plan().policy.repairs;
    if (flow.state().watch.inspects && flow.guards().service
        && flow.plan().purpose != procedure::Purpose::Recovery
        && !procedure::createsCluster(flow.plan().purpose)) {
        problems.append(quorum::kNotServing);
    }
    return problems;
}

void judgeTarget(Flow& flow)
{
    Wait off = flow.guards().versionCheck ? offTarget(flow.plan(), flow.state()) : Wait();
    off = off.code.isEmpty() ? unrepaired(flow) : off;
    if (off.code.isEmpty()) {
        flow.finish(RunPhase::Succeeded);
    } else {
        flow.waitFor(off);
    }
}

void stopOffTarget(Flow& flow)
{
    const bool isUnrepaired = flow.state().live.memory.reason.startsWith(kUnrepaired);
    flow.pause(isUnrepaired ? PauseReason::NotRepaired : PauseReason::TargetNotReached,
               flow.state().live.memory.missing);
    for (const QString& id : mustBeGone(flow)) {
        flow.offerIfAwaited(kUnrepaired + id, id);
    }
}

} // namespace quorate::run::detail
