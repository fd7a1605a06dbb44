// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/ClusterService.h"

namespace quorate::service {

/// The hooks that the host last reported, as commands. If there are any, the first is a before-node
/// one, if only to check the others.
[[nodiscard]] std::vector<act::Command> hooksOf(const ClusterStatus& status, const NodeId& node);

/// Waits until the node is ready and serves.
[[nodiscard]] ChangeStep awaitHealthStep(ClusterService& cluster, const NodeId& node,
                                         const Text& failure);

/// What a change does to a host.
struct HostAbsence {
    NodeId node{};
    QString action{};
    bool leaves = true;
    bool returns = true;
    QStringList overrides{};
};
/// Surrounds the steps with the host's hooks. They share the checks of the first step.
void addHookSteps(std::vector<ChangeStep>& steps, ClusterService& cluster,
                  const HostAbsence& absence);

} // namespace quorate::service
