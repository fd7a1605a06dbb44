// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Time.h"

namespace quorate {

/// toDurationText rounds down, which would put the true duration outside a range.
[[nodiscard]] QString upperBoundText(Millis duration);

} // namespace quorate
