// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Time.h"

namespace quorate {

// The shortest durations that are shown in these units.
inline constexpr Seconds kShownInMinutes = std::chrono::minutes(2);
inline constexpr Seconds kShownInHours = std::chrono::hours(2);
inline constexpr Seconds kShownInDays = std::chrono::days(2);

/// The translatable form of toDurationText.
[[nodiscard]] Text durationWords(Millis duration);

} // namespace quorate
