// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/feature/Replication.h"
#include "core/service/cluster/ClusterService.h"

namespace quorate::service {

/// The replication state of every node that has an address.
[[nodiscard]] Async<std::vector<product::ReplicationState>>
lookAtReplication(ClusterService& cluster);
/// Carries out the steps in order and stops at the first failure. Refused while any server's role
/// is unknown.
[[nodiscard]] Change changeReplication(const Text& title,
                                       const std::vector<product::ReplicationState>& servers,
                                       const std::vector<product::ReplicationStep>& steps,
                                       const platform::ReplicationSettings& settings);

} // namespace quorate::service
