// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/quoratectl/Arguments.h"

namespace quorate::ctl {

/// The help for the command or group of commands that was named, or else the general help. It uses
/// the terminal's language; command and option names are not translated.
[[nodiscard]] QString helpText(const Arguments& arguments);

} // namespace quorate::ctl
