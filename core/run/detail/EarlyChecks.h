// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/detail/Flow.h"

/// The next host's preflight checks begin near the end of a stabilisation, when the run would only
/// wait. Inspector uses their result, or else checks the host again at its turn.
namespace quorate::run::detail {

/// Begins the checks if their time has come. The event must be a snapshot.
void checkNextHostEarly(Flow& flow);
/// Voids the result if a node is unhealthy, or the host has restarted. Likewise.
void noteLapse(Flow& flow);
/// False if the event answers something else.
[[nodiscard]] bool takeEarlyAnswer(Flow& flow, const event::Inspected& inspected);
/// Ends the early check. Returns its result if that stands in for an inspection of the node before
/// the current step.
[[nodiscard]] std::optional<procedure::Inspection> takeEarlyResult(Flow& flow, const NodeId& node);

} // namespace quorate::run::detail
