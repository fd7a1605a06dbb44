// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/RunView.h"

namespace quorate::ui {

[[nodiscard]] bool stoppedBecause(const run::RunView& view, const char* code);
[[nodiscard]] bool canEndAndPlan(const run::RunView& view);
/// Once a run has ended, its steps can no longer close obligations.
[[nodiscard]] QString stateText(const run::ObligationView& obligation, bool ended);
/// Empty while the run needs nothing from the operator.
[[nodiscard]] QString choicesText(const run::RunView& view, bool isAnotherActive);
/// Does not repeat the banner.
[[nodiscard]] QString positionText(const run::RunView& view);

} // namespace quorate::ui
