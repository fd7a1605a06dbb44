// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/detail/Flow.h"

namespace quorate::run::detail {

/// Call it when the current step has been sent. If its action is parallel, this starts it on the
/// other nodes of its block too. The run still collects the results one step at a time.
void startOnOtherNodes(Flow& flow);

/// The later steps whose jobs have been started, and have yet to be collected.
[[nodiscard]] std::vector<int> stepsStartedAhead(const RunState& state);
/// Whether the current step's job was started ahead, and its node has not yet confirmed that.
[[nodiscard]] bool isUnconfirmedAhead(const procedure::Plan& plan, const RunState& state);
/// Whether the current step is a parallel job. Always false for engines that did not record those.
[[nodiscard]] bool isAtParallelJob(const procedure::Plan& plan, const RunState& state);

} // namespace quorate::run::detail
