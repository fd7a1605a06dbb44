// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/run/detail/Batch.h"

#include "core/procedure/Batches.h"
#include "core/run/detail/Commands.h"
#include "core/run/detail/Spans.h"

#include <algorithm>
#include <utility>

namespace quorate::run::detail {
namespace {

bool hasTurnEnded(const Turn& turn) { return turn.stage == Stage::Idle; }

bool isAtMeeting(const Turn& turn)
{
    return turn.stage == Stage::Batch && turn.phase != RunPhase::Paused;
}

bool isAtLease(const Turn& turn)
{
    return turn.stage == Stage::Lease || turn.stage == Stage::LookAll;
}

/// The turn with the lowest rank is the run's own, so the run is paused only if none is at work.
std::pair<int, int> rankOfTurn(const Turn& turn)
{
    enum Rank : std::uint8_t { Resuming, Working, Stopped, Waiting, Ended };
    if (turn.phase == RunPhase::Resuming) {
        return {Resuming, turn.current};
    }
    if (hasTurnEnded(turn)) {
        return {Ended, turn.current};
    }
    if (isAtMeeting(turn)) {
        return {Waiting, turn.current};
    }
    return {turn.phase == RunPhase::Paused ? Stopped : Working, turn.current};
}

/// How often the batch must have met before the current step's action is sent.
int meetingsDue(const procedure::Plan& plan, const RunState& state)
{
    bool disturbs = false;
    int together = 0;
    for (int index = state.current;
         index >= 0 && stepAt(plan, index).node == state.batchNode
         && stepAt(plan, index).batch == stepAt(plan, state.current).batch;
         --index) {
        disturbs = disturbs || !disturbedBy(plan, index).empty();
        together += index < state.current && stepAt(plan, index).isTogether ? 1 : 0;
    }
    return together + (disturbs ? 1 : 0);
}

/// False while the run's own turn has yet to resume.
bool wakeSuspended(Flow& flow)
{
    RunState& state = flow.state();
    if (std::ranges::none_of(state.batch.others, &Turn::isSuspended)) {
        return true;
    }
    if (state.phase == RunPhase::Resuming || state.phase == RunPhase::Paused || isAtLease(state)) {
        return false;
    }
    withOtherTurns(state, [&] {
        if (std::exchange(state.isSuspended, false)) {
            flow.reenter(isAtLease(state) ? state.stageBefore : state.stage);
        }
    });
    return true;
}

void chooseOwnTurn(RunState& state)
{
    const auto best = std::ranges::min_element(state.batch.others, {}, rankOfTurn);
    if (best != state.batch.others.end() && rankOfTurn(*best) < rankOfTurn(state)) {
        swapTurns(state, *best);
    }
    if (state.phase == RunPhase::Running || state.phase == RunPhase::Pausing) {
        state.phase = state.pauseWished ? RunPhase::Pausing : RunPhase::Running;
    }
}

/// A stop voids the checks of the hosts that have waited through it.
bool repeatsLapsedChecks(Flow& flow)
{
    RunState& state = flow.state();
    bool repeats = false;
    withEveryTurn(state, [&] {
        const auto host = state.watch.hosts.find(state.batchNode);
        if (host != state.watch.hosts.end() && host->second.clearedAt < 0
            && !disturbedBy(flow.plan(), state.current).empty()) {
            repeats = true;
            flow.lookIn(Stage::Look);
        }
    });
    return repeats;
}

void meet(Flow& flow)
{
    RunState& state = flow.state();
    const bool isUntouched = state.batch.meetings == 0;
    if (isUntouched && state.pauseWished) {
        flow.pause(PauseReason::Paused, Text::tr("the next step is \"%1\"").arg(flow.step().title));
        return;
    }
    if (isUntouched && repeatsLapsedChecks(flow)) {
        return;
    }
    ++state.batch.meetings;
    withEveryTurn(state, [&flow] { flow.lookIn(Stage::Look); });
}

void closeBatch(Flow& flow)
{
    RunState& state = flow.state();
    state.batch.isOpen = false;
    state.batch.meetings = 0;
    std::erase_if(state.batch.others, [](const Turn& turn) { return !turn.nodeOut; });
    state.batchNode = {};
    state.live.beside.clear();
    state.live.memory.beside.clear();
    state.current = procedure::batchAt(flow.plan(), state.current).last;
    flow.enterStage(Stage::Between);
    flow.nextStep();
}

/// What the stopped turn does when the operator lets one that paused for `stop` go on. Checking
/// again is always safe, but a retry or a consent covers only the turns that stopped for the same
/// reason.
std::optional<RunCommand> commandToFollow(const RunState& state, RunCommand given, PauseReason stop)
{
    const PauseTraits& own = pauseTraits(reasonOf(state.attention).value_or(PauseReason::Unknown));
    if (own.offers == PauseOffers::Retry) {
        return given == RunCommand::RetryStep && own.reason == stop ? std::optional(given)
                                                                    : std::nullopt;
    }
    const bool needsConsent = own.offers == PauseOffers::PassNoReturn
                              || (!own.recurs && state.engine >= EngineVersion::KeepsStops);
    if (needsConsent && own.reason != stop) {
        return std::nullopt;
    }
    return RunCommand::Resume;
}

} // namespace

void swapTurns(RunState& state, Turn& other)
{
    Memory& memory = state.live.memory;
    const TurnMemory its = memory.beside[other.batchNode];
    memory.beside.erase(other.batchNode);
    memory.beside[state.batchNode] = {.back = std::exchange(memory.back, its.back),
                                      .missing = std::exchange(memory.missing, its.missing),
                                      .reason = std::exchange(memory.reason, its.reason)};
    JobReport& report = state.live;
    state.live.beside[state.batchNode] = std::exchange(report, state.live.beside[other.batchNode]);
    std::swap<Turn>(state, other);
    state.watch.asked = state.batchNode;
}

void withTurn(RunState& state, Turn& other, const std::function<void()>& work)
{
    swapTurns(state, other);
    work();
    if (!isEnded(state.phase)) {
        swapTurns(state, other);
    }
}

void withOtherTurns(RunState& state, const std::function<void()>& work)
{
    for (Turn& other : state.batch.others) {
        if (!hasTurnEnded(other) && !isEnded(state.phase)) {
            withTurn(state, other, work);
        }
    }
}

void withEveryTurn(RunState& state, const std::function<void()>& work)
{
    const bool wasOpen = state.batch.isOpen; // a batch that begins here has not seen the event
    work();
    if (wasOpen) {
        withOtherTurns(state, work);
    }
}

Turn* turnThatAwaits(RunState& state, const EventBody& body)
{
    const auto awaits = [&body](const Turn& turn) {
        return std::visit(
            [&turn]<typename Event>(const Event& happened) {
                if constexpr (std::is_same_v<Event, event::LeaseAnswered>) {
                    return !happened.renewal && turn.stage == Stage::Lease
                           && turn.phase != RunPhase::Paused;
                } else if constexpr (requires { happened.serial; }) {
                    return happened.serial == turn.serial;
                } else {
                    return false;
                }
            },
            body);
    };
    if (!state.batch.isOpen || isEnded(state.phase) || awaits(state)) {
        return nullptr;
    }
    const auto found = std::ranges::find_if(
        state.batch.others, [&](const Turn& turn) { return !turn.isSuspended && awaits(turn); });
    return found == state.batch.others.end() ? nullptr : &*found;
}

std::vector<NodeId> nodesBeside(const RunState& state)
{
    std::vector<NodeId> nodes;
    for (const Turn& other : state.batch.others) {
        if (!hasTurnEnded(other)) {
            nodes.push_back(other.batchNode);
        }
    }
    return nodes;
}

void enterStepOrBatch(Flow& flow, int index)
{
    RunState& state = flow.state();
    const procedure::Plan& plan = planOf(flow.planAsMade(), state);
    const bool opens = stepAt(plan, index).batch != 0 && !state.batch.isOpen
                       && state.phase != RunPhase::Cancelling;
    flow.enterStep(index);
    if (!opens) {
        return;
    }
    state.batch = {.isOpen = true};
    state.batchNode = stepAt(plan, index).node.value_or(NodeId{});
    state.watch.asked = state.batchNode;
    const int last = procedure::batchAt(plan, index).last;
    for (int first = index + 1; first <= last; ++first) {
        if (stepAt(plan, first).node == stepAt(plan, first - 1).node) {
            continue;
        }
        Turn& other = state.batch.others.emplace_back();
        other.phase = state.phase;
        other.current = first - 1;
        other.batchNode = stepAt(plan, first).node.value_or(NodeId{});
        withTurn(state, other, [&] { flow.enterStep(first); });
    }
}

bool isTurnOver(const procedure::Plan& plan, const RunState& state)
{
    const int next = state.current + 1;
    return state.batch.isOpen
           && (next == std::ssize(plan.steps) || stepAt(plan, next).node != state.batchNode
               || stepAt(plan, next).batch != stepAt(plan, state.current).batch);
}

bool waitsForBatch(Flow& flow)
{
    const RunState& state = flow.state();
    if (!state.batch.isOpen || state.phase == RunPhase::Cancelling || !flow.guards().together
        || meetingsDue(flow.plan(), state) <= state.batch.meetings) {
        return false;
    }
    flow.enterStage(Stage::Batch);
    return true;
}

void suspendBatch(RunState& state)
{
    for (Turn& other : state.batch.others) {
        other.isSuspended =
            !hasTurnEnded(other) && !isAtMeeting(other) && other.phase != RunPhase::Paused;
    }
}

void passOnToBatch(Flow& flow, const event::Commanded& commanded, std::optional<PauseReason> stop)
{
    RunState& state = flow.state();
    if (state.live.overlay) {
        return;
    }
    withOtherTurns(state, [&] {
        const bool isStopped = state.phase == RunPhase::Paused;
        const bool isCancelled = (isStopped ? state.returnTo : state.phase) == RunPhase::Cancelling;
        if (commanded.command != RunCommand::Cancel) {
            const auto command =
                stop ? commandToFollow(state, commanded.command, *stop) : std::nullopt;
            if (isStopped && command) {
                Commands(flow).obey({.command = *command, .by = commanded.by});
            }
        } else if (state.isSuspended) {
            state.phase = RunPhase::Cancelling;
        } else if (!isCancelled) {
            Commands(flow).obey(commanded);
        }
    });
}

void settleBatch(Flow& flow)
{
    RunState& state = flow.state();
    if (!state.batch.isOpen || isEnded(state.phase) || state.live.overlay || !wakeSuspended(flow)) {
        return;
    }
    chooseOwnTurn(state);
    if (hasTurnEnded(state)) {
        closeBatch(flow);
    } else if (isAtMeeting(state)) {
        meet(flow);
        chooseOwnTurn(state);
    }
}

} // namespace quorate::run::detail
