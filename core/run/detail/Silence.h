// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/Machine.h"

namespace quorate::run::detail {

/// The nodes that the run holds and that went silent although no step restarts their host. Each
/// stays listed until it is in service again.
std::vector<NodeId> silentWithoutCause(const procedure::Plan& plan, const RunState& state,
                                       TimePoint now);

} // namespace quorate::run::detail
