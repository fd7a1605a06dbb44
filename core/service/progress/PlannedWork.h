// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/ClusterService.h"
#include "core/service/run/RunService.h"

namespace quorate::service {

/// Whether a moving run, `active` or a colleague's, is in an outage that its plan has announced.
[[nodiscard]] bool isInPlannedOutage(const ClusterStatus& status, const RunViewPtr& active);

[[nodiscard]] RunHold holdOf(const run::RunView& view);

/// The open cleanup tasks, without those that a moving run is going to do itself.
[[nodiscard]] TextList obligationsLeftOver(const std::vector<RunSummaryPtr>& newestFirst,
                                           const ClusterId& cluster);

} // namespace quorate::service
