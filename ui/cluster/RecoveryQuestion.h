// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/recovery/Recovery.h"
#include "ui/context/UiContext.h"

namespace quorate::ui {

class NoticeBar;

struct RecoveryQuestion {
    ClusterId cluster{};
    service::RecoveryRequest request{};
    QString action{}; ///< the button's verb
    std::function<void(const RunId&)> started{};
};

/// Asks for the name of each missing host, then for confirmation, and starts the run. `progress`
/// shows the time in between; once it is destroyed, nothing more is asked or reported.
void askRecovery(const UiContext& context, NoticeBar& progress, const RecoveryQuestion& question);

} // namespace quorate::ui
