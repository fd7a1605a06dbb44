// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/kubernetes/config/ExecPlugin.h"

#include "core/os/Os.h"

#include <QProcess>
#include <QThread>
#include <QTimer>

namespace quorate::platform::kubernetes {
namespace {

/// One run of a plug-in. Owns itself until the process exits, so that nothing is left behind.
/// Resolves as soon as the result is known.
class ExecRun final : public QObject {
public:
    ExecRun(const ExecSpec& spec, const ExecCommand& command, ExecLimits limits,
            std::function<void(const QString&)> onSaid)
        : m_spec(spec)
        , m_command(command)
        , m_limits(limits)
        , m_onSaid(std::move(onSaid))
    {
        connect(&m_process, &QProcess::readyReadStandardOutput, this, &ExecRun::onOutput);
        connect(&m_process, &QProcess::readyReadStandardError, this, &ExecRun::onErrors);
        connect(&m_process, &QProcess::errorOccurred, this, &ExecRun::onError);
        connect(&m_process, &QProcess::finished, this, &ExecRun::onFinished);
    }
    ~ExecRun() override
    {
        m_process.disconnect(this);
        wipeBytes(m_output);
        m_out.resolve(fail(cancelledError()));
    }

    [[nodiscard]] Async<ExecResult> start(QProcessEnvironment environment, const QByteArray& info,
                                          std::stop_token stop)
    {
        for (const auto& [name, value] : m_spec.environment) {
            environment.insert(name, QString::fromUtf8(value->reveal()));
        }
        environment.insert(QStringLiteral("KUBERNETES_EXEC_INFO"), QString::fromUtf8(info));
        m_process.setProcessEnvironment(environment);
        m_process.setStandardInputFile(QProcess::nullDevice());
        os::giveOwnGroup(m_process);
        auto future = m_out.future();
        m_onStop.emplace(std::move(stop), [this] {
            if (QThread::currentThread() == thread()) {
                os::killGroup(m_process); // works even if the event loop has stopped
            }
            QMetaObject::invokeMethod(
                this, [this] { end(cancelledError()); }, Qt::QueuedConnection);
        });
        QTimer::singleShot(m_limits.total, this, [this] {
            end(makeError(
                ErrorKind::Timeout, QStringLiteral("exec-plugin-timeout"),
                withOutput(Text::tr("The credential plug-in %1 did not respond within %2 s")
                               .arg(m_spec.command,
                                    QString::number(
                                        std::chrono::duration<double>(m_limits.total).count()))),
                Text::tr("Run the plug-in in a terminal. It may be waiting for you to sign in")));
        });
        m_process.start(m_command.program, m_command.arguments);
        return future;
    }

private:
    void onOutput()
    {
        m_output += m_process.readAllStandardOutput();
        if (m_output.size() > m_limits.outputBytesMax) {
            end(makeError(ErrorKind::Protocol, QStringLiteral("exec-plugin-answer"),
                          Text::tr("The output of the credential plug-in exceeds %1 bytes")
                              .arg(m_limits.outputBytesMax),
                          Text::tr("Run the plug-in in a terminal to check its output")));
        }
    }

    void onErrors()
    {
        m_errors += m_process.readAllStandardError();
        m_errors = m_errors.right(m_limits.errorBytesMax);
        if (m_onSaid && !m_out.isResolved()) {
            m_onSaid(said());
        }
    }

    void onError(QProcess::ProcessError error)
    {
        if (error == QProcess::FailedToStart) { // no `finished` signal will follow
            resolve(fail(ErrorKind::Unauthorized, QStringLiteral("exec-plugin-failed"),
                         Text::tr("The credential plug-in %1 cannot be started: %2")
                             .arg(m_command.program, m_process.errorString().left(200)),
                         Text::tr("Check that the program can run on this computer")));
            deleteLater();
        }
    }

    void onFinished(int code, QProcess::ExitStatus status)
    {
        onOutput();
        onErrors();
        if (status != QProcess::NormalExit || code != 0) {
            const Text how =
                status == QProcess::NormalExit
                    ? Text::tr("The credential plug-in %1 exited with code %2")
                          .arg(m_spec.command, code)
                    : Text::tr("The credential plug-in %1 crashed").arg(m_spec.command);
            resolve(fail(ErrorKind::Unauthorized, QStringLiteral("exec-plugin-failed"),
                         withOutput(how),
                         Text::tr("Run the plug-in in a terminal and sign in if prompted")));
        } else {
            resolve(readExecCredential(m_output, m_spec.apiVersion));
        }
        deleteLater();
    }

    [[nodiscard]] QString said() const
    {
        std::vector<SecretPtr> secrets;
        for (const auto& variable : m_spec.environment) {
            secrets.push_back(variable.second);
        }
        return maskedText(m_errors, secrets);
    }

    [[nodiscard]] Text withOutput(const Text& message) const
    {
        return Text::join({message, said()}, ": ");
    }

    /// Kills the process and resolves with the error; `finished` follows.
    void end(Error error)
    {
        if (m_out.isResolved()) {
            return;
        }
        os::killGroup(m_process);
        resolve(fail(std::move(error)));
    }

    void resolve(Result<ExecResult> result)
    {
        m_onStop.reset();
        const Resolver<ExecResult> out = m_out; // a continuation may end the program
        out.resolve(std::move(result));
    }

    ExecSpec m_spec;
    ExecCommand m_command;
    ExecLimits m_limits;
    std::function<void(const QString&)> m_onSaid;
    QProcess m_process;
    QByteArray m_output;
    QByteArray m_errors;
    Resolver<ExecResult> m_out;
    std::optional<std::stop_callback<std::function<void()>>> m_onStop;
};

} // namespace

Async<ExecResult> runExec(const ExecSpec& spec, const ExecCommand& command,
                          const ExecCluster& cluster, const QProcessEnvironment& environment,
                          ExecLimits limits, std::stop_token stop,
                          std::function<void(const QString&)> onSaid)
{
    if (stop.stop_requested()) {
        return ready<ExecResult>(fail(cancelledError()));
    }
    return (new ExecRun(spec, command, limits, std::move(onSaid)))
        ->start(environment, execInfo(spec, cluster), std::move(stop));
}

} // namespace quorate::platform::kubernetes
