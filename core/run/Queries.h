// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/Machine.h"

// The read-only questions about a run that its driver and its report share with the machine.
namespace quorate::run {

/// A longer silence is unplanned, unless a step restarts the host. With the timeout of the poll
/// that notices it, this stays below 30 s.
inline constexpr Millis kUnplannedSilence = Seconds(10);

[[nodiscard]] const procedure::PlanStep& stepAt(const procedure::Plan& plan, int index);
/// Whether the step takes its node away after a gate. False in an outage.
[[nodiscard]] bool takesAway(const procedure::PlanStep& step);
/// The run's own turn and the others of its batch, in the order of the plan.
[[nodiscard]] std::vector<const Turn*> turnsOf(const RunState& state);
/// The node's turn in the batch, or else the run's own.
[[nodiscard]] const Turn& turnOfNode(const RunState& state, const NodeId& node);
/// The `nodeOut` of each turn.
[[nodiscard]] std::vector<NodeId> nodesHeldInTurns(const RunState& state);
/// Whether this run has taken the node out, after a gate or in an outage.
[[nodiscard]] bool isHeld(const RunState& state, const NodeId& node);
/// Whether the node was ready and took work when it was last observed.
[[nodiscard]] bool isInService(const RunState& state, const NodeId& node);
/// Whether a handover has just begun, or has just ended and no node has been taken away since.
[[nodiscard]] bool isHandingOver(const procedure::Plan& plan, const RunState& state, TimePoint now);
/// Whether the step uses the poll of the one before it, which has only checked or was skipped.
[[nodiscard]] bool sharesPoll(const RunState& state);
/// When the node that is waited for will have been healthy long enough; nullopt while it is not.
[[nodiscard]] std::optional<TimePoint> stableAt(const procedure::Plan& plan, const RunState& state);
/// From when a poll starts the checks of the next host; nullopt while no node stabilises.
[[nodiscard]] std::optional<TimePoint> earlyCheckAt(const procedure::Plan& plan,
                                                    const RunState& state);

/// Checks a command and its value. Errors: Precondition "not-offered"; Validation "value-needed"
/// and "bad-value".
[[nodiscard]] Result<void> checkCommand(const std::vector<CommandOffer>& offers, RunCommand command,
                                        const std::optional<QString>& value);
/// The value that the step captures from this output; nullopt if it is absent or malformed.
[[nodiscard]] std::optional<QString> valueIn(const procedure::Plan& plan,
                                             const procedure::PlanStep& step, QString output);
/// Builds the texts that explain why a run waits for a person.
[[nodiscard]] Attention attentionFor(const procedure::Plan& plan, const RunState& state,
                                     PauseReason reason, const Text& what,
                                     std::optional<Error> error = {});

} // namespace quorate::run
