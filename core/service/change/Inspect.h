// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/check/Inspection.h"
#include "core/service/Context.h"
#include "core/service/cluster/ClusterService.h"

namespace quorate::service {

/// The checks on a node's host, and those of the other clusters that use it. Empty on a platform
/// that has none. A host that cannot be asked is no error: it gives the Unknown result "host".
[[nodiscard]] Async<procedure::Inspection> inspect(Context& context, ClusterService& cluster,
                                                   const procedure::InspectionRequest& request,
                                                   const std::stop_token& stop = {});

using CheckResults = std::vector<procedure::CheckResult>;

/// Inspects several nodes at the same time, and appends the results to `first`.
[[nodiscard]] Async<CheckResults>
inspectAll(Context& context, ClusterService& cluster,
           const std::vector<procedure::InspectionRequest>& requests, const CheckResults& first);

/// The same for the nodes that a plan disturbs. What the plan repairs does not block.
[[nodiscard]] Async<CheckResults> inspectPlan(Context& context, ClusterService& cluster,
                                              const procedure::Plan& plan,
                                              const CheckResults& first);

} // namespace quorate::service
