// SPDX-License-Identifier: GPL-3.0-or-later
// A cluster's nodes can change. A rolling replacement changes all of them behind the same address.
#include "core/service/connection/NodeChanges.h"

#include <algorithm>
#include <set>

namespace quorate::service {
namespace {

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
            if (std::ranges::count(listed, member.id, &NodeRecord::id) > 0) { // skips thousands
                named.insert(member.id);
            }
            if (member.voter && !member.address.isEmpty()) { // no address: cannot be polled anyway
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

} // namespace quorate::service
