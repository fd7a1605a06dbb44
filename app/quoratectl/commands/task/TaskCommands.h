// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/quoratectl/Session.h"
#include "core/service/task/ClusterTasks.h"

namespace quorate::ctl {

/// Does the task, or guides through it, once for each set of values. Ends the session.
void performTask(Session& session, service::ClusterService& cluster, const systems::Task& task,
                 const std::vector<service::TaskValues>& given);
/// Ends the session with the place where the task can be done.
void refuseTask(Session& session, service::ClusterService& cluster, const systems::TaskSpec& task);

/// Takes over the session if the cluster's system does the command's task in its own way, or not
/// at all. Otherwise calls `carryOn`.
void routeToTask(Session& session, service::ClusterService& cluster,
                 const std::function<void()>& carryOn);
/// Adds the options that a command needs if its task turns out to be a procedure.
void addTaskOptions(CommandSpec& command);
/// "quoratectl node reboot"
[[nodiscard]] QString commandFor(const systems::Task& task);

/// Calls `use` with the cluster's tasks, or ends the session if it has none.
void withTasks(
    Session& session,
    const std::function<void(service::ClusterService&, const std::vector<systems::Task>&)>& use);

} // namespace quorate::ctl
