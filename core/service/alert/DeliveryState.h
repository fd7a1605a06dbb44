// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace quorate::service {

/// How the alerts of a data folder fare, whichever process sends them.
struct DeliveryState {
    int owed = 0; ///< one for each alert and channel
    bool isFailing = false;
    int dropped = 0;             ///< ever
    bool hasJustDropped = false; ///< within a day
    bool operator==(const DeliveryState&) const = default;
};

} // namespace quorate::service
