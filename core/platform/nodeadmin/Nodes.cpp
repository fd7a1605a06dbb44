// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/nodeadmin/Nodes.h"

#include <algorithm>

namespace quorate::platform::nodeadmin {
namespace {

bool worthAskingAnother(const Error& error)
{
    switch (error.kind) {
    case ErrorKind::Transport:
    case ErrorKind::Tls:
    case ErrorKind::Timeout:
    case ErrorKind::Server:
    case ErrorKind::Protocol: return true;
    case ErrorKind::Cancelled:
    case ErrorKind::Unauthorized:
    case ErrorKind::Forbidden:
    case ErrorKind::NotFound:
    case ErrorKind::Conflict:
    case ErrorKind::Validation:
    case ErrorKind::Precondition:
    case ErrorKind::Storage:
    case ErrorKind::Internal: return false;
    }
    return false;
}

using Response = net::HttpResponse;

void askNext(const std::shared_ptr<Nodes>& nodes, std::vector<NodeClientPtr> left, Nodes::Send send,
             Resolver<Response> out)
{
    const NodeClientPtr node = left.front();
    left.erase(left.begin());
    detail::onAnswer<Response>(send(node), [nodes, node, left, send, out](Result<Response> result) {
        if (!result && worthAskingAnother(result.error()) && !left.empty()) {
            askNext(nodes, left, send, out);
            return;
        }
        if (result) {
            nodes->answered(node);
        }
        out.resolve(std::move(result));
    });
}

} // namespace

Nodes::Nodes(NodeAdminOptions options)
    : m_options(std::move(options))
    , m_clock(m_options.clock)
    , m_http(std::make_shared<net::HttpClient>(m_options.trust, m_clock))
{
    for (const ClusterFileNode& node : m_options.nodes) {
        m_clients.push_back(
            std::make_shared<NodeClient>(node, m_http, m_options.credentials, m_options.limits));
    }
}

Result<NodeClientPtr> Nodes::find(const NodeId& id) const
{
    for (const NodeClientPtr& client : m_clients) {
        if (client->id() == id) {
            return client;
        }
    }
    return fail(ErrorKind::Validation, QStringLiteral("unknown-node"),
                Text::tr("The cluster has no node \"%1\"").arg(id.value));
}

Result<NodeClientPtr> Nodes::findWithCandidates(const NodeId& id) const
{
    auto known = find(id);
    const auto candidate = std::ranges::find(m_candidates, id, &NodeClient::id);
    return known || candidate == m_candidates.end() ? known : *candidate;
}

/// Keeps existing clients, so that a rejected password is not tried again.
void Nodes::learnCandidates(const std::vector<ClusterFileNode>& candidates)
{
    std::vector<NodeClientPtr> clients;
    for (const ClusterFileNode& node : candidates) {
        auto fresh =
            std::make_shared<NodeClient>(node, m_http, m_options.credentials, m_options.limits);
        const auto same = std::ranges::find_if(m_candidates, [&fresh](const NodeClientPtr& each) {
            return each->id() == fresh->id() && each->url({}) == fresh->url({});
        });
        clients.push_back(same == m_candidates.end() ? std::move(fresh) : *same);
    }
    m_candidates = std::move(clients);
}

void Nodes::learnMembers(const ClusterView& view)
{
    const bool isWhole =
        view.leader && std::ranges::any_of(view.members, [&](const PeerView& each) {
            return each.id == *view.leader;
        });
    if (!isWhole || view.term < m_term) {
        return;
    }
    m_term = view.term;
    m_members.clear();
    for (const PeerView& member : view.members) {
        if (member.voter && !member.address.isEmpty()) {
            m_members.push_back({.id = member.id,
                                 .name = member.name,
                                 .address = QUrl(QStringLiteral("https://") + member.address)});
        }
    }
}

bool Nodes::isRemoved(const NodeClientPtr& node) const
{
    // A standalone server lists only itself as a member.
    return m_members.size() > 1
           && std::ranges::count(m_members, node->id(), &ClusterFileNode::id) == 0;
}

std::vector<NodeClientPtr> Nodes::inOrder() const
{
    std::vector<NodeClientPtr> order = m_clients;
    std::stable_partition(order.begin(), order.end(),
                          [this](const NodeClientPtr& node) { return node == m_preferred; });
    std::stable_partition(order.begin(), order.end(),
                          [this](const NodeClientPtr& node) { return !isRemoved(node); });
    return order;
}

Async<net::HttpResponse> Nodes::askAny(Send send)
{
    if (m_clients.empty()) {
        return ready<Response>(fail(ErrorKind::Validation, QStringLiteral("no-nodes"),
                                    Text::tr("The cluster has no nodes")));
    }
    Resolver<Response> out;
    auto future = out.future();
    askNext(shared_from_this(), inOrder(), std::move(send), out);
    return future;
}

Async<NodeClientPtr> Nodes::firstAnswering(std::stop_token stop)
{
    auto asked = askAny([stop](const NodeClientPtr& node) {
        return node->send(node->request("GET", QStringLiteral("/node")), stop);
    });
    return andThen(std::move(asked),
                   [self = shared_from_this()](const Response&) -> Result<NodeClientPtr> {
                       return self->m_preferred;
                   });
}

} // namespace quorate::platform::nodeadmin
