// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/RunView.h"

namespace quorate::service {

/// How long the same step has taken on the earlier nodes of this run; nullopt if there were none.
[[nodiscard]] std::optional<Millis> measuredTimeOf(const run::RunView& view,
                                                   const run::StepView& step);

/// The plan's estimate, corrected by what this run has measured. Nullopt if there is no forecast.
[[nodiscard]] std::optional<Millis> timeLeftOf(const run::RunView& view, TimePoint now);

} // namespace quorate::service
