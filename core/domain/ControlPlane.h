// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/ClusterSnapshot.h"

#include <algorithm>

/// How an observation says that its list of voters does not come from the voters themselves.
namespace quorate {

/// A key of NodeSelf::facts. Its value changes whenever a node that may vote is added, removed or
/// replaced.
inline constexpr QLatin1String kVotersMark{"voters-mark"};
/// A Condition: the operator's confirmation stands in for the proof of who votes.
inline constexpr QLatin1String kVotersConfirmed{"voters-confirmed"};
/// A Condition: the node stands for a whole control plane that a provider runs.
inline constexpr QLatin1String kManagedControlPlane{"control-plane-managed"};

/// Null if the node does not report that condition.
[[nodiscard]] inline const Condition* conditionOf(const Observation& seen, QLatin1String id)
{
    const auto found = std::ranges::find(seen.self.conditions, id, &Condition::id);
    return found == seen.self.conditions.end() ? nullptr : &*found;
}

[[nodiscard]] inline bool anyNodeReports(const ClusterSnapshot& snapshot, QLatin1String id)
{
    return std::ranges::any_of(snapshot.nodes, [id](const NodeRecord& record) {
        return record.isReachable() && conditionOf(*record.last, id) != nullptr;
    });
}

} // namespace quorate
