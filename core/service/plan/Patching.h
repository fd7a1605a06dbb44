// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/plan/UpgradeServiceImpl.h"

namespace quorate::service {

/// Implements UpgradeService::updates.
[[nodiscard]] Async<UpdateSurvey> surveyUpdates(const Context& context, ClusterService& cluster,
                                                bool refreshesIndex);

/// If `draft` installs updates, asks its hosts for them and plans again with exactly those, leaving
/// out the hosts that need nothing. Errors: "updates-unknown", "updates-too-many", "up-to-date".
[[nodiscard]] Async<procedure::Plan>
withUpdates(const Context& context, const ProcedureLibrary& library, ClusterService& cluster,
            const PlanRequest& request, const procedure::Plan& draft);

} // namespace quorate::service
