// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/detail/Flow.h"

namespace quorate::run::detail {

/// Moves the current node, which has become the leader, behind all others. This happens once for
/// each node, so that a cluster that keeps electing the next node cannot hold up a run for ever.
void letOthersGoFirst(Flow& flow);

} // namespace quorate::run::detail
