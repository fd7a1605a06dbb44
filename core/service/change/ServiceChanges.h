// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/product/Properties.h"
#include "core/service/cluster/ClusterService.h"

namespace quorate::service {

/// Restarts the service. If it has one instance per node, goes node by node with the leader last.
[[nodiscard]] Change redeployService(const product::ServiceId& service,
                                     const ClusterStatus& status);
/// Changes properties, then redeploys if requested and necessary.
[[nodiscard]] Change changeProperties(const product::ServiceId& service,
                                      const product::PropertySet& set,
                                      const std::vector<product::PropertyChange>& changes,
                                      bool redeploy, const ClusterStatus& status);

} // namespace quorate::service
