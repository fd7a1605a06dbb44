// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/Machine.h"

namespace quorate::run::detail {

/// Read-only queries about outages, spreads and the maintenance window.

/// Whether a step of the outage that `index` belongs to has begun to stop something.
bool hasStopped(const procedure::Plan& plan, const RunState& state, int index);
/// Whether this is the first step of an outage, or the first one that stops something.
bool beginsOutage(const procedure::Plan& plan, const RunState& state, int index);
/// The last step of the node's turn, outage or spread that `index` belongs to.
int endOfWork(const procedure::Plan& plan, int index);
/// The expected time from this step to endOfWork.
Millis timeToEndOfWork(const procedure::Plan& plan, int index);

/// The nodes that the step restarts, changes, drains or takes a role from.
std::vector<NodeId> disturbedBy(const procedure::Plan& plan, int index);

/// A node that does not answer while an obligation says that it accepts no new connections.
struct LostConnection {
    const NodeRecord* node = nullptr; ///< null: no such connection is lost
    Text advice{};
};
/// Prefers the node of the current step.
LostConnection lostConnection(const procedure::Plan& plan, const RunState& state);

} // namespace quorate::run::detail
