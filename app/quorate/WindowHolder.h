// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/quorate/Background.h"
#include "ui/shell/MainWindow.h"

#include <memory>

namespace quorate::app {

/// Owns the window and its Background, and recreates both when the language changes. The services
/// and their work are unaffected. Main thread only. The constructor arguments must outlive this
/// object.
class WindowHolder final : public QObject {
    Q_OBJECT

public:
    explicit WindowHolder(const ui::UiContext& context);
    [[nodiscard]] ui::MainWindow& window() const { return *m_window; }
    [[nodiscard]] Background& background() const { return *m_background; }

Q_SIGNALS:
    void windowMade();
    void finished(); ///< forwards Background::finished

private:
    void make();
    void changeLanguage();

    const ui::UiContext& m_context;
    std::unique_ptr<ui::MainWindow> m_window;
    std::unique_ptr<Background> m_background;
};

} // namespace quorate::app
