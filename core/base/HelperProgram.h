// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QCoreApplication>
#include <QStandardPaths>

namespace quorate {

/// The path of app/helper, which is beside the programs or in libexec. Empty if it is missing.
[[nodiscard]] inline QString helperProgram()
{
    const QString folder = QCoreApplication::applicationDirPath();
    return QStandardPaths::findExecutable(
        QStringLiteral("quorate-helper"),
        {folder, folder + QLatin1String("/../libexec/quorate"), folder + QLatin1String("/../bin")});
}

} // namespace quorate
