// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/metering/Reading.h"
#include "core/metering/Sessions.h"
#include "core/metering/Usage.h"

// A stray time is one of a few that lie far before or after the rest of a table. It may be
// mistyped, or belong to a long session. Either way, the table says nothing on the time in between.

namespace quorate::metering {

constexpr qint64 kStrayDistanceMs = 30 * kDayMs;

/// Adds a silence (Silence.h) for each long interval next to a stray time.
void addStrayGaps(Reading& table);
/// The period of the table without its stray times.
[[nodiscard]] Span mainPeriodOf(const Reading& table);

} // namespace quorate::metering
