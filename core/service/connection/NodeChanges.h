// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/ClusterSnapshot.h"

namespace quorate::service {

/// Why the node list may be out of date: no node is reachable, or the responding nodes name other
/// voters. Empty if the list is current. Different reasons give different texts.
[[nodiscard]] QString nodeChange(const std::vector<NodeRecord>& listed);

} // namespace quorate::service
