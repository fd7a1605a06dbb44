// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/nodeadmin/NodeClient.h"

#include <vector>

namespace quorate::platform::nodeadmin {

using NodeClientPtr = std::shared_ptr<NodeClient>;

/// The nodes of one cluster, and requests that any of them can serve. Shared by all pending calls.
/// The platform's destructor shuts down the HTTP client.
class Nodes final : public std::enable_shared_from_this<Nodes> {
public:
    explicit Nodes(NodeAdminOptions options);

    [[nodiscard]] const std::vector<NodeClientPtr>& all() const { return m_clients; }
    [[nodiscard]] const Clock& clock() const { return *m_clock; }
    [[nodiscard]] const std::shared_ptr<net::HttpClient>& http() const { return m_http; }
    /// Validation "unknown-node" when the cluster file does not have it.
    [[nodiscard]] Result<NodeClientPtr> find(const NodeId& id) const;
    /// Like `find`, but also finds the nodes given to `learnCandidates`.
    [[nodiscard]] Result<NodeClientPtr> findWithCandidates(const NodeId& id) const;
    /// Notes the nodes that could join. They are never polled, and the same TLS trust applies.
    void learnCandidates(const std::vector<ClusterFileNode>& candidates);
    /// Cluster-wide requests go first to the node that responded last.
    void answered(const NodeClientPtr& node) { m_preferred = node; }
    /// The voters in the latest accepted view, with their addresses.
    [[nodiscard]] const std::vector<ClusterFileNode>& members() const { return m_members; }
    /// Ignores a view whose leader is not among its members: a removed or isolated node reports the
    /// wrong members.
    void learnMembers(const ClusterView& view);
    /// A removed node keeps responding until it is reset, but it does not speak for the cluster.
    [[nodiscard]] bool isRemoved(const NodeClientPtr& node) const;
    [[nodiscard]] std::vector<NodeClientPtr> inOrder() const;

    using Send = std::function<Async<net::HttpResponse>(const NodeClientPtr&)>;
    /// Tries each node in turn until one responds. An error that any node would return (Conflict,
    /// Unauthorized, …) counts as a response. Only for requests that are safe to repeat.
    [[nodiscard]] Async<net::HttpResponse> askAny(Send send);
    /// The first node that answers GET /node.
    [[nodiscard]] Async<NodeClientPtr> firstAnswering(std::stop_token stop);

private:
    NodeAdminOptions m_options;
    std::shared_ptr<const Clock> m_clock;
    std::shared_ptr<net::HttpClient> m_http;
    std::vector<NodeClientPtr> m_clients;
    std::vector<NodeClientPtr> m_candidates;
    NodeClientPtr m_preferred;
    std::vector<ClusterFileNode> m_members;
    qint64 m_term = -1; ///< term of the view that `m_members` came from
};

} // namespace quorate::platform::nodeadmin
