// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/change/Inspect.h"

namespace quorate::service {

/// An action of a system definition that takes its node away outside a run.
struct Departure {
    NodeId node{};
    act::Command command{};
    bool isPermanent = false; ///< the node leaves the cluster
    QStringList overrides{};
};

/// The host checks of a restart, and those that name the action. What the action lists in `repairs`
/// is left out. Only checks that name it apply to a node that will not return, and to one that is
/// already out of service unless the action has `repairs`.
[[nodiscard]] Async<CheckResults> checksBeforeDeparture(ClusterService& cluster,
                                                        const Departure& departure);

/// Makes the step run those checks just before it is sent.
void guardDeparture(ChangeStep& step, ClusterService& cluster, const Departure& departure);

} // namespace quorate::service
