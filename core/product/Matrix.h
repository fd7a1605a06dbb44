// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/ClusterSnapshot.h"
#include "core/domain/Inventory.h"
#include "core/product/Activation.h"

namespace quorate::product {

/// The state of one item on one node.
struct Cell {
    Text text{};          ///< "14.1.0", "14.1.0 starting", "—": has none; "?": not known
    Text note{};          ///< an optional explanatory sentence
    bool differs = false; ///< from what most nodes have
    bool warns = false;   ///< expired or obsolete
    bool operator==(const Cell&) const = default;
};

struct MatrixRow {
    QString id{};              ///< "version", "product host_access", "package mss-appliance-14.2.0"
    Text title{};              ///< "Host Access for the Cloud"
    Text kind{};               ///< "System", "Base product", "Add-on", "Package"
    std::vector<Cell> cells{}; ///< one per node, in the order of `Matrix::nodes`
    bool differs = false;
    bool operator==(const MatrixRow&) const = default;
};

/// Items × nodes. Rows that differ between nodes come first.
struct Matrix {
    std::vector<NodeId> nodes{};
    QStringList names{}; ///< node names
    std::vector<MatrixRow> rows{};
    bool operator==(const Matrix&) const = default;
    [[nodiscard]] int differences() const; ///< rows that differ
    /// Nodes that are not like the others in at least one row.
    [[nodiscard]] QStringList oddNodes() const;
};

/// Version, products and staged packages of the nodes that have an address.
[[nodiscard]] Matrix productMatrix(const ClusterSnapshot& snapshot,
                                   const std::vector<NodeProducts>& products, TimePoint now);

} // namespace quorate::product
