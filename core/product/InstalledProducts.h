// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/product/Matrix.h"
#include "core/product/Summary.h"

namespace quorate::product {

/// One product across all nodes.
struct InstalledProduct {
    MatrixRow row{};
    MarkedText version{}; ///< "14.1.0", "Missing on node-3"
    MarkedText term{};    ///< of the file that expires first
    std::vector<Finding> findings{};
};

/// Products that differ between the nodes come first.
[[nodiscard]] std::vector<InstalledProduct>
installedProducts(const ClusterSnapshot& snapshot, const std::vector<NodeProducts>& nodes,
                  TimePoint now);
[[nodiscard]] Summary summaryOf(const std::vector<NodeProducts>& nodes,
                                const ClusterSnapshot& snapshot, TimePoint now);

} // namespace quorate::product
