// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/progress/PlannedWork.h"

#include "core/domain/OnlyVoter.h"
#include "core/service/team/OtherRuns.h"

#include <algorithm>
#include <ranges>

namespace quorate::service {
namespace {

/// An outage may pause or fence the cluster before it stops the first node.
bool hasBegunOutage(const run::RunView& view)
{
    for (const run::StepView& step :
         view.steps | std::views::take(view.stepNumber) | std::views::reverse) {
        if (step.span != procedure::Span::Outage || step.attempts > 0) {
            return step.span == procedure::Span::Outage;
        }
    }
    return false;
}

} // namespace

bool isInPlannedOutage(const ClusterStatus& status, const RunViewPtr& active)
{
    const quorum::Assessment& now = status.assessment;
    const auto isOnlyVoter = [&](const NodeId& node) {
        return kindOf(now.kinds, node).isVoter
               && hasOneVoter(status.identity.rules, now.voters, now.kinds);
    };
    if (active && active->phase != run::RunPhase::Paused) {
        return active->nodesSilent.empty() && !active->isNodeOverdue
               && (!active->nodesDown.empty()
                   || (active->nodeOut && isOnlyVoter(*active->nodeOut)));
    }
    const OtherRunPtr other = otherRunUnderWay(status);
    const std::vector<NodeId> out = other ? other->nodesOut() : std::vector<NodeId>();
    return !out.empty() && (other->record.isOutage || std::ranges::any_of(out, isOnlyVoter));
}

RunHold holdOf(const run::RunView& view)
{
    RunHold hold{.run = view.id,
                 .nodesOut = view.nodesDown,
                 .isOutage = !view.nodesDown.empty() || hasBegunOutage(view)};
    std::ranges::copy_if(run::nodesOutOf(view), std::back_inserter(hold.nodesOut),
                         [&hold](const NodeId& node) { return !hold.hasTakenOut(node); });
    if (const run::StepView* step = run::currentStep(view); step != nullptr && step->attempts > 0) {
        hold.nodeInWork = step->node.value_or(NodeId{});
    }
    for (const run::ObligationView& task : view.obligations) {
        if (task.isOpen()) {
            hold.tasks.append(task.id);
        }
    }
    return hold;
}

TextList obligationsLeftOver(const std::vector<RunSummaryPtr>& newestFirst,
                             const ClusterId& cluster)
{
    TextList open = openObligations(newestFirst, cluster);
    for (const RunSummaryPtr& each : newestFirst) {
        if (each->cluster.id == cluster && !run::isEnded(each->phase)
            && each->phase != run::RunPhase::Paused) {
            for (const Text& title : openTitles(*each)) {
                open.removeAll(title);
            }
        }
    }
    return open;
}

} // namespace quorate::service
