// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/os/Os.h"
#include "core/os/Workstation.h"

#include <QProcess>
#include <QUuid>

namespace quorate::os {

bool adoptLoginEnvironment(const QString& shell, std::chrono::milliseconds timeout)
{
    // The shell's start-up and logout files may print anything.
    const QByteArray marker = QUuid::createUuid().toByteArray(QUuid::Id128);
    QStringList arguments{
        QStringLiteral("-i"), QStringLiteral("-c"),
        QStringLiteral("printf %1; /usr/bin/env -0 && printf %1").arg(QLatin1String(marker))};
    if (!shell.endsWith(QLatin1String("csh"))) { // which takes -l only as its sole argument
        arguments.prepend(QStringLiteral("-l"));
    }
    QProcess process;
    process.setStandardInputFile(QProcess::nullDevice());
    process.setStandardErrorFile(QProcess::nullDevice());
    giveOwnSession(process);
    process.start(shell, arguments);
    if (!process.waitForFinished(int(timeout.count()))) {
        killGroup(process);
        process.waitForFinished();
    }
    const QByteArray output = process.readAllStandardOutput();
    const qsizetype begin = output.indexOf(marker) + marker.size();
    const qsizetype end = output.lastIndexOf(marker);
    if (end < begin) {
        return false;
    }
    const QByteArrayList ofThatProcess{"", "_", "OLDPWD", "PWD", "SHLVL"};
    for (const QByteArray& entry : output.mid(begin, end - begin).split('\0')) {
        const QByteArray name = entry.left(entry.indexOf('='));
        QByteArray value = entry.mid(name.size() + 1);
        if (name == "PATH") {
            value += ':' + qgetenv("PATH");
        }
        // Those of Qt would make the bundle load the plugins of another installation.
        if (!ofThatProcess.contains(name) && !name.startsWith("QT_")) {
            qputenv(name.constData(), value);
        }
    }
    return true;
}

} // namespace quorate::os
