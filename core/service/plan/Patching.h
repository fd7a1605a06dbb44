// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/plan/RepositoryUpgrade.h"
#include "core/service/plan/UpdateNotices.h"
#include "core/service/plan/UpdateQueries.h"

namespace quorate::service {

/// The updates that are ready on each host. Errors: "updates-unknown", "updates-too-many".
[[nodiscard]] Result<UpdatesByNode> installableUpdates(const UpdateSurvey& hosts, TimePoint now);

/// Says which updates the request leaves out, if any.
[[nodiscard]] PlanWarnings choiceNotices(const PlanRequest& request);

/// If `draft` installs updates, asks its hosts for them and plans again with exactly those, leaving
/// out the hosts that need nothing. Errors: "updates-unknown", "updates-too-many", "up-to-date",
/// and those in UpdateNotices.h.
[[nodiscard]] Async<procedure::Plan>
withUpdates(const Context& context, const ProcedureLibrary& library, ClusterService& cluster,
            const ResolvedRequest& resolved, const procedure::Plan& draft);

/// The standard procedure that patches a system's hosts.
[[nodiscard]] inline ProcedureId patchProcedureOf(const SystemKind& system)
{
    return ProcedureId{system.id + QLatin1String("-patch-os")};
}

} // namespace quorate::service
