// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/change/Inspect.h"

namespace quorate::service {

/// The problems of the service that close the gate for an act, if overriding them would open it.
[[nodiscard]] CheckResults overridableProblems(const ClusterStatus& status, TimePoint now,
                                               const NodeId& node, const Act& act);

/// ClusterService::checkAct.
[[nodiscard]] Async<CheckResults> checksBeforeAct(Context& context, ClusterService& cluster,
                                                  const NodeId& node, const Act& act);

/// Gives a step that takes a node away the preflight checks of a run. After a reboot, the step also
/// waits until the host has all its services, ports and mounts again (Server error "not-whole").
void addHostChecks(Context& context, ClusterService& cluster, const QStringList& overrides,
                   ChangeStep& step);

/// `step`, between the duties of the clusters on its host. Those before it pass its checks first.
[[nodiscard]] std::vector<ChangeStep> withDuties(const Context& context, ClusterService& cluster,
                                                 ChangeStep step);

} // namespace quorate::service
