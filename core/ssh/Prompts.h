// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Prompt.h"

#include <QLocalServer>
#include <QPointer>
#include <QProcessEnvironment>
#include <QTimer>

#include <deque>
#include <map>

namespace quorate::ssh {

using SecretPtr = std::shared_ptr<const Secret>;

/// Puts the questions of all ssh processes to the operator, one at a time. Passwords stay in memory
/// until the program exits, so reconnecting after a reboot needs nobody. A question that was
/// declined is not asked again until `forgetRefusals`.
class Prompts final : public QObject {
public:
    /// Called with each question of one ssh process.
    using Handler = std::function<Async<SecretPtr>(Prompt)>;

    Prompts(Prompter prompter, QObject* parent);

    /// Returns the environment that makes ssh call `handler`, for as long as `owner` exists.
    [[nodiscard]] QProcessEnvironment attach(QObject* owner, Handler handler);

    /// `keys` name the secret, most specific first. `rejected` is what this login tried last.
    [[nodiscard]] Async<SecretPtr> ask(Prompt prompt, QStringList keys, SecretPtr rejected);
    /// Reports that a login has ended or succeeded. A new password for several hosts is tried on
    /// one first, so that a typing error cannot lock a central account; the others wait for this
    /// call.
    void endTrial(const QString& key);
    void forgetRefusals() { m_refusals.clear(); }

private:
    struct Question {
        Prompt prompt;
        QStringList keys;
        SecretPtr rejected;
        Resolver<SecretPtr> out;
    };

    void serve(QLocalSocket* socket);
    void askNext();
    [[nodiscard]] std::optional<Result<SecretPtr>> known(const Question& question);

    Prompter m_prompter;
    QLocalServer m_server;
    std::map<QByteArray, Handler> m_handlers; ///< by token
    std::map<QString, SecretPtr> m_secrets;
    std::map<QString, Error> m_refusals;
    std::deque<Question> m_queue;
    bool m_isAsking = false;
    QString m_keyOnTrial;
    QTimer m_trialTimeout;
};

/// A random word that no output can contain by chance.
[[nodiscard]] QByteArray newMarker();

} // namespace quorate::ssh
