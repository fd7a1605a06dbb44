// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/detail/Flow.h"

namespace quorate::run::detail {

/// Makes the step a planned one again. It remembers only whether its action has been completed.
void resetForRepeat(RunState& state, int index);

/// Moves the current node, which has become the leader, to the end of the order. This happens at
/// most once per node, so a cluster that keeps electing the next node cannot stall a run forever.
void letOthersGoFirst(Flow& flow);
/// The reordering alone. Returns the step at which the run continues.
int postponeTurn(const procedure::Plan& made, RunState& state);

} // namespace quorate::run::detail
