// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/detail/Flow.h"

#include <functional>

// The nodes of a batch each have a Turn. The rest of the machine knows only the run's own, so the
// others take its place one after the other while they handle an event. A turn that stops waits
// for the others to finish, and the run is paused once none can go on.
namespace quorate::run::detail {

/// Makes `other`, which is one of `state.batch.others`, the run's own turn, and the reverse.
void swapTurns(RunState& state, Turn& other);
/// Calls `work` with `other` as the run's own turn. It stays so if `work` ends the run.
void withTurn(RunState& state, Turn& other, const std::function<void()>& work);
/// The same for each other turn that has not ended.
void withOtherTurns(RunState& state, const std::function<void()>& work);
/// The same, beginning with the run's own turn.
void withEveryTurn(RunState& state, const std::function<void()>& work);
/// The other turn that waits for this event; null if it is for the run's own.
[[nodiscard]] Turn* turnThatAwaits(RunState& state, const EventBody& body);
/// The nodes of the other turns that have not ended.
[[nodiscard]] std::vector<NodeId> nodesBeside(const RunState& state);

/// Begins the step, and with it the other turns if it is the first of a batch.
void enterStepOrBatch(Flow& flow, int index);
/// Whether the current step is the last of its turn in a batch.
[[nodiscard]] bool isTurnOver(const procedure::Plan& plan, const RunState& state);
/// Call it before an action is sent. No node is disturbed until all have passed their checks, and
/// none goes beyond a step that is marked `together` until all have done it.
[[nodiscard]] bool waitsForBatch(Flow& flow);
/// The other turns sleep until the run's own has the lease and has polled every node.
void suspendBatch(RunState& state);
/// Gives the other turns a command that the run's own has obeyed while it was paused for `stop`.
void passOnToBatch(Flow& flow, const event::Commanded& commanded, std::optional<PauseReason> stop);
/// Call it after each event. It lets waiting turns go on, chooses the run's own, and ends the
/// batch.
void settleBatch(Flow& flow);

} // namespace quorate::run::detail
