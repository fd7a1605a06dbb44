// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quorate/AlertSound.h"

#include <QApplication>
#include <QProcess>
#include <QStandardPaths>

namespace quorate::app {

/// Qt's bell is the system warning sound on Windows and macOS. Elsewhere it is the X11 bell, which
/// most desktops mute, and Wayland has none. So play the freedesktop.org theme sound with whichever
/// player is installed.
void playAlertSound()
{
    const QString sound =
        QStandardPaths::locate(QStandardPaths::GenericDataLocation,
                               QStringLiteral("sounds/freedesktop/stereo/dialog-warning.oga"));
    for (const char* name : {"pw-play", "paplay"}) {
        const QString player = QStandardPaths::findExecutable(QLatin1String(name));
        if (!sound.isEmpty() && !player.isEmpty() && QProcess::startDetached(player, {sound})) {
            return;
        }
    }
    QApplication::beep();
}

} // namespace quorate::app
