// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/change/Inspect.h"
#include "ui/common/dialog/Dialogs.h"

namespace quorate::ui {

/// Lists what did not pass, with a check box for each check that blocks. Returns their IDs.
QStringList addFindings(const service::CheckResults& checks, Confirmation& question);

} // namespace quorate::ui
