// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/metering/report/UsageVerdict.h"

#include <cstddef>
#include <map>
#include <vector>

namespace quorate::report {

/// The peak of each pool on each day, or on each part of a day in which no pool was resized.
struct DailyPeaks {
    const metering::Groups& groups;
    const metering::PeakTable& table;
    const std::map<QString, std::size_t>& groupOf; ///< by pool; 0: it has no sessions
};

/// Adds when each pool reached its peak, ran out and denied requests. The pools have their peaks.
void addMoments(std::vector<PoolUse>& pools, const UsageReport& report,
                const metering::Usage& denials, const DailyPeaks& daily);

} // namespace quorate::report
