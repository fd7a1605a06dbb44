// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/runner/Pace.h"

#include "core/domain/ClusterSize.h"
#include "core/domain/ClusterTraits.h"
#include "core/platform/PollRest.h"
#include "core/procedure/StepEffects.h"
#include "core/run/Queries.h"

#include <algorithm>

namespace quorate::service {
namespace {

// Jobs and restarts often take under a second, but polls must not overload a host.
constexpr Millis kEagerPause{200};
constexpr Millis kEagerPeriod = Seconds(3);
constexpr Millis kUndisturbedPause = Seconds(2);
constexpr Millis kStabilisingInterval = Seconds(1);
constexpr Millis kPeerPause = Seconds(3); ///< while another node stabilises
constexpr Millis kFollowPauseMin{50};
constexpr int kFollowsPerAge = 20;

/// The run waits for work on a host. No decision waits for a poll, as the next step polls afresh.
bool waitsForHost(const run::RunState& state, const run::Turn& turn)
{
    using run::Stage;
    const bool inspects = turn.stage == Stage::Preflight || turn.stage == Stage::Compare;
    return turn.stage == Stage::Follow || (inspects && !turn.nodeOut && state.nodesDown.empty());
}

/// Whether the node that the step waits for has been polled since the step began.
bool hasAwaitedAnswered(const procedure::PlanStep& step, const run::RunState& state)
{
    const NodeRecord* awaited =
        step.node && state.live.snapshot ? state.live.snapshot->node(*step.node) : nullptr;
    return awaited == nullptr || awaited->attemptedAt >= state.stageSince;
}

} // namespace

TimePoint nextPollAt(const procedure::Plan& made, const run::RunState& state,
                     const NodeRecord& node, TimePoint answeredAt)
{
    const procedure::Plan& plan = run::planOf(made, state);
    if (!traitsOf(plan.cluster).hasCostlyPolls) {
        return answeredAt + run::observeInterval(plan);
    }
    const TimePoint askedAt = node.attemptedAt.value_or(answeredAt);
    const TimePoint usual =
        answeredAt
        + std::max(run::observeInterval(plan), platform::restAfterPoll(answeredAt - askedAt));
    if (state.phase == run::RunPhase::Paused || state.live.overlay || !node.isReachable()) {
        return usual;
    }
    if (state.batch.isOpen) { // a turn that needs other nodes polls them afresh
        const run::Turn& turn = run::turnOfNode(state, node.id);
        const bool isAwaited = turn.batchNode == node.id && !waitsForHost(state, turn);
        return std::max(usual, answeredAt + (isAwaited ? kStabilisingInterval : kPeerPause));
    }
    if (waitsForHost(state, state) && !run::isHandingOver(plan, state, answeredAt)) {
        return std::max(usual, std::max(answeredAt, state.stageSince) + kUndisturbedPause);
    }
    if (state.stage != run::Stage::WaitBack && state.stage != run::Stage::WaitReady) {
        return usual;
    }
    const std::optional<TimePoint> stableAt = run::stableAt(plan, state);
    const procedure::PlanStep& step = run::stepAt(plan, state.current);
    const bool isAwaited = step.node.value_or(node.id) == node.id;
    if (!stableAt && !isAwaited && !hasAwaitedAnswered(step, state)) {
        return std::max(usual, answeredAt + kUndisturbedPause);
    }
    if (!stableAt) {
        return answeredAt - state.stageSince < kEagerPeriod ? answeredAt + kEagerPause : usual;
    }
    if (askedAt >= *stableAt) {
        return usual;
    }
    if (isAwaited) {
        return std::min(std::max(usual, askedAt + kStabilisingInterval), *stableAt);
    }
    // The other nodes are polled afresh before the next one leaves.
    return std::max(usual, answeredAt + kPeerPause);
}

Bystanders::Bystanders(const procedure::Plan& made, const run::RunState& state)
{
    const procedure::Plan& plan = run::planOf(made, state);
    if (!isLargeCluster(plan.sourceVersions.size()) || !traitsOf(plan.cluster).hasCostlyPolls) {
        return;
    }
    m_interval = routinePollInterval(plan.sourceVersions.size());
    for (std::size_t at = 0; at < state.steps.size(); ++at) {
        const procedure::PlanStep& step = plan.steps[at];
        const bool isUnderWay = state.steps[at].startedAt && !state.steps[at].endedAt;
        if (isUnderWay && step.node && step.kind == procedure::StepKind::WaitBack) {
            m_awaited.insert(*step.node);
        }
    }
}

TimePoint Bystanders::restsUntil(const NodeRecord& node) const
{
    const bool rests = m_interval > Millis(0) && node.isReachable() && !node.last->self.voter
                       && node.last->self.state == NodeState::Ready && !m_awaited.contains(node.id);
    return rests ? node.attemptedAt.value_or(TimePoint()) + m_interval : TimePoint();
}

bool needsFreshPoll(const procedure::Plan& made, const run::RunState& state, const NodeId& node,
                    TimePoint askedAt)
{
    if (state.phase != run::RunPhase::Running || state.live.overlay) {
        return true;
    }
    const procedure::Plan& plan = run::planOf(made, state);
    return std::ranges::any_of(run::turnsOf(state), [&](const run::Turn* turn) {
        if (state.batch.isOpen && askedAt >= turn->stageSince) {
            return false; // another turn has asked for the poll
        }
        if (turn->stage != run::Stage::Look) {
            return !state.batch.isOpen || turn->stage == run::Stage::LookAll
                   || (turn->stage == run::Stage::WaitBack && turn->batchNode == node);
        }
        const procedure::PlanStep& step = run::stepAt(plan, turn->current);
        return commandIn(step.act) == nullptr || effectsOf(step).handsOver || run::takesAway(step)
               || step.span != procedure::Span::None || step.node.value_or(node) == node;
    });
}

Millis pauseBeforeFollowing(const procedure::Plan& plan, const run::RunState& state, Millis usual,
                            TimePoint now)
{
    // Each request to a host that is not connected would be another login.
    const bool isConnected =
        state.live.snapshot
        && std::ranges::all_of(state.live.snapshot->nodes, [](const NodeRecord& node) {
               return node.isReachable() || node.cannotBeAsked();
           });
    if (!traitsOf(plan.cluster).runsJobs || !isConnected) {
        return usual;
    }
    const Millis least = std::max(kFollowPauseMin, collectingTime(plan.sourceVersions.size()));
    return std::min(usual, std::max(least, Millis(now - state.stageSince) / kFollowsPerAge));
}

} // namespace quorate::service
