// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quorate/Background.h"

#include "app/quorate/AlertSound.h"
#include "app/quorate/DesktopNotice.h"
#include "core/base/VisibleText.h"
#include "ui/shell/MainWindow.h"

#include <QApplication>
#include <QEvent>
#include <QTimer>

namespace quorate::app {
namespace {

constexpr Millis kReminderShown = Seconds(20); ///< longer than desktops show a notification

} // namespace

Background::Background(ui::MainWindow& window, const ui::UiContext& context)
    : m_window(window)
    , m_context(context)
    , m_tray(context.theme.icon(ui::Glyph::Turning, ui::Tone::Accent))
{
    QApplication::setQuitOnLastWindowClosed(true);
    window.installEventFilter(this);
    connect(&m_tray, &QSystemTrayIcon::activated, this, &Background::showWindow);
    connect(&m_tray, &QSystemTrayIcon::messageClicked, this, &Background::showWindow);
    connect(&window, &ui::MainWindow::hiddenWhileRunning, this, &Background::goOn);
    connect(&context.runs, &service::RunService::runChanged, this, &Background::sayWhat);
    connect(&context.attention, &service::Attention::changed, this, &Background::sayWhat);
    connect(&window.work(), &ui::WorkWatch::quitWanted, this, &Background::finished);
    connect(&window.work(), &ui::WorkWatch::workEnded, this, [this] {
        if (m_isClosed) {
            Q_EMIT finished();
        }
    });
    connect(&context.attention, &service::Attention::arose, this, [this](const auto& need) {
        if (m_context.alerts == nullptr) {
            tell(need);
        } else if (!service::isAlert(need) && m_context.alerts->settings().notification) {
            tell(need); // alerts arrive through `wanted` instead, once each
        }
    });
    if (context.alerts != nullptr) {
        connect(context.alerts, &service::Alerts::wanted, this, &Background::alert);
    }
}

void Background::showWindow()
{
    m_isClosed = false;
    m_tray.hide();
    QApplication::setQuitOnLastWindowClosed(true);
    m_window.setWindowState(m_window.windowState() & ~Qt::WindowMinimized);
    m_window.show();
    m_window.raise();
    m_window.activateWindow();
}

void Background::goOn()
{
    m_isClosed = true;
    QApplication::setQuitOnLastWindowClosed(false);
    sayWhat();
    const QString what = m_window.work().isRunUnderWay()
                             ? tr("The run continues in the background")
                             : tr("The work continues in the background");
    if (QSystemTrayIcon::isSystemTrayAvailable()) {
        m_tray.show();
        notify(what, tr("To see it, click the tray icon or start Quorate again."));
    } else if (QGuiApplication::platformName() != QLatin1String("offscreen")) {
        m_window.showMinimized(); // there is no tray icon to restore a hidden window
        notify(what, tr("The window was minimised. To see it, restore it or start Quorate again."));
    }
}

/// Detects when the user restores the minimized window.
bool Background::eventFilter(QObject* watched, QEvent* event)
{
    if (watched == &m_window && event->type() == QEvent::WindowStateChange && m_isClosed
        && m_window.isVisible() && !m_window.isMinimized()) {
        m_isClosed = false;
        QApplication::setQuitOnLastWindowClosed(true);
    }
    return QObject::eventFilter(watched, event);
}

bool Background::isInFront() const
{
    return m_window.isVisible() && !m_window.isMinimized()
           && QGuiApplication::applicationState() == Qt::ApplicationActive;
}

void Background::alert(const service::Need& need, const service::AlertSettings& settings)
{
    if (settings.sound) {
        playAlertSound();
    }
    if (settings.notification && need.id == service::Alerts::kTrial) { // always show a test
        notify(service::headOf(need).translated(), need.text.translated());
    } else if (settings.notification) {
        tell(need);
    }
}

void Background::tell(const service::Need& need)
{
    if (!isInFront()) {
        notify(service::headOf(need).translated(), need.text.translated());
        QApplication::alert(&m_window);
    }
}

/// Desktops parse notifications as HTML, and the text contains node names.
void Background::notify(const QString& title, const QString& text)
{
    const QString head = visibleText(title);
    const QString plain = visibleText(text).replace(QLatin1Char('<'), QChar(0x2039));
    Q_EMIT notified(head, plain);
    sendDesktopNotice(head, plain, this, [this, head, text] {
        if (!QSystemTrayIcon::isSystemTrayAvailable()) {
            return;
        }
        if (!m_tray.isVisible()) {
            QTimer::singleShot(kReminderShown, &m_tray, [this] {
                if (!m_isClosed) { // a closed window needs the icon to be restored
                    m_tray.hide();
                }
            });
        }
        m_tray.show(); // only a visible icon can show a message
        m_tray.showMessage(head, visibleText(text).replace(QLatin1Char('<'), QChar(0x2039)));
    });
}

/// Updates the tooltip on every run change: a run may end while an act or another run remains.
void Background::sayWhat()
{
    const std::vector<service::Need>& needs = m_context.attention.needs(); // worst first
    const auto trouble =
        std::ranges::find(needs, service::Need::Kind::Quorum, &service::Need::kind);
    const auto show = [this](ui::Glyph glyph, ui::Tone tone, const QString& text) {
        if (text != m_tray.toolTip()) {
            m_tray.setIcon(m_context.theme.icon(glyph, tone));
            m_tray.setToolTip(text);
        }
    };
    if (trouble != needs.end()) {
        const bool isBad = trouble->severity == Severity::Error;
        const QString text = Text::join({trouble->clusterName, trouble->text}, ": ").translated();
        show(isBad ? ui::Glyph::Cross : ui::Glyph::Triangle, isBad ? ui::Tone::Bad : ui::Tone::Warn,
             visibleText(text).replace(QLatin1Char('<'), QChar(0x2039)));
        return;
    }
    show(ui::Glyph::Turning, ui::Tone::Accent,
         m_window.work().isRunUnderWay()   ? tr("Quorate: a run is in progress")
         : m_window.work().isActUnderWay() ? tr("Quorate: an action is in progress")
                                           : tr("Quorate: a run needs attention"));
}

} // namespace quorate::app
