// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/PracticeStart.h"

#include "core/os/Os.h"

#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>

namespace quorate::ui {
namespace {

constexpr qsizetype kSaidMax = 400; ///< limit on the sandbox program's error output

QString sandboxProgram()
{
    const auto name = os::family() == os::Family::Windows ? QStringLiteral("quorate-sandbox.exe")
                                                          : QStringLiteral("quorate-sandbox");
    return QCoreApplication::applicationDirPath() + QLatin1Char('/') + name;
}

} // namespace

PracticeStart::PracticeStart(QObject* parent)
    : QObject(parent)
{
    connect(&m_process, &QProcess::finished, this, &PracticeStart::onFinished);
    connect(&m_process, &QProcess::errorOccurred, this, [this](QProcess::ProcessError error) {
        if (error == QProcess::FailedToStart) {
            Q_EMIT ended(
                fail(ErrorKind::Storage, QStringLiteral("practice-not-started"),
                     tr("The practice cluster can't be started: %1").arg(m_process.errorString()),
                     tr("Install Quorate again")));
        }
    });
}

bool PracticeStart::isThere(const QString& home)
{
    return !home.isEmpty() && QFileInfo(sandboxProgram()).isExecutable();
}

void PracticeStart::start(const QString& folder)
{
    // Sixty times as fast: an upgrade takes minutes, not an evening.
    run(folder, {QStringLiteral("up"), QStringLiteral("--system"), QStringLiteral("mss"),
                 QStringLiteral("--nodes"), QStringLiteral("3"), QStringLiteral("--speed"),
                 QStringLiteral("60")});
}

void PracticeStart::stop(const QString& folder) { run(folder, {QStringLiteral("down")}); }

void PracticeStart::run(const QString& folder, const QStringList& order)
{
    m_folder = folder;
    m_stops = order.front() == QLatin1String("down");
    m_process.setProcessChannelMode(QProcess::MergedChannels);
    m_process.start(sandboxProgram(), order + QStringList{QStringLiteral("--dir"), folder});
}

void PracticeStart::onFinished(int code, QProcess::ExitStatus how)
{
    const QString file = m_folder + QStringLiteral("/cluster.json");
    if (how == QProcess::NormalExit && code == 0 && QFileInfo::exists(file)) {
        Q_EMIT ended(file);
        return;
    }
    const QString said = QString::fromUtf8(m_process.readAll()).trimmed().left(kSaidMax);
    Q_EMIT ended(fail(ErrorKind::Server, QStringLiteral("practice-not-started"),
                      (m_stops ? tr("The practice cluster did not stop: %1")
                               : tr("The practice cluster did not start: %1"))
                          .arg(said),
                      tr("Look at the logs in %1").arg(QDir::toNativeSeparators(m_folder))));
}

} // namespace quorate::ui
