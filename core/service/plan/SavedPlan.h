// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/Plan.h"
#include "core/service/cluster/ClusterRegistry.h"

// A plan that was made earlier, perhaps on another computer. Nothing here changes its hash.
namespace quorate::service {

/// Reads a plan file. A package that is not where the plan says is looked for beside the file.
[[nodiscard]] Result<procedure::Plan> readPlan(const QString& path);

/// The plan with the ID and name that `cluster` has here, and with a backup folder in `home` if its
/// own belongs to another installation. Precondition error "other-cluster".
[[nodiscard]] Result<procedure::Plan> adoptPlan(procedure::Plan plan, ClusterService& cluster,
                                                const QString& home);
/// The same for the connected cluster that the plan is for. NotFound error "cluster-unknown".
[[nodiscard]] Result<procedure::Plan> adoptPlan(const procedure::Plan& plan,
                                                ClusterRegistry& clusters, const QString& home);

/// For Plan::reportedId; empty unless the nodes agree on one.
[[nodiscard]] QString reportedIdOf(ClusterService& cluster);
/// The same host names may lead to other hosts on another computer. Fails with "other-cluster".
[[nodiscard]] Result<void> checkReportedId(const procedure::Plan& plan, ClusterService& cluster);

/// Explains why `saved` runs with another hash (see procedure::judgePlan); empty if it does not.
[[nodiscard]] Text rewordingNotice(const procedure::Plan& saved, const QString& hash);

[[nodiscard]] QStringList pathsOf(const procedure::PlanPackage& package);
/// Points a plan at files that were moved. A file that is not among `paths` is expected next to the
/// first of them; a package's only file may also have been renamed.
void relocate(procedure::PlanPackage& package, const QStringList& paths);
/// Storage error "cannot-read", with `cure`, if one of its files does not exist.
[[nodiscard]] Result<void> checkPresent(const procedure::PlanPackage& package, const Text& cure);

} // namespace quorate::service
