// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/PlatformFacts.h"

namespace quorate::platform::described {

inline constexpr PlatformFacts kFacts{.server = QT_TRANSLATE_NOOP("Text", "host"), .usesSsh = true};

} // namespace quorate::platform::described
