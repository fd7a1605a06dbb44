// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>

#include <functional>

namespace quorate::app {

/// Uses the desktop's notification service, which many desktops have even without a tray. If
/// delivery fails, calls `otherwise`, immediately or later, unless `context` was destroyed.
void sendDesktopNotice(const QString& title, const QString& text, QObject* context,
                       std::function<void()> otherwise);

} // namespace quorate::app
