// SPDX-License-Identifier: GPL-3.0-or-later
// The nodes of a cluster change: by a rolling replacement all of them, behind the same address.
#include "core/service/NodeChanges.h"

#include "core/service/ClusterServiceImpl.h"

#include <algorithm>
#include <set>

namespace quorate::service {
namespace {

/// While nobody answers, the nodes are searched for again after this. Our own choice.
constexpr Millis kSearchPause{60'000};

bool isSilent(const NodeRecord& record)
{
    return record.error
           && (record.error->kind == ErrorKind::Transport
               || record.error->kind == ErrorKind::Timeout);
}

} // namespace

QString nodeChange(const std::vector<NodeRecord>& listed)
{
    std::set<NodeId> known;
    std::set<NodeId> named;
    std::set<NodeId> voters;
    for (const NodeRecord& record : listed) {
        known.insert(record.id);
    }
    bool isAnyNamed = false;
    for (const NodeRecord& record : listed) {
        if (!record.isReachable()) {
            continue;
        }
        for (const PeerView& member : record.last->cluster.members) {
            isAnyNamed = true;
            if (std::ranges::count(listed, member.id, &NodeRecord::id) > 0) { // few of thousands
                named.insert(member.id);
            }
            if (member.voter && !member.address.isEmpty()) { // else it could not be asked anyway
                voters.insert(member.id);
            }
        }
    }
    if (!isAnyNamed) {
        return !listed.empty() && std::ranges::all_of(listed, isSilent) ? QStringLiteral("silent")
                                                                        : QString();
    }
    QStringList changes;
    for (const NodeId& node : known) {
        if (!named.contains(node)) {
            changes.append(QLatin1Char('-') + node.value);
        }
    }
    for (const NodeId& voter : voters) {
        if (!known.contains(voter)) {
            changes.append(QLatin1Char('+') + voter.value);
        }
    }
    return changes.join(QLatin1Char(' '));
}

/// Not while anything is under way: it goes by the nodes that it began with.
bool ClusterServiceImpl::shouldSearchNodes()
{
    const QString change = nodeChange(m_polls->records());
    const TimePoint now = m_context.clock->now();
    const bool isOld =
        change == m_nodeChange && (m_polls->isAnyReachable() || now < m_searchedAt + kSearchPause);
    if (change.isEmpty() || isOld || !m_acts.empty() || m_change != nullptr
        || (m_context.hasActiveRun && m_context.hasActiveRun(m_profile.id))) {
        return false;
    }
    m_nodeChange = change;
    m_searchedAt = now;
    return true;
}

std::optional<Async<bool>> ClusterServiceImpl::searchNodes()
{
    if (!m_nodeSearch && shouldSearchNodes()) {
        const Resolver<bool> out;
        m_nodeSearch = out.future();
        deliver(m_platform.findNodes({}), this,
                [this, out](Result<std::vector<ClusterFileNode>> found) {
                    m_nodeSearch.reset();
                    out.resolve(found && adoptNodes(*std::move(found)));
                });
    }
    return m_nodeSearch;
}

bool ClusterServiceImpl::adoptNodes(std::vector<ClusterFileNode> nodes)
{
    if (nodes.empty() || nodes == m_profile.file.nodes) {
        return false;
    }
    QStringList names;
    std::ranges::transform(nodes, std::back_inserter(names), &ClusterFileNode::name);
    m_profile.file.nodes = std::move(nodes);
    auto kept = changeProfile([this](auto& stored) { stored.file.nodes = m_profile.file.nodes; });
    if (kept) {
        kept = m_context.store.addActivity(
            m_context.actor(), m_profile.id, QStringLiteral("connect"),
            QStringLiteral("The cluster has other nodes than before: %1")
                .arg(names.join(QStringLiteral(", "))));
    }
    if (!kept) { // they are found again the next time
        qWarning("%s", qUtf8Printable(describe(kept.error())));
    }
    makePolls();
    makePlatform();
    m_polls->start();
    askRightsLater();
    return true;
}

} // namespace quorate::service
