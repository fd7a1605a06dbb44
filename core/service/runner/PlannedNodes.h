// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/Plan.h"

#include <set>

namespace quorate::service {

/// Every node that the plan knows, without an observation.
[[nodiscard]] inline std::vector<NodeRecord> plannedNodes(const procedure::Plan& plan)
{
    std::set<NodeId> ids(plan.order.begin(), plan.order.end());
    for (const auto& [id, version] : plan.sourceVersions) {
        ids.insert(id);
    }
    std::vector<NodeRecord> nodes;
    nodes.reserve(ids.size());
    for (const NodeId& id : ids) {
        nodes.push_back(NodeRecord{.id = id, .name = id.value, .address = id.value});
    }
    return nodes;
}

} // namespace quorate::service
