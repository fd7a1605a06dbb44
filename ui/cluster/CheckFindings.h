// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/change/Inspect.h"
#include "ui/common/dialog/Dialogs.h"

namespace quorate::ui {

/// Lists what did not pass, with a check box for each check that blocks. Returns their IDs.
QStringList addFindings(const service::CheckResults& checks, Confirmation& question);

/// Shows the checks that block. If the operator wants to try again, `retry` gets those to override.
void askOverrides(Dialogs& dialogs, const service::CheckResults& checks,
                  const std::function<void(const QStringList&)>& retry);

} // namespace quorate::ui
