// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Time.h"

#include <optional>

namespace quorate::service {

/// How the alerts of a data folder fare, whichever process sends them.
struct DeliveryState {
    int owed = 0; ///< one for each alert and channel
    bool isFailing = false;
    int dropped = 0;             ///< ever
    bool hasJustDropped = false; ///< within a day
    /// The last sign of life of a watcher that was killed or hangs, if no other has its channel.
    std::optional<TimePoint> unservedSince{};
    bool operator==(const DeliveryState&) const = default;
};

} // namespace quorate::service
