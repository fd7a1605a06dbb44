// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/RunView.h"

namespace quorate::ctl {

/// The word after "run" that gives `command` on the command line. JSON has other names for some.
[[nodiscard]] QString verbOf(run::RunCommand command);

} // namespace quorate::ctl
