// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/store/Database.h"

namespace quorate::store {

/// Notes this reading of the clock, and returns the time by which old rows may be deleted
/// (SettledTime). Call it before a row of that time is added.
[[nodiscard]] Result<TimePoint> deletionTime(Database& file, TimePoint now);

} // namespace quorate::store
