// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Text.h"
#include "core/metering/report/UsageSheets.h"

namespace quorate::report {

/// Points out a few unusually long sessions in the selected time, since a mistyped date or a
/// missing end raises every peak. Empty if there are none, or if they are common.
[[nodiscard]] Text longSessionsFinding(const UsageReport& report);
/// Points out a few sessions that start far from all others, whatever time is selected, since they
/// may belong in it. Empty if there are none, or if usage is that sparse throughout.
[[nodiscard]] Text isolatedSessionsFinding(const UsageReport& report);

} // namespace quorate::report
