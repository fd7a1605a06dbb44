// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Time.h"

#include <optional>

namespace quorate {

/// The time by which old data may be deleted. It follows the clock in small steps. After a leap
/// ahead, it waits until the clock has kept to its new course for a week.
struct SettledTime {
    TimePoint at{};
    std::optional<TimePoint> leap{}; ///< the first reading after it

    [[nodiscard]] SettledTime after(TimePoint now) const;
    bool operator==(const SettledTime&) const = default;
};

} // namespace quorate
