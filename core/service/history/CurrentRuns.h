// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/run/RunList.h"

#include <set>

namespace quorate::service {

/// Of one cluster's ended runs, those that bear on the present: the newest, the newest that began,
/// and those that have left a cleanup task or a node out of service. With each come its rollbacks,
/// and the runs that have settled the rest of what it left. Pure.
[[nodiscard]] std::set<RunId> currentRuns(const std::vector<RunSummaryPtr>& newestFirst);

} // namespace quorate::service
