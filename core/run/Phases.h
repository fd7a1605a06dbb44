// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/Plan.h"

namespace quorate::run {

/// The part of a node's maintenance that a step belongs to. Phases only structure the display.
enum class StepPhase {
    Own, ///< the step fits no phase, and is shown under its own title
    Check,
    Drain,
    Install,
    Restart,
    Verify,
    Finish ///< after the last node is back
};

/// One phase for each step of the plan.
[[nodiscard]] std::vector<StepPhase> phasesOf(const procedure::Plan& plan);

} // namespace quorate::run
