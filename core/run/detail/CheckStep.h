// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/detail/Flow.h"

namespace quorate::run::detail {

/// Runs the plan's checks on a fresh snapshot, then finishes the step, waits or pauses.
void judgeChecks(Flow& flow);

} // namespace quorate::run::detail
