// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/metering/Reading.h"
#include "core/metering/Sessions.h"

// A stray time is one of a few that lie far before or after the rest of a table. It may be
// mistyped, or belong to a long session. Either way, the table says nothing on the time in between.

namespace quorate::metering {

constexpr qint64 kStrayDistanceMs = 30 * kDayMs;

/// Adds a silence (Silence.h) for each long interval next to a stray time, and sets `mainPeriod`.
void addStrayGaps(Reading& table);

} // namespace quorate::metering
