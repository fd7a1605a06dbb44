// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Time.h"

#include <algorithm>

namespace quorate::platform {

/// The least pause after a poll that runs programs on a host, so that a busy host can recover.
inline Millis restAfterPoll(Millis took)
{
    constexpr int kRestFactor = 5;
    constexpr Millis kRestMax = Seconds(3);
    return std::min(kRestFactor * took, kRestMax);
}

} // namespace quorate::platform
