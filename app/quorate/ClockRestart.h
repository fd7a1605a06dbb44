// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QCoreApplication>

namespace quorate::ui {
class Dialogs;
class MainWindow;
} // namespace quorate::ui

namespace quorate::app {

/// Restarts the program after the computer's clock was set back. It asks first, because passwords
/// that are not saved are lost. The new process is started by the destructor, so this object must
/// outlive the Instance and the store.
class ClockRestart final {
    Q_DECLARE_TR_FUNCTIONS(quorate::app::ClockRestart)

public:
    explicit ClockRestart(QString home);
    ~ClockRestart();
    Q_DISABLE_COPY_MOVE(ClockRestart)

    void watch(ui::MainWindow& window, ui::Dialogs& dialogs);

private:
    QString m_home;
    bool m_isWanted = false;
};

} // namespace quorate::app
