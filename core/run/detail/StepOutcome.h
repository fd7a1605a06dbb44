// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/Machine.h"

namespace quorate::run::detail {

/// Whether a cancelled run has passed over an after-node hook directly before the current one.
[[nodiscard]] bool hasFailedHook(const procedure::Plan& plan, const RunState& state);
/// How a step ends that the run passes over. It is skipped only if its action has never begun.
[[nodiscard]] StepState outcomeOfSkip(const procedure::Plan& plan, const RunState& state);

} // namespace quorate::run::detail
