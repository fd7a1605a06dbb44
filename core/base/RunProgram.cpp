// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/RunProgram.h"

#include "core/os/Os.h"

#include <QThread>
#include <QTimer>

namespace quorate {
namespace {

/// Resolves as soon as the result is known, and deletes itself when the process has gone.
class ProgramRun final : public QObject {
public:
    using How = ProgramEnd::How;

    ProgramRun(ProgramCall call, QObject* owner)
        : QObject(owner)
        , m_call(std::move(call))
    {
        connect(&m_process, &QProcess::started, this, [this] {
            m_process.write(m_call.input);
            m_process.closeWriteChannel();
        });
        connect(&m_process, &QProcess::readyReadStandardOutput, this, &ProgramRun::readOutput);
        connect(&m_process, &QProcess::readyReadStandardError, this,
                [this] { keepErrors(m_process.readAllStandardError()); });
        connect(&m_process, &QProcess::errorOccurred, this, [this](QProcess::ProcessError error) {
            if (error == QProcess::FailedToStart) { // no `finished` will follow
                m_errors = m_process.errorString().toUtf8();
                deleteLater();
                end(How::NotStarted);
            }
        });
        connect(&m_process, &QProcess::finished, this, [this](int code, QProcess::ExitStatus how) {
            deleteLater();
            end(how == QProcess::NormalExit ? How::Exited : How::Crashed, code);
        });
    }
    ~ProgramRun() override
    {
        m_process.disconnect(this);
        os::killGroup(m_process);
        m_process.waitForFinished();
        wipeBytes(m_output);
        resolve(fail(cancelledError()));
    }

    [[nodiscard]] Async<ProgramEnd> start(std::stop_token stop)
    {
        auto future = m_out.future();
        m_process.setProcessEnvironment(m_call.environment);
        if (m_call.outputToErrors) {
            m_process.setProcessChannelMode(QProcess::MergedChannels);
        }
        os::giveOwnGroup(m_process);
        m_onStop.emplace(std::move(stop), [this] {
            // Queued before the kill, so that the kill is not reported as a crash.
            QMetaObject::invokeMethod(
                this, [this] { resolve(fail(cancelledError())); }, Qt::QueuedConnection);
            if (QThread::currentThread() == thread()) {
                os::killGroup(m_process); // works even if the event loop has stopped
            }
        });
        QTimer::singleShot(m_call.timeout, this, [this] { end(How::TimedOut); });
        m_process.start(m_call.program, m_call.arguments);
        return future;
    }

private:
    void readOutput()
    {
        if (m_call.outputToErrors) {
            keepErrors(m_process.readAll());
            return;
        }
        m_output += m_process.readAll();
        if (m_output.size() > m_call.outputBytesMax) {
            end(How::TooMuchOutput);
        }
    }

    void keepErrors(const QByteArray& more)
    {
        m_errors = (m_errors + more).right(m_call.errorBytesMax);
        if (m_call.onErrors && !m_out.isResolved()) {
            m_call.onErrors(m_errors);
        }
    }

    void end(How how, int exitCode = 0)
    {
        resolve(ProgramEnd{how, exitCode, std::make_shared<const Secret>(std::move(m_output)),
                           m_errors});
    }

    void resolve(Result<ProgramEnd> result)
    {
        m_onStop.reset();
        os::killGroup(m_process);
        const Resolver<ProgramEnd> out = m_out; // a continuation may delete our owner
        out.resolve(std::move(result));
    }

    ProgramCall m_call;
    QProcess m_process;
    QByteArray m_output;
    QByteArray m_errors;
    Resolver<ProgramEnd> m_out;
    std::optional<std::stop_callback<std::function<void()>>> m_onStop;
};

} // namespace

Async<ProgramEnd> runProgram(ProgramCall call, QObject* owner, std::stop_token stop)
{
    if (stop.stop_requested()) {
        return ready<ProgramEnd>(fail(cancelledError()));
    }
    return (new ProgramRun(std::move(call), owner))->start(std::move(stop));
}

} // namespace quorate
