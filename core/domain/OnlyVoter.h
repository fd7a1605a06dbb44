// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/Availability.h"

#include <algorithm>

namespace quorate {

/// Whether one node votes, so that work on it is an outage. `total` is the `voters` of a plan or an
/// assessment, which may include nodes that do not vote (isInTotal).
[[nodiscard]] inline bool hasOneVoter(const AvailabilityRules& rules, int total,
                                      const NodeKinds& kinds)
{
    const auto others = std::ranges::count_if(kinds, [&rules](const auto& entry) {
        return !entry.second.isVoter && isInTotal(rules, entry.second);
    });
    return total - others == 1;
}

} // namespace quorate
