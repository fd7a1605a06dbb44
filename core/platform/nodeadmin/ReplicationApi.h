// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/feature/Replication.h"
#include "core/platform/nodeadmin/Nodes.h"

namespace quorate::platform::nodeadmin {

/// resources/api/node-admin-replication-v1.yaml.
class ReplicationApi final : public Replication {
public:
    explicit ReplicationApi(std::shared_ptr<Nodes> nodes)
        : m_nodes(std::move(nodes))
    {}
    [[nodiscard]] Async<product::ReplicationState> replication(NodeId node,
                                                               std::stop_token stop) override;
    [[nodiscard]] Async<bool> carryOut(product::ReplicationStep step, ReplicationSettings settings,
                                       IdempotencyKey key, std::stop_token stop) override;

private:
    std::shared_ptr<Nodes> m_nodes;
};

} // namespace quorate::platform::nodeadmin
