// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/dialog/Dialogs.h"
#include "ui/context/UiContext.h"

namespace quorate::ui {

/// Asks for a file name, writes the support bundle of `home` in the background, and reports the
/// result. `done` is called after the last dialog has closed, unless `owner` was destroyed.
void saveSupportBundle(Dialogs& dialogs, const QString& home, QObject* owner,
                       const std::function<void()>& done);

/// Shows why Quorate cannot start, then offers the support bundle, since there is no Help menu.
void showStartFailure(Dialogs& dialogs, const Error& error, const QString& home, QObject* owner,
                      const std::function<void()>& done);

/// Shows the log folder in the file manager, or its path if there is no file manager.
void openLogFolder(Dialogs& dialogs, const QString& home);

void showAbout(const UiContext& context, QWidget* window);
} // namespace quorate::ui
