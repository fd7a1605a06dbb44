// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/domain/ClusterSnapshot.h"

#include <algorithm>

namespace quorate {

const NodeRecord* ClusterSnapshot::node(const NodeId& id) const
{
    const auto found = std::ranges::find(nodes, id, &NodeRecord::id);
    return found == nodes.end() ? nullptr : &*found;
}

NodeKinds ClusterSnapshot::kinds() const
{
    // An answer that lists no members does not have the kinds of all nodes either.
    const auto rank = [](const Observation& answer) {
        return std::pair(!answer.cluster.members.empty(), answer.observedAt);
    };
    const Observation* newest = nullptr;
    for (const NodeRecord& record : nodes) {
        if (record.last && (newest == nullptr || rank(*record.last) > rank(*newest))) {
            newest = &*record.last;
        }
    }
    NodeKinds all = newest == nullptr ? NodeKinds() : newest->cluster.kinds;
    for (const NodeRecord& record : nodes) {
        if (record.last && record.last->cluster.kinds.contains(record.id)) {
            all[record.id] = record.last->cluster.kinds.at(record.id);
        } else if (record.last) {
            all.erase(record.id);
        }
    }
    return all;
}

std::optional<TimePoint> ClusterSnapshot::oldestAnswer() const
{
    std::optional<TimePoint> oldest;
    for (const NodeRecord& record : nodes) {
        if (record.isReachable() && (!oldest || record.last->observedAt < *oldest)) {
            oldest = record.last->observedAt;
        }
    }
    return oldest;
}

std::optional<TimePoint> ClusterSnapshot::newestAnswer() const
{
    std::optional<TimePoint> newest;
    for (const NodeRecord& record : nodes) {
        if (record.last && (!newest || record.last->observedAt > *newest)) {
            newest = record.last->observedAt;
        }
    }
    return newest;
}

bool ClusterSnapshot::isSandbox() const
{
    return newestAnswer() && std::ranges::all_of(nodes, [](const NodeRecord& record) {
               return !record.last || record.last->self.sandbox;
           });
}

} // namespace quorate
