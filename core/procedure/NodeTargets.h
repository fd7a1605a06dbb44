// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/Plan.h"

namespace quorate::procedure {

/// The parameter of a rollback that lists the nodes which go back to another version than the
/// plan's target: "NODE=VERSION NODE=VERSION".
inline constexpr QLatin1String kNodeVersions("node-versions");

/// The version on which the plan leaves this node, if it installs one.
[[nodiscard]] Version targetOf(const Plan& plan, const NodeId& node);
/// The targets of the nodes that the plan covers: "3.4.23", or "3.4.23, 3.4.30".
[[nodiscard]] QString targetsText(const Plan& plan);

} // namespace quorate::procedure
