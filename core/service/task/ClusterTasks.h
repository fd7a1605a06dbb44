// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/ClusterService.h"
#include "core/service/plan/UpgradeService.h"
#include "core/system/Tasks.h"

/// The tasks of a connected cluster, and where they are done. Nothing here contacts a node.
namespace quorate::service {

using TaskValues = std::map<QString, QString>; ///< by the ID of an input

/// Empty unless the cluster has a system definition.
[[nodiscard]] std::vector<systems::Task> tasksOf(ClusterService& cluster,
                                                 const UpgradeService& upgrades);

/// The node that `values` name for the task; empty if they name none.
[[nodiscard]] NodeId chosenNode(const systems::TaskSpec& task, const TaskValues& values);
/// Where the task's actions run, the healthiest first. Empty if no node has its role.
[[nodiscard]] std::vector<NodeId> nodesFor(const systems::TaskSpec& task, const TaskValues& values,
                                           const ClusterStatus& status);
/// `values`, and everything else that the task's texts can refer to.
[[nodiscard]] Async<TaskValues> withPlaces(ClusterService& cluster, const systems::TaskSpec& task,
                                           TaskValues values);
[[nodiscard]] Text filledWith(Text text, const TaskValues& values);

/// The error "not-offered", whose cure says where the task can be done instead.
[[nodiscard]] Async<Error> taskRefusal(ClusterService& cluster, const systems::TaskSpec& task);

/// Completes a request for the task's procedure. Those of its parameters that are inputs of the
/// task choose the node, or fill the parameter that the task names.
[[nodiscard]] Result<PlanRequest> requestFor(const systems::Task& task, PlanRequest request,
                                             const ClusterStatus& status);

/// The task that restarts the service on one node. Its procedure, if it has one, restarts all nodes
/// unless some are chosen. It has no method if the system cannot restart.
[[nodiscard]] systems::Task restartTaskOf(ClusterService& cluster, const UpgradeService& upgrades);

} // namespace quorate::service
