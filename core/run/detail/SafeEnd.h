// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/detail/Flow.h"

/// An outage that can be undone (procedure/Undoing.h) always comes to one of its two ends. A cancel
/// or a failure before its point of no return undoes it, and a later cancel completes it.
namespace quorate::run::detail {

enum class OutageEnd : std::uint8_t {
    None, ///< the step is in no such outage, or that has not begun
    Undo, ///< what a cancel would do now
    Complete
};
[[nodiscard]] OutageEnd outageEndAt(const procedure::Plan& plan, const RunState& state, int index);
/// Whether the run has undone an outage, and has seen the cluster healthy again.
[[nodiscard]] bool hasUndoneOutage(const procedure::Plan& plan, const RunState& state);

/// If the run has just stopped at a step that can be undone, it gives the step up and undoes.
void undoIfStopped(Flow& flow);

} // namespace quorate::run::detail
