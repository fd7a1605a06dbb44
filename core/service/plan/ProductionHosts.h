// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/Plan.h"
#include "core/service/Context.h"
#include "core/service/cluster/ClusterService.h"

namespace quorate::service {

/// A plan with this notice counts as one in production, whatever its own cluster's environment is.
inline constexpr QLatin1String kProductionHosts("production-hosts");

/// Nullopt unless the plan of a cluster outside production patches or reboots a host that a
/// production cluster uses too.
[[nodiscard]] std::optional<procedure::PlanWarning>
productionHostsNotice(const Context& context, ClusterService& cluster, const procedure::Plan& plan);

} // namespace quorate::service
