// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/feature/Members.h"
#include "core/platform/nodeadmin/Nodes.h"

namespace quorate::platform::nodeadmin {

/// Cluster membership (resources/api/node-admin-members-v1.yaml). Any reachable member can carry
/// out a change. Operation ids look like "node-1/op-17".
class MembersApi final : public Members {
public:
    explicit MembersApi(std::shared_ptr<Nodes> nodes)
        : m_nodes(std::move(nodes))
    {}
    [[nodiscard]] Async<std::vector<quorum::Candidate>> candidates(std::stop_token stop) override;
    [[nodiscard]] Text joinRequests(const NodeId& newcomer) const override;
    [[nodiscard]] Async<OperationStatus> join(NodeId newcomer, IdempotencyKey key,
                                              std::stop_token stop) override;
    [[nodiscard]] Text removalRequests(const NodeId& member) const override;
    [[nodiscard]] Async<OperationStatus> removeMember(NodeId member, IdempotencyKey key,
                                                      std::stop_token stop) override;

private:
    [[nodiscard]] Async<OperationStatus> change(QByteArray method, QString path, QByteArray body,
                                                IdempotencyKey key, std::stop_token stop);
    std::shared_ptr<Nodes> m_nodes;
};

} // namespace quorate::platform::nodeadmin
