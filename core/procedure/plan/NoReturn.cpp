// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/plan/NoReturn.h"

#include "core/procedure/StepEffects.h"

#include <algorithm>

namespace quorate::procedure {
namespace {

bool crossesSeries(const NoReturn& point, const Version& from, const Version& to)
{
    return !point.text.isEmpty() && from < to
           && (from.major != to.major || (!point.isMajorOnly && from.minor != to.minor));
}

} // namespace

void markNoReturn(Plan& plan, const NoReturn& point)
{
    PlanStep* marked = nullptr;
    for (PlanStep& step : plan.steps) {
        if (effectsOf(step).installs && step.node && plan.purpose == Purpose::Maintenance
            && (marked == nullptr || (point.isAtLast && marked->node != step.node))
            && crossesSeries(point, plan.sourceVersions.at(*step.node), plan.targetVersion)) {
            marked = &step;
        }
    }
    if (marked != nullptr) {
        marked->pointOfNoReturn = true;
        plan.warnings.push_back(
            {kNoReturnNotice, Severity::Info,
             Text::sentences({Text::tr("The installation on %1 is the point of no return.")
                                  .arg(marked->node->value),
                              point.text})});
    }
    plan.pausesAtNoReturn = plan.pausesAtNoReturn && noReturnStep(plan) != nullptr;
}

const PlanStep* noReturnStep(const Plan& plan)
{
    const auto found = std::ranges::find_if(plan.steps, &PlanStep::pointOfNoReturn);
    return found == plan.steps.end() ? nullptr : &*found;
}

bool isPastNoReturn(const NoReturn& point, const std::map<NodeId, Version>& versions,
                    const Version& former)
{
    const auto past = std::ranges::count_if(
        versions, [&](const auto& entry) { return crossesSeries(point, former, entry.second); });
    return past > 0 && (!point.isAtLast || past == std::ssize(versions));
}

Error noReturnError(const NoReturn& point)
{
    return makeError(
        ErrorKind::Precondition, QStringLiteral("past-no-return"),
        Text::tr("The upgrade has passed its point of no return and cannot be rolled back"),
        point.text);
}

bool needsOfflineRollback(const ClusterSnapshot& snapshot)
{
    return std::ranges::all_of(snapshot.nodes, [kinds = snapshot.kinds()](const NodeRecord& node) {
        return !kindOf(kinds, node.id).isUpgraded
               || (node.isReachable()
                   && !node.last->self.service.serving.value_or(node.last->self.state
                                                                != NodeState::NotReady));
    });
}

} // namespace quorate::procedure
