// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/nodeadmin/Backups.h"
#include "core/platform/nodeadmin/Nodes.h"

namespace quorate::platform::nodeadmin {

/// Checks whether an act is done, first by key and then by the node's state. An unresponsive node
/// yields Unknown. The only errors are Cancelled and those a person must fix (trust, password).
class Probe final : public std::enable_shared_from_this<Probe> {
public:
    Probe(std::shared_ptr<Nodes> nodes, std::shared_ptr<Backups> backups, Act act,
          IdempotencyKey key, std::optional<Observation> before);

    [[nodiscard]] Async<ProbeOutcome> askNode(NodeClientPtr node, std::stop_token stop);
    /// For a cluster-wide act, which any node may have performed.
    [[nodiscard]] Async<ProbeOutcome> askAll(std::stop_token stop);

private:
    [[nodiscard]] Async<ProbeOutcome> answerOf(NodeClientPtr node, std::stop_token stop);
    [[nodiscard]] Async<ProbeOutcome> askState(const NodeClientPtr& node, bool wasDone,
                                               std::stop_token stop);
    [[nodiscard]] Async<std::optional<OperationAnswer>> findOperation(const NodeClientPtr& node,
                                                                      std::stop_token stop) const;
    ProbeOutcome judgeOperation(const NodeClientPtr& node, const OperationAnswer& answer) const;

    std::shared_ptr<Nodes> m_nodes;
    std::shared_ptr<Backups> m_backups;
    Act m_act;
    IdempotencyKey m_key;
    std::optional<Observation> m_before;
};

} // namespace quorate::platform::nodeadmin
