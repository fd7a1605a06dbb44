// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/alert/Alerts.h"
#include "core/service/alert/Attention.h"
#include "ui/context/UiContext.h"

#include <QObject>
#include <QSystemTrayIcon>

namespace quorate::ui {
class MainWindow;
} // namespace quorate::ui

namespace quorate::app {

/// Keeps the program running after its last window closes, until the work in progress ends. The
/// tray icon or a second launch restores the window; without a tray it is only minimized. While the
/// window is not in front, needs are shown as notifications. A logoff or the Dock's Quit gets the
/// same question as the menu. Main thread only. The constructor arguments must outlive this object.
class Background final : public QObject {
    Q_OBJECT

public:
    Background(ui::MainWindow& window, const ui::UiContext& context);
    void showWindow();
    [[nodiscard]] QString toolTip() const { return m_tray.toolTip(); }

Q_SIGNALS:
    /// The user wants to quit, or all background work has ended. The outcome is in the store and is
    /// shown at the next launch.
    void finished();
    void notified(const QString& title, const QString& text);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    [[nodiscard]] bool takesOverClosing();
    [[nodiscard]] QString whatContinues() const;
    void askBeforeQuitting();
    void finishIfClosed();
    void goOn();
    void sayWhat();
    void alert(const service::Need& need, const service::AlertSettings& settings);
    void tell(const service::Need& need);
    void notify(const QString& title, const QString& text);
    [[nodiscard]] bool isInFront() const;

    ui::MainWindow& m_window;
    const ui::UiContext& m_context;
    QSystemTrayIcon m_tray;
    bool m_isClosed = false; ///< closed by the user, but not necessarily hidden
};

} // namespace quorate::app
