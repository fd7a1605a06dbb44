// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/check/Inspection.h"
#include "core/service/Context.h"
#include "core/service/cluster/ClusterService.h"

namespace quorate::service {

/// Whether the act can interrupt everything on its host.
[[nodiscard]] bool affectsHost(const Act& act);

/// What the cluster does around an act on its node's whole host: a handover if the node leads, and
/// a drain if its definition asks for one.
[[nodiscard]] std::vector<HostDuty> dutiesAround(ClusterService& cluster, const NodeId& node,
                                                 const Act& act);

/// The same for every cluster on the host, in their order. Call refreshSharers beforehand.
[[nodiscard]] std::vector<HostDuty> allDutiesAround(const Context& context, ClusterService& cluster,
                                                    const NodeId& node, const Act& act);

/// Adds to `own` what the other systems on the host say about a reboot, shutdown or OS patch: their
/// availability rules and preflight checks before it, and whether they are back afterwards.
[[nodiscard]] Async<procedure::Inspection>
withSharedChecks(Context& context, ClusterService& cluster,
                 const procedure::InspectionRequest& request, const procedure::Inspection& own);

} // namespace quorate::service
