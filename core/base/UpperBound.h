// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Time.h"

namespace quorate {

/// toDurationText rounds down, which would put the true duration outside a range.
[[nodiscard]] inline QString upperBoundText(Millis duration)
{
    using namespace std::chrono;
    const Seconds whole = ceil<Seconds>(duration);
    return toDurationText(whole <= minutes(2) ? whole
                          : whole <= days(2)  ? Seconds(ceil<minutes>(whole))
                                              : Seconds(ceil<days>(whole)));
}

} // namespace quorate
