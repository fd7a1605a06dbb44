// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/store/Activity.h"

namespace quorate::service {

// Reads the activity entries about the steps of changes.

[[nodiscard]] store::StepOutcome outcomeOf(const store::ActivityEntry& entry);
/// Whether `earlier` only says that a step was sent, and `later` is about the same step.
[[nodiscard]] bool isSupersededBy(const store::ActivityEntry& earlier,
                                  const store::ActivityEntry& later);

} // namespace quorate::service
