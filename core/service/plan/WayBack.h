// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/Plan.h"
#include "core/service/change/Inspect.h"

namespace quorate::service {

/// The plan, with a notice for the nodes whose installed version cannot be secured. Never fails:
/// the checks report a host that cannot be asked.
[[nodiscard]] Async<procedure::Plan> withWayBack(Context& context, ClusterService& cluster,
                                                 const procedure::Plan& plan);

} // namespace quorate::service
