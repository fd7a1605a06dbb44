// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"

#include <QTimeZone>

#include <chrono>

namespace quorate {

using Millis = std::chrono::milliseconds;
using Seconds = std::chrono::seconds;
/// UTC, to the millisecond. All times in snapshots, plans and journals.
using TimePoint = std::chrono::sys_time<Millis>;

/// UTC for a QDateTime. Newer Qt deprecates the older name, and 6.4 lacks the newer one.
#if QT_VERSION >= QT_VERSION_CHECK(6, 5, 0)
inline constexpr auto kUtc = QTimeZone::UTC;
#else
inline constexpr auto kUtc = Qt::UTC;
#endif

/// "2026-11-21T10:04:05.123Z".
QString toIso(TimePoint time);
[[nodiscard]] Result<TimePoint> fromIso(const QString& text);
/// "48 s", "12 min", "2 h 05 min", "6 d". For display: rounded down, in one or two units.
QString toDurationText(Millis duration);
/// The same, rounded up, so that the true duration stays within a range.
[[nodiscard]] QString upperBoundText(Millis duration);

} // namespace quorate
