// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/Enums.h"
#include "core/service/estate/AnsibleInventory.h"

/// What the groups of an inventory say about a cluster.
namespace quorate::service {

/// `groups` has those of each host. One host in production is enough, but any other environment
/// must be stated for all. Untagged if the groups contradict each other or leave a doubt.
[[nodiscard]] Environment environmentOfGroups(const std::vector<QStringList>& groups);

/// The group that has these hosts and no others. Each of `members` has the indices of one host's
/// names. Empty unless one group stands out.
[[nodiscard]] QString groupOfExactly(const InventoryHosts& inventory,
                                     const std::vector<std::vector<std::size_t>>& members,
                                     const QString& system);

} // namespace quorate::service
