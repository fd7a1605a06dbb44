// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quorate/ClockRestart.h"

#include "core/base/Clock.h"
#include "ui/common/dialog/Dialogs.h"
#include "ui/shell/MainWindow.h"

#include <QApplication>
#include <QProcess>

namespace quorate::app {

ClockRestart::ClockRestart(QString home)
    : m_home(std::move(home))
{}

ClockRestart::~ClockRestart()
{
    if (m_isWanted) {
        QProcess::startDetached(QCoreApplication::applicationFilePath(),
                                {QStringLiteral("--home"), m_home});
    }
}

void ClockRestart::watch(ui::MainWindow& window, ui::Dialogs& dialogs)
{
    whenClockIsSetBack(&window, [this, &window, &dialogs] {
        if (window.work().objectsToQuitting() || QApplication::activeModalWidget() != nullptr) {
            return false;
        }
        dialogs.confirm({.title = tr("This computer's clock was set back"),
                         .action = tr("Restart Quorate"),
                         .decline = tr("Not now"),
                         .consequence = tr("Until it restarts, Quorate shows and records times by "
                                           "the former clock.")},
                        [this](bool yes) {
                            m_isWanted = yes;
                            if (yes) {
                                QApplication::quit();
                            }
                        });
        return true;
    });
}

} // namespace quorate::app
