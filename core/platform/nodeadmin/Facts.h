// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/PlatformFacts.h"

namespace quorate::platform::nodeadmin {

inline constexpr PlatformFacts kFacts{.nodePort = 9443}; ///< the appliances' admin port

} // namespace quorate::platform::nodeadmin
