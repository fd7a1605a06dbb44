// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/detail/Flow.h"

namespace quorate::run::detail {

/// Whether an installation, a restart or the wait for it has failed since the node was last back.
bool hasFailedWork(const procedure::Plan& plan, const RunState& state, const NodeId& node);
bool hasFailedInstall(const procedure::Plan& plan, const RunState& state, const NodeId& node);

/// Drops the current step of a cancelled run if it would start, wait for or return a broken node.
/// False if the step may go ahead.
[[nodiscard]] bool leavesNodeAlone(Flow& flow);

/// The result of a step whose action was still under way when its run ended.
[[nodiscard]] Text outcomeUnknownText();

/// What an operator has to do if the run ends now, apart from the procedure's own cleanup tasks.
std::vector<ObligationView> tasksLeft(const procedure::Plan& plan, const RunState& state,
                                      TimePoint now);

} // namespace quorate::run::detail
