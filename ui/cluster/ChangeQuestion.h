// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/Change.h"
#include "ui/context/UiContext.h"

namespace quorate::ui {

struct ChangeQuestion {
    ClusterId cluster{};
    service::Change change{};
    QString action{};                  ///< the button's verb: "Install"
    std::function<void()> confirmed{}; ///< called before anything is sent
};

/// Shows the change's effects and requests, asks for confirmation, and carries it out. Calls
/// `ended` with the result, after showing any error. Does not call it if the user declines or
/// `receiver` has been destroyed.
void askChange(const UiContext& context, QObject* receiver, const ChangeQuestion& question,
               std::function<void(const Result<int>& done)> ended);

} // namespace quorate::ui
