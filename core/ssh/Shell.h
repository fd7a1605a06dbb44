// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Clock.h"
#include "core/ssh/Client.h"

#include <stop_token>

namespace quorate::ssh {

/// What a script has printed, and its exit status.
struct Output {
    int status = 0;
    QByteArray text{};
    QString errors{}; ///< of a bare command; a script's standard error is part of `text`
};

/// More than this from one request ends the connection.
inline constexpr qsizetype kOutputBytesMax = 24LL * 1024 * 1024;

/// A held connection to one host. It connects on the first request, and again after a loss.
/// Requests run one after another, each in a subshell and between random markers.
class Shell final : public QObject {
public:
    /// `prelude` runs at the start of every connection.
    Shell(Login login, QByteArray prelude, Prompts& prompts, std::shared_ptr<const Clock> clock,
          QObject* parent);

    /// `timeout` starts when the script is sent. After an error, the script may or may not have
    /// run. A stop request only keeps it from being sent.
    [[nodiscard]] Async<Output> run(QByteArray script, Millis timeout, std::stop_token stop = {});
    [[nodiscard]] bool isConnecting() const { return m_client != nullptr && !m_client->isReady(); }
    [[nodiscard]] bool isQueued() const { return m_client != nullptr && m_client->isQueued(); }
    /// Ends the pause after a denied login.
    void retryLogin() { m_denial.reset(); }

private:
    struct Request {
        QByteArray script;
        Millis timeout;
        std::stop_token stop;
        TimePoint madeAt;
        Resolver<Output> out;
    };

    void open(bool toFallback = false);
    void giveUpWaiting();
    void sendNext();
    void receive(const QByteArray& bytes);
    void lose(const Error& error);

    Login m_login;
    QByteArray m_prelude;
    Prompts& m_prompts;
    std::shared_ptr<const Clock> m_clock;
    Client* m_client = nullptr;
    std::deque<Request> m_queue;
    QByteArray m_marker; ///< of the first request, once it is sent
    QByteArray m_received;
    std::optional<Error> m_denial;
    TimePoint m_deniedAt;
    QTimer m_patience;            ///< the timeout of the first request on a held connection
    FairTimeout m_fairness;       ///< of that timeout
    std::optional<Error> m_stall; ///< while that request is overdue
    bool m_isOnFallback = false;
};

} // namespace quorate::ssh
