// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/quoratectl/Arguments.h"
#include "core/metering/Zone.h"

namespace quorate::ctl {

/// `meter import`. Returns the exit code.
[[nodiscard]] Result<int> importUsage(const Arguments& arguments, const metering::Zone& zone);

} // namespace quorate::ctl
