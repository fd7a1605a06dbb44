// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ssh/Program.h"

#include "core/os/OpenFiles.h"
#include "core/ssh/Diagnosis.h"

#include <QDir>
#include <QProcess>
#include <QRegularExpression>
#include <QVersionNumber>

namespace quorate::ssh {

QString program()
{
    const QString chosen = qEnvironmentVariable("QUORATE_SSH");
    if (chosen.isEmpty()) {
        return QStringLiteral("ssh");
    }
    const QFileInfo file(chosen);
    return file.fileName() == chosen ? chosen : QDir::toNativeSeparators(file.absoluteFilePath());
}

Error programNotStarted()
{
    return makeError(ErrorKind::Validation, QStringLiteral("no-ssh"),
                     Text::tr("Quorate cannot start the SSH client \"%1\"").arg(program()),
                     Text::tr("Install the OpenSSH client, or set QUORATE_SSH to its path"));
}

Result<void> checkOpenFiles(bool isUrgent)
{
    constexpr int kForStoreAndLog = 32;
    constexpr int kForRuns = 64;
    if (os::canOpenFiles(kForStoreAndLog + (isUrgent ? 0 : kForRuns))) {
        return {};
    }
    return fail(ErrorKind::Transport, kOverloaded,
                Text::tr("This computer allows too few open files to connect to all hosts"),
                Text::tr("Raise the hard limit on open files (ulimit -Hn), and restart Quorate"));
}

bool waitsOutConnectTimeout(const QString& version)
{
    const auto number =
        QVersionNumber::fromString(version.section(QLatin1String("OpenSSH_for_Windows_"), 1));
    return !number.isNull() && number < QVersionNumber(8, 6);
}

Error promptWithoutText(const QString& host, const QString& version)
{
    return makeError(
        ErrorKind::Unauthorized, QStringLiteral("ssh-outdated"),
        Text::tr("Signing in to %1 requires an answer, but the SSH client (%2) does not pass on "
                 "the question")
            .arg(host, version.isEmpty() ? program() : lastLines(version).section(u',', 0, 0)),
        Text::tr("Install OpenSSH 8.1 or later, or set QUORATE_SSH to the path of such a client"));
}

void avoidQuotingOfConfig(QProcess& process)
{
    static const QRegularExpression special(QStringLiteral(R"([\s"'`$%&()*;<>?[\]{}|])"));
    QStringList arguments = process.arguments();
    const qsizetype at = arguments.indexOf(QLatin1String("-F")) + 1;
    if (at > 0 && arguments.value(at).contains(special)) {
        const QFileInfo config(arguments[at]);
        arguments[at] = QLatin1String("./") + config.fileName();
        process.setArguments(arguments);
        process.setWorkingDirectory(config.absolutePath());
    }
}

} // namespace quorate::ssh
