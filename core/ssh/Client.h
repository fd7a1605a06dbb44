// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Time.h"
#include "core/ssh/Prompts.h"

#include <QProcess>
#include <QTimer>

namespace quorate::ssh {

/// How to log in to one host.
struct Login {
    QString host{}; ///< as given to ssh, so it may be an alias of the user's configuration
    QString user{};
    int port = -1;
    QString config{}; ///< empty: the user's own
    bool sudo = false;
    QString cluster{}; ///< a sudo password is first tried on the other hosts of the same cluster
    /// A new connection may be impossible, so this one survives slow commands and a silent network.
    bool isHeld = false;
    int fallbackPort = -1; ///< of a second server, for when `port` cannot be reached
    Text advice{};         ///< what to do if neither can

    /// Options and destination for the ssh program.
    [[nodiscard]] QStringList arguments() const;
    [[nodiscard]] QString key() const
    {
        return (arguments() << QString::number(int(sudo)) << cluster
                            << QString::number(fallbackPort))
            .join(u'\n');
    }
};

/// One ssh process. After `ready`, what is written goes to a POSIX shell on the host, as root if
/// the login asks for sudo. Whatever a banner or the login shell printed has been discarded.
class Client final : public QObject {
    Q_OBJECT
public:
    Client(Login login, Prompts& prompts, QObject* parent);
    ~Client() override;

    /// With a command, no shell is started: there is no `ready`, and the input is closed.
    void start(const QString& bareCommand = {});
    [[nodiscard]] bool isReady() const { return m_isReady; }
    [[nodiscard]] QProcess& process() { return m_process; }
    [[nodiscard]] QString messages() const { return QString::fromUtf8(m_messages); }

    /// Ends the connection unless this is called again in time. Zero: no timeout. The time that the
    /// operator takes to answer does not count.
    void setTimeout(Millis timeout);
    /// Kills the process. No signal is emitted afterwards.
    void close();

Q_SIGNALS:
    void ready();
    void received(const QByteArray& bytes);
    /// Emitted once. `status` is the remote command's, or negative if the connection failed.
    void ended(int status, const quorate::Error& error);

private:
    void read();
    void handshake();
    void endTrials();
    [[nodiscard]] Async<SecretPtr> ask(Prompt prompt, const QStringList& keys);
    void onFinished(int status, QProcess::ExitStatus how);
    void end(int status, const Error& error);

    Login m_login;
    QPointer<Prompts> m_prompts;
    QProcess m_process;
    QTimer m_timer;
    QByteArray m_marker = newMarker();
    QByteArray m_greeting; ///< output before the shell is ready
    QByteArray m_messages; ///< the end of standard error
    std::map<QString, SecretPtr> m_tried;
    bool m_isBare = false;
    bool m_reachedSudo = false;
    bool m_isReady = false;
    bool m_hasEnded = false;
};

} // namespace quorate::ssh
