// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/Plan.h"

namespace quorate::procedure {

/// The parameter of a rollback that lists the nodes which go back to another version than the
/// plan's target: "NODE=VERSION NODE=VERSION".
inline constexpr QLatin1String kNodeVersions("node-versions");

/// The parameter of a rollback that names the package version which it reverts, if the upgrade
/// changed only the revision. Such an upgrade has a variable of that name.
inline constexpr QLatin1String kNewRevision("new-revision");

/// Whether the plan upgrades this node although it reports the target version already.
[[nodiscard]] bool changesOnlyRevision(const Plan& plan, const NodeId& node);
/// The package version that the plan replaces, if the node's version cannot show the change.
[[nodiscard]] QString replacedRevision(const Plan& plan, const NodeId& node);
/// The version on which the plan leaves this node, if it installs one.
[[nodiscard]] Version targetOf(const Plan& plan, const NodeId& node);
/// The targets of the nodes that the plan covers: "3.4.23", or "3.4.23, 3.4.30". It includes the
/// revision if nothing else changes.
[[nodiscard]] QString targetsText(const Plan& plan);
/// The plan's nodes by their first turn. `Plan::order` holds only within each block, and blocks may
/// take one kind of node after another.
[[nodiscard]] std::vector<NodeId> orderOfTurns(const Plan& plan);

} // namespace quorate::procedure
