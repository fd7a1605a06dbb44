// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/Change.h"

namespace quorate::service {

// Classifies errors for a change (ChangeRun).

bool isNoAnswer(const Error& error);
bool isByGap(const Error& error);
/// Whether the request may have been carried out despite the error. That includes a node that is
/// temporarily unavailable, since it may have passed the request on.
bool leavesOutcomeOpen(const Error& error);
/// True if further polling is pointless until a person fixes the cause. Other errors say nothing
/// about the step, which continues.
bool endsLooking(const Error& error);
/// True if a failure to acquire the lease may be temporary, as during a leader election.
bool mayPass(const Error& error);
/// For errors from acquiring the lease. Contention does not count: our own renewal may cause it.
bool isHeldByAnother(const Error& error);
/// The error for a step that may have been started before a gap, or by a process that has exited.
Error cutShortError();
[[nodiscard]] Error undoneError(); ///< somebody reversed the act before we saw it end
OperationStatus succeeded(const std::optional<OperationId>& id, const Text& message);

} // namespace quorate::service
