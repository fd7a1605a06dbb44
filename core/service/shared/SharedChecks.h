// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/check/Inspection.h"
#include "core/service/Context.h"
#include "core/service/cluster/ClusterService.h"

namespace quorate::service {

/// Whether the act can interrupt everything on its host.
[[nodiscard]] bool affectsHost(const Act& act);

/// One for each cluster that the host leads, if the act affects the whole host.
[[nodiscard]] std::vector<HostDuty> handoversBefore(const Context& context, ClusterService& cluster,
                                                    const NodeId& node, const Act& act);

/// `step`, after the handovers that its own cluster and the others on its host need. Each of them
/// passes the checks of `step` first. Call refreshSharers beforehand.
[[nodiscard]] std::vector<ChangeStep>
afterHandovers(const Context& context, ClusterService& cluster, const ChangeStep& step);

/// Adds to `own` what the other systems on the host say about a reboot, shutdown or OS patch: their
/// availability rules and preflight checks before it, and whether they are back afterwards.
[[nodiscard]] Async<procedure::Inspection>
withSharedChecks(Context& context, ClusterService& cluster,
                 const procedure::InspectionRequest& request, const procedure::Inspection& own);

} // namespace quorate::service
