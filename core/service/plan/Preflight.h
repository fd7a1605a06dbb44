// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/change/Inspect.h"
#include "core/service/plan/UpgradeServiceImpl.h"

namespace quorate::service {

/// UpgradeService::check, for a cluster whose status has just been refreshed.
[[nodiscard]] Async<CheckResults> preflight(Context& context, const ProcedureLibrary& library,
                                            ClusterService& cluster, const PlanRequest& request);

} // namespace quorate::service
