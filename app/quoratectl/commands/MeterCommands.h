// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/quoratectl/Arguments.h"
#include "core/base/Time.h"

namespace quorate::ctl {

/// `meter …` needs a home folder for its data, but no cluster or keychain.
[[nodiscard]] bool isMeterCommand(const Arguments& arguments);
/// Runs the command and returns the exit code. `home` is the default for --home.
[[nodiscard]] int runMeterCommand(const Arguments& arguments, const QString& home);

} // namespace quorate::ctl
