// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Time.h"

#include <optional>

namespace quorate::procedure {

/// "15 min", "1500 ms", "2 h": one integer and one unit, as in procedures and plans. durationFrom
/// returns nullopt for any other text, or for more than kDurationMax.
inline constexpr Millis kDurationMax = std::chrono::hours(24 * 7);
std::optional<Millis> durationFrom(const QString& text);
/// Formats with the largest unit that divides exactly. The inverse of durationFrom.
QString durationText(Millis duration);
/// An estimate for toDurationText, which would round it down to whole minutes.
[[nodiscard]] Millis roundedUp(Millis estimate);

} // namespace quorate::procedure
