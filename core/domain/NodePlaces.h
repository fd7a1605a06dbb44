// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/ClusterSnapshot.h"

#include <QHash>

namespace quorate {

/// Finds a node's index in a snapshot. Answers usually list members in snapshot order, so a
/// sequential lookup costs one string comparison. Otherwise a hash table is built, once. This
/// matters because every poll may look up thousands of nodes.
class NodePlaces {
public:
    explicit NodePlaces(
        const std::vector<NodeRecord>& nodes); ///< must outlive this; ids must be unique

    /// nullopt: no such node.
    [[nodiscard]] std::optional<std::size_t> find(const NodeId& node);
    /// Hints that the next lookup is probably for the first node.
    void restart() { m_next = 0; }

private:
    [[nodiscard]] bool isAt(std::size_t place, const NodeId& node) const;

    const std::vector<NodeRecord>& m_nodes;
    std::size_t m_next = 0;
    QHash<QString, std::size_t> m_table; ///< built on demand
};

} // namespace quorate
