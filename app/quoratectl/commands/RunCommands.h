// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/RunView.h"

namespace quorate::ctl {

/// The word after "run" that gives `command` on the command line. JSON has other names for some.
[[nodiscard]] QString verbOf(run::RunCommand command);

/// What a person has to know or do now, beyond the state of the steps: the instructions of a guided
/// step and the command that confirms it, or advice. Empty if there is nothing.
[[nodiscard]] TextList guidanceOf(const run::RunView& view);

} // namespace quorate::ctl
