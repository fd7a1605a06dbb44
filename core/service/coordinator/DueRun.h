// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/check/Inspection.h"
#include "core/service/cluster/ClusterService.h"

namespace quorate::service {

/// Fails with a Conflict error while other work keeps this scheduled run from starting, and with a
/// Transport error while no node responds. Checks would fail then for reasons that soon pass.
[[nodiscard]] Async<bool> checkIdle(ClusterService& cluster, const RunId& due);

/// The checks that block or warn, each with its node in its text. A problem that several nodes
/// report is listed for each, so that one override covers them all.
[[nodiscard]] procedure::Inspection findingsIn(const std::vector<procedure::CheckResult>& checks,
                                               const std::vector<quorum::Problem>& problems);

} // namespace quorate::service
