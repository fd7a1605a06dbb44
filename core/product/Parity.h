// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/product/Activation.h"
#include "core/product/Matrix.h"

namespace quorate::product {

/// One fix that brings the nodes back in line.
struct Mend {
    /// Copy: copy activation files from another node. Remove: delete obsolete files. Trust: add
    /// certificates that other nodes trust. ByHand: cannot be done directly from here; `text`
    /// explains how.
    enum class Kind { Copy, Remove, Trust, ByHand } kind = Kind::ByHand;
    NodeId node{};
    QString nodeName{};
    NodeId from{}; ///< for Copy
    QStringList files{};
    std::vector<TrustedCertificate> certificates{}; ///< for Trust
    Text text{}; ///< "Copy activation.x-14.1.0.jaw from node-1 to node-3"
    bool operator==(const Mend&) const = default;
};

struct Parity {
    TextList differences{};      ///< one sentence each
    std::vector<Mend> mends{};   ///< in execution order
    QStringList unseen{};        ///< nodes that did not report their products
    bool isOnlyObsolete = false; ///< the nodes match, but have obsolete files
    bool operator==(const Parity&) const = default;
    [[nodiscard]] bool isAlike() const { return differences.isEmpty() && unseen.isEmpty(); }
};

/// The differences between nodes, and the fewest requests that fix them. Products are never removed
/// to make nodes match: if one node has a product, all get it. Obsolete files are removed last,
/// once the newer ones are in place. Expired certificates are ignored.
[[nodiscard]] Parity parityOf(const ClusterSnapshot& snapshot,
                              const std::vector<NodeProducts>& products);

} // namespace quorate::product
