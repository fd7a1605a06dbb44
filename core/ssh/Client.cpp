// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ssh/Client.h"

#include "core/base/Async.h"
#include "core/base/ShellQuote.h"
#include "core/os/Os.h"
#include "core/ssh/Diagnosis.h"

namespace quorate::ssh {
namespace {

constexpr Millis kLoginTimeout = Seconds(45); ///< from starting ssh until the shell is ready
constexpr qsizetype kKeptBytes = 16LL * 1024; ///< of a banner, and of ssh's own messages
constexpr int kSshFailed = 255;

// After the marker, one letter says what has happened on the host.
constexpr char kSudoStarts = 'S';
constexpr char kPasswordWanted = 'P';
constexpr char kShellReady = 'R';

} // namespace

QStringList Login::arguments() const
{
    // The keepalives notice a power cut within 15 s. A shared connection could hang for good.
    QStringList words{QStringLiteral("-T"), QStringLiteral("-x")};
    for (const char* option :
         {"ConnectTimeout=10", "ServerAliveInterval=5",
          isHeld ? "ServerAliveCountMax=120" : "ServerAliveCountMax=2", "ControlMaster=no",
          "ControlPath=none", "RemoteCommand=none", "ClearAllForwardings=yes"}) {
        words << QStringLiteral("-o") << QLatin1String(option);
    }
    if (!config.isEmpty()) {
        words << QStringLiteral("-F") << config;
    }
    if (!user.isEmpty()) {
        words << QStringLiteral("-l") << user;
    }
    if (port > 0) {
        words << QStringLiteral("-p") << QString::number(port);
    }
    return words << QStringLiteral("--") << host;
}

Client::Client(Login login, Prompts& prompts, QObject* parent)
    : QObject(parent)
    , m_login(std::move(login))
    , m_prompts(&prompts)
{
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, [this] {
        end(-1, makeError(ErrorKind::Timeout, QStringLiteral("no-answer"),
                          Text::tr("%1 did not respond within %2")
                              .arg(m_login.host, toDurationText(m_timer.intervalAsDuration())),
                          Text::tr("Check the host and the network connection to it")));
    });
    connect(&m_process, &QProcess::readyReadStandardOutput, this, &Client::read);
    connect(&m_process, &QProcess::readyReadStandardError, this, [this] {
        m_messages = (m_messages + m_process.readAllStandardError()).right(kKeptBytes);
    });
    connect(&m_process, &QProcess::finished, this, &Client::onFinished);
    const auto onError = [this](QProcess::ProcessError error) {
        if (error == QProcess::FailedToStart) {
            end(-1, makeError(ErrorKind::Validation, QStringLiteral("no-ssh"),
                              Text::tr("Quorate cannot start the ssh program"),
                              Text::tr("Install the OpenSSH client")));
        }
    };
    connect(&m_process, &QProcess::errorOccurred, this, onError, Qt::QueuedConnection);
    m_process.setProcessEnvironment(prompts.attach(
        this, [this](const Prompt& prompt) { return ask(prompt, {prompt.text.english()}); }));
    os::giveOwnSession(m_process);
}

Client::~Client()
{
    close();
    m_process.waitForFinished();
}

void Client::start(const QString& bareCommand)
{
    m_isBare = !bareCommand.isEmpty();
    setTimeout(kLoginTimeout);
    m_process.start(QStringLiteral("ssh"), m_login.arguments()
                                               << (m_isBare ? bareCommand : QStringLiteral("sh")));
    if (m_isBare) {
        m_process.closeWriteChannel();
        return;
    }
    // A shell reads ahead, so nothing more is written until the one that is to read it has spoken.
    const QByteArray ready = "printf " + m_marker + kShellReady;
    const QByteArray sudo = "printf " + m_marker + kSudoStarts + "; exec sudo -S -p " + m_marker
                            + kPasswordWanted + " sh -c " + shellQuote(ready + "; exec sh")
                            + " 2>&1";
    m_process.write(m_login.sudo
                        ? "if [ \"$(id -u)\" = 0 ]; then " + ready + "; else " + sudo + "; fi\n"
                        : ready + '\n');
}

void Client::setTimeout(Millis timeout)
{
    if (timeout > Millis(0) && !m_hasEnded) {
        m_timer.start(timeout);
    } else {
        m_timer.stop();
    }
}

void Client::close()
{
    m_hasEnded = true;
    m_timer.stop();
    m_process.disconnect(this);
    os::killGroup(m_process);
}

void Client::read()
{
    const QByteArray bytes = m_process.readAllStandardOutput();
    if (m_isReady || m_isBare) {
        Q_EMIT received(bytes);
        return;
    }
    m_greeting += bytes;
    handshake();
    m_greeting = m_greeting.right(kKeptBytes);
}

void Client::handshake()
{
    for (qsizetype at = m_greeting.indexOf(m_marker);
         at >= 0 && at + m_marker.size() < m_greeting.size(); at = m_greeting.indexOf(m_marker)) {
        const char event = m_greeting.at(at + m_marker.size());
        m_greeting.remove(0, at + m_marker.size() + 1);
        if (event == kShellReady) {
            m_isReady = true;
            endTrials();
            m_timer.stop();
            Q_EMIT ready();
            return;
        }
        m_reachedSudo = true;
        if (event != kPasswordWanted) {
            continue;
        }
        const QString key = QLatin1String("sudo\n") + m_login.cluster;
        const Prompt prompt{.text = Text::tr("sudo password for %1:").arg(m_login.host)};
        deliver(ask(prompt, {key + m_login.host, key}), this,
                [this](const Result<SecretPtr>& password) {
                    // A second line would reach the root shell.
                    if (password && !m_hasEnded) {
                        const QByteArray& bytes = (*password)->reveal();
                        m_process.write(bytes.constData(),
                                        bytes.contains('\n') ? bytes.indexOf('\n') : bytes.size());
                        m_process.write("\n");
                    }
                });
    }
}

Async<SecretPtr> Client::ask(Prompt prompt, const QStringList& keys)
{
    if (m_hasEnded || !m_prompts) {
        return quorate::ready<SecretPtr>(fail(cancelledError()));
    }
    m_timer.stop();
    prompt.host = m_login.host;
    const Resolver<SecretPtr> out;
    const QString& key = keys.first();
    deliver(
        m_prompts->ask(std::move(prompt), keys, m_tried[key]), this,
        [this, out, key](const Result<SecretPtr>& answer) {
            if (answer) {
                m_tried[key] = *answer;
                setTimeout(m_timer.intervalAsDuration());
            } else { // otherwise ssh would try an empty password, which counts as a failed login
                end(-1, answer.error());
            }
            out.resolve(answer);
        });
    return out.future();
}

void Client::endTrials()
{
    for (const auto& [key, secret] : m_tried) {
        if (m_prompts) {
            m_prompts->endTrial(key);
        }
    }
}

void Client::onFinished(int status, QProcess::ExitStatus how)
{
    const bool hasFailed = how != QProcess::NormalExit || status == kSshFailed;
    if (m_reachedSudo && !m_isReady && !hasFailed) {
        end(-1, diagnoseSudo(m_login.host, QString::fromUtf8(m_greeting)));
    } else {
        end(hasFailed ? -1 : status,
            diagnose(m_login.host, QString::fromUtf8(m_greeting) + u'\n' + messages(), m_isReady));
    }
}

void Client::end(int status, const Error& error)
{
    if (!m_hasEnded) {
        close();
        endTrials();
        Q_EMIT ended(status, error);
    }
}

} // namespace quorate::ssh
