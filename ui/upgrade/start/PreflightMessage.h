// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/check/Checks.h"
#include "ui/common/dialog/Dialogs.h"

namespace quorate::ui {

/// The verdict, a table of what did not pass, and the passed checks as details.
[[nodiscard]] Message preflightMessage(const QString& cluster,
                                       const std::vector<procedure::CheckResult>& results);

} // namespace quorate::ui
