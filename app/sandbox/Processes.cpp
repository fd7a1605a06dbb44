// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sandbox/Processes.h"

#include "app/sandbox/Files.h"
#include "core/os/Os.h"

#include <QCoreApplication>
#include <QNetworkProxy>
#include <QProcess>
#include <QTcpServer>

#include <thread>

namespace quorate::sandbox {

namespace {

constexpr int kGentleMs = 2000;
constexpr int kPollMs = 20;

void prepare(QProcess& process, const QStringList& arguments)
{
    process.setProgram(QCoreApplication::applicationFilePath());
    process.setArguments(arguments);
    process.setStandardInputFile(QProcess::nullDevice());
}

tl::unexpected<Error> notStarted(const QProcess& process)
{
    return fail(ErrorKind::Internal, QStringLiteral("fork"), process.errorString());
}

} // namespace

Result<void> startDetached(const QStringList& arguments, const QString& logPath)
{
    QProcess process;
    prepare(process, arguments);
    process.setStandardOutputFile(logPath, QIODevice::Append);
    process.setStandardErrorFile(logPath, QIODevice::Append);
    os::giveOwnSession(process);
    return process.startDetached() ? Result<void>() : notStarted(process);
}

Result<int> runChild(const QStringList& arguments)
{
    QProcess process;
    prepare(process, arguments);
    process.setProcessChannelMode(QProcess::ForwardedChannels);
    os::endWithThisProcess(process);
    process.start();
    if (!process.waitForStarted(-1)) {
        return notStarted(process);
    }
    process.waitForFinished(-1);
    return process.exitStatus() == QProcess::NormalExit ? process.exitCode() : -1;
}

std::optional<qint64> processOf(const Settings& settings, const QString& node, const char* pidFile)
{
    const qint64 pid =
        readFile(settings.nodeFolder(node) + QLatin1Char('/') + QLatin1String(pidFile))
            .value_or(QByteArray())
            .trimmed()
            .toLongLong();
    const QStringList words = os::commandLineOf(pid);
    const bool ours = words.value(0).contains(QLatin1String("quorate-sandbox"))
                      && words.contains(settings.folder) && words.contains(node);
    return ours ? std::optional(pid) : std::nullopt;
}

namespace {
/// A zombie process has no command line, so it counts as gone.
void waitForEnd(const Settings& settings, const QString& node, const char* file)
{
    for (int waited = 0; processOf(settings, node, file) && waited < kGentleMs; waited += kPollMs) {
        std::this_thread::sleep_for(Millis(kPollMs));
    }
}
} // namespace

void endNode(const Settings& settings, const QString& node, bool hard)
{
    // Stop the supervisor first, so that it cannot restart the node.
    for (const char* file : {kSupervisorPid, kNodePid}) {
        const std::optional<qint64> pid = processOf(settings, node, file);
        if (!pid) {
            continue;
        }
        if (!hard) {
            os::endProcess(*pid, os::Ending::Ask);
            waitForEnd(settings, node, file);
        }
        if (processOf(settings, node, file)) {
            os::endProcess(*pid, os::Ending::Kill);
            waitForEnd(settings, node, file);
        }
    }
}

bool portIsFree(int port)
{
    QTcpServer server;
    server.setProxy(QNetworkProxy::NoProxy);
    return server.listen(QHostAddress::LocalHost, static_cast<quint16>(port));
}

} // namespace quorate::sandbox
