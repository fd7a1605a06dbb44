// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/metering/store/UsageDatabase.h"

namespace quorate::store {

/// Notes this reading of the clock, and returns the time by which usage may be deleted
/// (SettledTime). Times are in milliseconds.
[[nodiscard]] Result<qint64> settledUsageTime(UsageDatabase& database, qint64 keptDays, qint64 now);

/// The time until which only sums are kept. If a wrong clock has put it in the future, where it
/// keeps new usage out, it first goes back to the end of the last day that has sums.
[[nodiscard]] Result<qint64> repairedSumsUntil(UsageDatabase& database, qint64 now);

} // namespace quorate::store
