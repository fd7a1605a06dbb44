// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/RunView.h"
#include "core/service/cluster/ClusterService.h"

namespace quorate::service {

/// The present state of the node at which the run has stopped.
[[nodiscard]] Text stoppedNodeText(const run::RunView& view, const ClusterSnapshot& cluster);
/// A node that does not come back says why in its status, not in a command's output.
[[nodiscard]] Text ownErrorOfNode(const run::RunView& view, const ClusterStatus& status);

} // namespace quorate::service
