// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/check/Inspection.h"
#include "core/service/Context.h"
#include "core/service/cluster/ClusterService.h"

namespace quorate::service {

/// The checks on a node's host, and those of the other clusters that use it. Empty on a platform
/// that has none. A host that cannot be asked is no error: it gives the Unknown result "host".
[[nodiscard]] Async<procedure::Inspection> inspect(Context& context, ClusterService& cluster,
                                                   const procedure::InspectionRequest& request,
                                                   const std::stop_token& stop = {});

} // namespace quorate::service
