// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/Platform.h"
#include "core/quorum/Membership.h"

namespace quorate::platform {

/// Optional interface of a Platform: joins and removes nodes. Both are long-running operations,
/// tracked with `Platform::follow`. The cluster itself refuses changes that would cost its
/// majority.
class Members {
public:
    virtual ~Members() = default;
    /// Nodes that could join.
    [[nodiscard]] virtual Async<std::vector<quorum::Candidate>>
    candidates(std::stop_token stop) = 0;
    /// Instructions for making a new machine a candidate; empty if that is automatic.
    [[nodiscard]] virtual Text howToBringOne() const { return {}; }
    /// A preview of the requests that `join` sends.
    [[nodiscard]] virtual Text joinRequests(const NodeId& newcomer) const = 0;
    [[nodiscard]] virtual Async<OperationStatus> join(NodeId newcomer, IdempotencyKey key,
                                                      std::stop_token stop) = 0;
    /// A preview of the requests that `removeMember` sends.
    [[nodiscard]] virtual Text removalRequests(const NodeId& member) const = 0;
    /// Also works for a lost node.
    [[nodiscard]] virtual Async<OperationStatus> removeMember(NodeId member, IdempotencyKey key,
                                                              std::stop_token stop) = 0;
};

} // namespace quorate::platform
