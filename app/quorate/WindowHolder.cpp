// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quorate/WindowHolder.h"

#include "core/translation/Languages.h"

#include <QSettings>

namespace quorate::app {

WindowHolder::WindowHolder(const ui::UiContext& context)
    : m_context(context)
{
    make();
}

void WindowHolder::make()
{
    m_window = std::make_unique<ui::MainWindow>(m_context);
    m_background = std::make_unique<Background>(*m_window, m_context);
    connect(m_background.get(), &Background::finished, this, &WindowHolder::finished);
    // Queued, because the slot destroys the window that emits the signal.
    connect(m_window.get(), &ui::MainWindow::languageChanged, this, &WindowHolder::changeLanguage,
            Qt::QueuedConnection);
    Q_EMIT windowMade();
}

void WindowHolder::changeLanguage()
{
    language::speak(m_context.settings->value(QStringLiteral("language")).toString());
    m_background.reset();
    // Keep the old window for now: closing the last one would quit the program.
    const std::unique_ptr<ui::MainWindow> old = std::move(m_window);
    make();
    m_window->takePlaceOf(*old);
    m_window->show();
}

} // namespace quorate::app
