// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/kubernetes/observe/Merge.h"

namespace quorate::platform::kubernetes {

inline NodeList nodeList(std::vector<NodeObject> nodes)
{
    std::vector<NodePtr> list;
    list.reserve(nodes.size());
    for (NodeObject& node : nodes) {
        list.push_back(std::make_shared<const NodeObject>(std::move(node)));
    }
    return std::make_shared<const std::vector<NodePtr>>(std::move(list));
}

} // namespace quorate::platform::kubernetes
