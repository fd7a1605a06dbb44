// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/Replication.h"
#include "core/service/ClusterService.h"

namespace quorate::service {

/// How every node with an address replicates.
[[nodiscard]] Async<std::vector<product::ReplicationState>>
lookAtReplication(ClusterService& cluster);
/// Carries the steps out in their order; the first that fails ends it. Refused while the role of
/// one of the servers is not known.
[[nodiscard]] Change changeReplication(const QString& title,
                                       const std::vector<product::ReplicationState>& servers,
                                       const std::vector<product::ReplicationStep>& steps,
                                       const platform::ReplicationSettings& settings);

} // namespace quorate::service
