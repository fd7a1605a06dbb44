// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/change/Inspect.h"
#include "core/service/plan/Admission.h"
#include "ui/common/dialog/Dialogs.h"

namespace quorate::ui {

/// Lists what did not pass, with a check box for each check that blocks. Returns their IDs.
QStringList addFindings(const service::CheckResults& checks, Confirmation& question);

/// Shows the checks that block. If the operator wants to try again, `retry` gets those to override.
void askOverrides(Dialogs& dialogs, const service::CheckResults& checks,
                  const std::function<void(const QStringList&)>& retry);

/// Shows the warnings that a start has found. If the operator accepts them, `retry` gets their IDs.
void askAcceptance(Dialogs& dialogs, const std::vector<service::Consent>& warnings,
                   const std::function<void(const QStringList&)>& retry);

} // namespace quorate::ui
