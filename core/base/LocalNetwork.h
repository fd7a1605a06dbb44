// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Text.h"
#include "core/os/Os.h"

namespace quorate {

/// What to do about "No route to host". Since macOS 15, a program gets that error if it may not use
/// the local network, while ssh in Terminal keeps working.
[[nodiscard]] inline Text noRouteCure(os::Family system, const Text& elsewhere = {})
{
    return system == os::Family::MacOs
               ? Text::tr("Check that the host is running, and that Quorate or your terminal is "
                          "allowed under System Settings > Privacy & Security > Local Network")
               : elsewhere;
}

} // namespace quorate
