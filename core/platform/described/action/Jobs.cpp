// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/described/action/Jobs.h"

#include "core/base/HostOutput.h"
#include "core/base/ShellQuote.h"
#include "core/domain/BackupPackage.h"
#include "core/domain/ClusterSize.h"
#include "core/platform/described/action/Download.h"
#include "core/platform/described/action/HostBackups.h"
#include "core/platform/described/host/Secrets.h"
#include "core/platform/described/host/Substitution.h"
#include "core/ssh/Diagnosis.h"
#include "core/system/Library.h"

#include <QDir>
#include <QRegularExpression>

namespace quorate::platform::described {
namespace {

using State = OperationStatus::State;

QString backupName(const NodeId& node, const act::Command& command, const QString& key)
{
    return plainName(node.value + u'-' + key + u'-' + command.backup);
}

QByteArray variablesScript(const NodeId& node, const act::Command& command, const QString& key)
{
    Variables variables = command.variables;
    if (key.contains(u'/')) { // the key of a single action has no parts
        variables.try_emplace(QStringLiteral("run_id"), key.section(u'/', 0, 0));
    }
    if (!command.backup.isEmpty()) {
        variables[QStringLiteral("backup")] =
            QLatin1String("backups/") + backupName(node, command, key);
    }
    const QByteArray staged = variables.contains(QStringLiteral("package_dir")) ? "$package_dir"
                              : variables.contains(QStringLiteral("package"))   ? "${package%/*}"
                                                                                : "";
    return assignments(variables) + "q_staged=" + staged
           + "\nq_check_seconds=" + QByteArray::number(command.checkSeconds);
}

Error startError(const NodeId& node, const QString& said)
{
    if (said.startsWith(QLatin1String("busy "))) {
        return makeError(ErrorKind::Conflict, QStringLiteral("busy"),
                         Text::tr("Another job is still running on %1 (%2)")
                             .arg(node.value, ssh::lastLines(said.section(u' ', 1))),
                         Text::tr("Wait until it has finished, then try again"));
    }
    if (said.startsWith(QLatin1String("full "))) {
        return makeError(ErrorKind::Storage, QStringLiteral("job-unwritable"),
                         Text::tr("The disk containing %2 on %1 is full, so nothing was started")
                             .arg(node.value, ssh::lastLines(said.section(u' ', 1))),
                         Text::tr("Free up disk space on the node, then try again"));
    }
    if (said.startsWith(QLatin1String("unwritable "))) {
        return makeError(ErrorKind::Storage, QStringLiteral("job-unwritable"),
                         Text::tr("The job cannot be recorded on %1, so nothing was started. The "
                                  "disk may be full: %2")
                             .arg(node.value, ssh::lastLines(said.section(u' ', 1), 3)),
                         Text::tr("Free up disk space on the node, then try again"));
    }
    return makeError(ErrorKind::Server, QStringLiteral("job-not-started"),
                     Text::tr("Quorate cannot confirm that the job started on %1: %2")
                         .arg(node.value, ssh::lastLines(said)));
}

} // namespace

QString plainName(QString text)
{
    static const QRegularExpression other(QStringLiteral("[^A-Za-z0-9._-]"));
    return text.replace(other, QStringLiteral("-"));
}

OperationStatus failedAction(const char* code, const Text& message, const QString& output)
{
    const QString last = ssh::failureExcerpt(output, 2);
    const Text text =
        last.isEmpty() ? message : Text::tr("%1. Last output: %2").arg(message, hostOutput(last));
    return {.state = State::Failed,
            .message = text,
            .error = makeError(ErrorKind::Server, QLatin1String(code), text),
            .output = output};
}

OperationStatus failedCheck(const act::Command& command, const QString& output)
{
    const Text message = command.run.isEmpty()
                             ? Text::tr("The check did not pass within %1")
                             : Text::tr("The action ran, but its check did not pass within %1");
    return failedAction("check-failed", message.arg(toDurationText(Seconds(command.checkSeconds))),
                        output);
}

ProbeOutcome outcomeOf(const OperationStatus& status)
{
    return status.state == State::Running     ? ProbeOutcome::Running
           : status.state == State::Succeeded ? ProbeOutcome::Done
                                              : ProbeOutcome::Failed;
}

Result<OperationStatus> jobStatusFrom(const QByteArray& report, const act::Command& command)
{
    constexpr int kKilledBySignal = 128;
    static const QRegularExpression form(QStringLiteral(
        R"(^(same-boot|rebooted)\s(alive|gone)\s(-|check|package|\d{1,3})(\sfull)?\n)"));
    const QString text = QString::fromUtf8(report);
    const QRegularExpressionMatch head = form.match(text);
    if (!head.hasMatch()) {
        return report == "none\n" ? fail(ErrorKind::NotFound, QStringLiteral("no-job"),
                                         Text::tr("The node has no record of this job"))
                                  : fail(ErrorKind::Protocol, QStringLiteral("bad-job-status"),
                                         Text::tr("Cannot read the job status: %1")
                                             .arg(hostOutput(ssh::lastLines(text))));
    }
    const bool hasRebooted = head.captured(1) == QLatin1String("rebooted");
    const QString result = head.captured(3);
    const bool hasNoResult = result == QLatin1String("-");
    const QString output = text.mid(head.capturedEnd()).right(kOutputKeptBytes);
    // A reboot may end its own job. Only a new boot id proves it: a slow shutdown is not one.
    if (command.restarts == act::Command::Restarts::Host
        && (hasNoResult || result == QLatin1String("0") || result.toInt() > kKilledBySignal)) {
        return hasRebooted ? OperationStatus{.state = State::Succeeded,
                                             .progress = 1,
                                             .message = Text::tr("The host has rebooted"),
                                             .output = output}
                           : OperationStatus{.message = Text::tr("Waiting for the host to reboot"),
                                             .output = output};
    }
    if (result == QLatin1String("0")) {
        const bool isFull = head.hasCaptured(4);
        const Text warning = Text::tr("The host's disk is full, so this output may be incomplete");
        return OperationStatus{.state = State::Succeeded,
                               .progress = 1,
                               .message = isFull ? warning : Text(),
                               .output = output,
                               .isOutputIncomplete = isFull};
    }
    if (hasNoResult && head.captured(2) == QLatin1String("alive")) {
        return OperationStatus{.output = output};
    }
    if (hasNoResult) {
        return failedAction("job-lost",
                            hasRebooted
                                ? Text::tr("The host restarted before the job recorded a result")
                                : Text::tr("The job was terminated before it recorded a result"),
                            output);
    }
    if (result == QLatin1String("package")) {
        return failedAction("package-changed",
                            Text::tr("The package on the node is damaged or missing, so nothing "
                                     "was run. Stage it again"),
                            output);
    }
    return result == QLatin1String("check")
               ? failedCheck(command, output)
               : failedAction("command-failed",
                              Text::tr("The command exited with status %1").arg(result), output);
}

Async<QByteArray> Jobs::exportsFor(const act::Command& command)
{
    return m_hosts.secrets().exportsFor(command.run.text + u'\n' + command.check.text,
                                        command.host.isEmpty());
}

Async<OperationId> Jobs::start(const NodeId& node, const NodeId& target,
                               const act::Command& command, const QString& key,
                               std::stop_token stop)
{
    return andThen(exportsFor(command),
                   [=, this, stop = std::move(stop)](const QByteArray& exports) {
                       return launch(node, target, command, key, exports, stop);
                   });
}

Async<OperationId> Jobs::launch(const NodeId& node, const NodeId& target,
                                const act::Command& command, const QString& key,
                                const QByteArray& exports, std::stop_token stop)
{
    // The lease is kept on the nodes only. A stopped run may hold it while a backup is made or
    // tested.
    const bool isHarmless =
        !command.takesNodeAway && (!command.backup.isEmpty() || command.action == kTestRestore);
    const QByteArray guard =
        m_hosts.listed(node) != nullptr && !isHarmless ? m_leases.verifyCommand() : QByteArray(":");
    const QByteArray environment =
        shellQuote(exports)
        + (m_hosts.definition()->format > 1 ? "\"$(q_login_environment)\"" : "");
    // Nothing can be checked on a host that is shutting down.
    const bool reboots = command.restarts == act::Command::Restarts::Host;
    const QByteArray script =
        m_leases.fenceCommand(key) + " && " + guard + " && q_start " + shellQuote(plainName(key))
        + ' ' + shellQuote(nodeScript("job.sh")) + ' '
        + shellQuote(variablesScript(node, command, key)) + ' ' + shellQuote(command.run.text) + ' '
        + shellQuote(reboots ? QString() : command.check.text) + ' ' + environment + ' '
        + shellQuote(target == node ? QString() : plainName(target.value));
    const Logged logged{.as = QStringLiteral("start job %1: %2 (check: %3)")
                                  .arg(key, systems::unlinked(command.run.text).first,
                                       systems::unlinked(command.check.text).first),
                        .readsOnly = false};
    const auto send = [this, node, script, logged, stop = std::move(stop)] {
        return m_hosts.run(node, script, kRequestTimeout, stop, logged);
    };
    auto sent = andThen(send(), [this, send](const ssh::Output& first) {
        return andThen(m_leases.catchUp(first.text), [send, first](bool isRenewed) {
            return isRenewed ? send() : ready<ssh::Output>(first);
        });
    });
    return andThen(sent, [this, node, key](const ssh::Output& output) -> Result<OperationId> {
        if (output.status == 0) {
            return OperationId{key};
        }
        return fail(m_leases.refusalIn(output.text)
                        .value_or(startError(node, QString::fromUtf8(output.text))));
    });
}

Async<OperationStatus> Jobs::status(const NodeId& node, const act::Command& command,
                                    const QString& key)
{
    // One host may run the jobs of a whole batch, and their waits would add up before its polls.
    const bool isShared = !command.host.isEmpty() && isLargeCluster(m_hosts.file().nodes.size());
    const QByteArray script = "q_status " + shellQuote(plainName(key)) + ' '
                              + QByteArray::number(kOutputKeptBytes) + (isShared ? " 0" : "");
    // After a restart of Quorate, the job's secrets have to be loaded before they can be masked.
    const auto asked = andThen(exportsFor(command), [this, node, script](const QByteArray&) {
        return m_hosts.run(node, script);
    });
    return andThen(asked, [this, node, command, key](const ssh::Output& output) {
        const qsizetype printedAt = output.text.indexOf('\n') + 1;
        const QByteArray printed = output.text.mid(printedAt);
        const QByteArray report =
            output.text.left(printedAt) + m_hosts.secrets().hidden(printed).toUtf8();
        return jobStatusFrom(report, command).map([&](OperationStatus status) {
            status.unfiltered = QString::fromUtf8(printed);
            return status.state == State::Succeeded && !command.backup.isEmpty()
                       ? withDownload(status, node, command, key)
                       : status;
        });
    });
}

OperationStatus Jobs::withDownload(OperationStatus status, const NodeId& node,
                                   const act::Command& command, const QString& key)
{
    const QString name = backupName(node, command, key);
    const QString path = QDir(command.folder).filePath(name);
    if (m_downloads.try_emplace(key).second) {
        auto recorded = andThen(downloadBackup(m_hosts, node, name, path),
                                [this, node, path](const QString& sha256) {
                                    return recordBackup(m_hosts, node, path, sha256);
                                });
        deliver(std::move(recorded), &m_hosts, [this, key](const Result<QString>& sha256) {
            if (sha256 || !sha256.error().retryable) {
                m_downloads[key] = sha256;
            } else {
                m_downloads.erase(key); // the next poll starts it again
            }
        });
    }
    const std::optional<Result<QString>>& download = m_downloads.at(key);
    if (!download) {
        return {.message = Text::tr("Downloading the backup"), .output = status.output};
    }
    if (!*download) {
        return {.state = State::Failed,
                .message = download->error().message,
                .error = download->error(),
                .output = status.output};
    }
    const Text downloaded = Text::tr("Downloaded to %1 (SHA-256 %2)").arg(path, **download);
    status.message =
        status.isOutputIncomplete ? Text::sentences({downloaded, status.message}) : downloaded;
    return status;
}

} // namespace quorate::platform::described
