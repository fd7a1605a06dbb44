// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/quoratectl/Arguments.h"

namespace quorate::ctl {

// Both use the terminal's language. Command and option names are not translated.
[[nodiscard]] QString helpText();
[[nodiscard]] QString helpText(const CommandSpec& command);

} // namespace quorate::ctl
