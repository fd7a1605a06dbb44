// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/alert/PlannedTrouble.h"

#include "core/quorum/LostSight.h"
#include "core/quorum/OnlyVoter.h"
#include "core/quorum/Service.h"
#include "core/service/change/ActWords.h"
#include "core/service/team/OtherRuns.h"

#include <algorithm>

namespace quorate::service {
namespace {

/// Polls may describe a handover for this long after it has ended. Our own choice.
constexpr Millis kHandoverEcho = Seconds(10);

/// An action that takes longer than this is no handover. Our own choice.
constexpr Millis kHandoverMax = Seconds(60);

bool hasJustActed(const run::StepView& step, TimePoint now)
{
    return !step.command.isEmpty() && step.attempts > 0 && step.startedAt
           && now - *step.startedAt < kHandoverMax
           && now - step.endedAt.value_or(now) < kHandoverEcho;
}

/// While an action hands a role over, and shortly after it, there may be no owner that serves.
bool mayBeHandover(const run::RunView& view, TimePoint now)
{
    return std::ranges::any_of(
        view.steps, [now](const run::StepView& step) { return hasJustActed(step, now); });
}

/// Whether all nodes respond, there is a leader, and only rules about a number of nodes are broken.
bool lacksOnlyReplicas(const ClusterStatus& status)
{
    const quorum::Assessment& now = status.assessment;
    return now.leader && !now.rules.empty()
           && std::ranges::all_of(status.snapshot->nodes, &NodeRecord::isReachable)
           && std::ranges::all_of(now.rules, [](const auto& count) {
                  return count.rule.kind == AvailabilityRule::Kind::AtLeast || count.margin >= 0;
              });
}

} // namespace

QStringList respondersInOutage(const ClusterStatus& status)
{
    return quorum::respondersInOutage(*status.snapshot, status.assessment,
                                      status.assessedAt - quorum::kLostSightAfter);
}

bool isOutByUs(const ClusterService& service, const RunService& runs)
{
    const StatusPtr status = service.status();
    const std::optional<NodeId> only = quorum::onlyVoter(*status->snapshot, status->assessment);
    if (!only) {
        return false;
    }
    const auto active = runs.activeRun(status->identity.id);
    const RunViewPtr view = active ? runs.view(*active) : nullptr;
    return (view != nullptr && view->nodeOut == only && view->nodesSilent.empty()
            && view->phase != run::RunPhase::Paused)
           || std::ranges::any_of(service.activeActs(), [&only](const ActProgress& act) {
                  return !act.ended && act.node == only && takesVoterAway(act.act);
              });
}

bool isTakingVoterAway(const ClusterService& service)
{
    return std::ranges::any_of(service.activeActs(), [](const ActProgress& act) {
        return !act.ended && takesVoterAway(act.act);
    });
}

bool isSwitchingOver(const run::RunView& view, TimePoint now)
{
    return !view.attention && std::ranges::any_of(view.steps, [now](const run::StepView& step) {
        return step.handsOver && hasJustActed(step, now);
    });
}

bool isPlannedTrouble(const ClusterService& service, const RunService& runs, TimePoint now)
{
    const StatusPtr status = service.status();
    const quorum::Assessment& assessment = status->assessment;
    const std::vector<quorum::Problem>& problems = assessment.service.problems;
    const bool isLost =
        assessment.state == quorum::ClusterState::Lost || !respondersInOutage(*status).isEmpty();
    if (!isLost && assessment.service.headline.isEmpty()) {
        return false;
    }
    const auto active = runs.activeRun(status->identity.id);
    const RunViewPtr view = active ? runs.view(*active) : nullptr;
    const bool isWorking =
        view != nullptr
        && (!view->attention || view->attention->reason() == run::PauseReason::Manual);
    const OtherRunPtr other = otherRunUnderWay(*status);
    const bool isOutByOther = other && !other->nodesOut().empty();
    const NodeId only = quorum::onlyVoter(*status->snapshot, status->assessment).value_or(NodeId{});
    if ((isWorking && !view->nodesDown.empty())
        || (isOutByOther
            && (other->record.isOutage || std::ranges::count(other->nodesOut(), only) > 0))) {
        return true;
    }
    const bool handsOver = (isWorking && mayBeHandover(*view, now))
                           || (other && other->state == OtherRun::State::Running
                               && std::chrono::abs(now - other->record.updatedAt) < kHandoverEcho);
    const bool awaitsReplicas =
        isWorking && isSwitchingOver(*view, now) && lacksOnlyReplicas(*status);
    if (isLost && !awaitsReplicas) {
        return handsOver && !assessment.leader && ownerRule(status->identity.rules) != nullptr;
    }
    const bool isNodeOut =
        isOutByOther || (isWorking && view->nodeOut) || isTakingVoterAway(service);
    const auto plan = isWorking ? runs.planOf(*active) : std::nullopt;
    return std::ranges::all_of(problems, [&](const quorum::Problem& problem) {
        if (problem.id == quorum::kNotReady
            || (!problem.isOutage && status->hold.hasCaused(problem))
            || (plan && plan->policy.repairs.contains(problem.id))) {
            return true;
        }
        return problem.isOutage
                   ? handsOver
                         && (problem.id == quorum::kNoOwner || problem.id == quorum::kNotServing)
                   : (handsOver || isNodeOut) && problem.id != quorum::kDiverged;
    });
}

} // namespace quorate::service
