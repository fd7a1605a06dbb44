// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/metering/Peaks.h"

namespace quorate::metering {

/// The sums to keep when the sessions and denials in `span` are deleted, for each hour with
/// activity. `span` must begin and end on the hour (UTC). Sessions that end after it are kept and
/// not counted as deleted. `usage` and `denials` must share their name tables.
[[nodiscard]] Result<std::vector<HourSum>> sumsOf(const Usage& usage, const Usage& denials,
                                                  const Span& span);

/// Totals of deleted data across all pools.
struct Deleted {
    qint64 until = 0; ///< only sums exist before this time; 0: nothing was deleted
    qint64 sessions = 0;
    qint64 denials = 0;
    bool operator==(const Deleted&) const = default;
};
[[nodiscard]] Deleted deletedOf(const std::vector<HourSum>& sums, qint64 until);

} // namespace quorate::metering
