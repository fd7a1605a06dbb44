// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/ClusterSnapshot.h"
#include "core/domain/Inventory.h"
#include "core/product/Summary.h"

namespace quorate::product {

[[nodiscard]] QString itemOf(const Workload& workload); ///< "deployment shop/web"
/// Whether a service still runs with its old properties on some node.
[[nodiscard]] bool needsRedeploy(const Workload& workload);
/// "3 of 3", "3 of 3, redeploy needed", "Not running".
[[nodiscard]] MarkedText readinessOf(const Workload& workload);
[[nodiscard]] Summary summaryOf(const Inventory& inventory, const ClusterSnapshot& snapshot);
/// The events of a workload and its instances. Warnings come first, and then the newest.
[[nodiscard]] std::vector<ClusterEvent> eventsOf(const Workload& workload,
                                                 const Inventory& inventory);

} // namespace quorate::product
