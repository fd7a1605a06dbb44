// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Ids.h"

#include <QSet>

#include <optional>
#include <utility>
#include <vector>

namespace quorate::quorum::detail {

/// Worker: only runs workloads and is irrelevant to quorum.
enum class Role { Voter, Learner, Worker, Other };

/// The role of each member. The few non-workers are kept sorted by id. Workers, possibly thousands
/// per snapshot, only support lookup.
class Members {
public:
    void set(const NodeId& node, Role role);                ///< the last call for a node wins
    void reserve(std::size_t members, std::size_t workers); ///< `members` includes workers
    [[nodiscard]] std::optional<Role> roleOf(const NodeId& node) const; ///< nullopt: not a member
    [[nodiscard]] bool contains(const NodeId& node) const { return roleOf(node).has_value(); }
    [[nodiscard]] bool isVoter(const NodeId& node) const;
    [[nodiscard]] std::size_t size() const;
    [[nodiscard]] const std::vector<std::pair<NodeId, Role>>& butWorkers() const
    {
        return m_butWorkers;
    }

private:
    [[nodiscard]] const Role* find(const NodeId& node) const; ///< null for workers and non-members

    std::vector<std::pair<NodeId, Role>> m_butWorkers; ///< sorted by id
    QSet<NodeId> m_workers;
};

} // namespace quorate::quorum::detail
