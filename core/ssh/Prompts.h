// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Prompt.h"
#include "core/ssh/Places.h"

#include <QLocalServer>
#include <QPointer>
#include <QProcessEnvironment>
#include <QTimer>

#include <deque>
#include <map>

namespace quorate::ssh {

class JumpHosts;

using SecretPtr = std::shared_ptr<const Secret>;

/// Servers lock accounts and ban addresses after repeated failed logins.
inline constexpr Millis kPauseAfterDenial = std::chrono::minutes(5);

struct Question {
    Prompt prompt{};
    QString key{}; ///< names the secret
    /// Hosts that may have one central account. A new password is tried on one of them first, so
    /// that a typing error cannot lock it. Empty for a secret that no server sees.
    QString group{};
    bool isShared = false; ///< a password that the group has accepted is used without asking
};

/// What became of the answers that a login was given.
enum class Verdict {
    Accepted,
    Rejected,
    Abandoned, ///< at a later question, so they may have been wrong
    Unknown
};

/// Puts the questions of all ssh processes to the operator, one at a time. Passwords stay in memory
/// until the program exits, so reconnecting after a reboot needs nobody. A question that was
/// declined is not asked again until `forgetRefusals`.
class Prompts final : public QObject {
public:
    /// Called with each question of one ssh process.
    using Handler = std::function<Async<SecretPtr>(Prompt)>;
    /// Shows a notice such as "touch your security key". An empty text withdraws it.
    using Notifier = std::function<void(const Text&)>;

    Prompts(Prompter prompter, QObject* parent, Notifier notifier = {},
            std::shared_ptr<const Clock> clock = std::make_shared<SystemClock>());
    ~Prompts() override;

    /// Returns the environment that makes ssh call `handler`, for as long as `owner` exists.
    [[nodiscard]] QProcessEnvironment attach(QObject* owner, Handler handler);

    /// A login that repeats a question has had the last answer rejected.
    [[nodiscard]] Async<SecretPtr> ask(const QObject* login, Question question);
    /// Must follow `ask`, because other logins wait for it. Withdraws unanswered questions.
    void conclude(const QObject* login, Verdict verdict);
    /// Until `mark` is destroyed, logins that begin later briefly leave the trial of a new password
    /// to the mark's parent. So it is the first host listed that decides, not the fastest.
    void begin(QObject* mark);

    /// Remembers for kPauseAfterDenial that a login was denied.
    void deny(const QString& key, const Error& error);
    [[nodiscard]] std::optional<Error> denial(const QString& key) const;
    void forgetRefusals();

    /// The logins that are kept open so that their questions are not asked again.
    [[nodiscard]] JumpHosts& jumpHosts() { return *m_jumpHosts; }
    /// For the logins that are under way.
    [[nodiscard]] Places& places() { return m_places; }
    [[nodiscard]] const Clock& clock() const { return *m_clock; }
    /// What `ssh -V` prints. It is asked once.
    [[nodiscard]] Async<QString> clientVersion();

private:
    struct Asked {
        const QObject* login = nullptr;
        Question question{};
        Resolver<SecretPtr> out{};
        SecretPtr answer{};
        std::shared_ptr<QTimer> deference{}; ///< see `begin`
    };
    struct Denial {
        Error error;
        QTimer pause;
    };
    struct Account {
        SecretPtr password{};
        SecretPtr untried{};
        bool hasRejected = false;
        std::optional<Error> refusal{};
    };
    struct Group {
        std::vector<SecretPtr> accepted{};
        std::map<SecretPtr, QString> failedOn{}; ///< by identity, so one can be typed again
        const QObject* onTrial = nullptr;
        std::optional<Error> refusal{};

        [[nodiscard]] bool hasAccepted(const Secret& password) const;
    };

    void serve(QLocalSocket* socket);
    void record(const Asked& asked, Verdict verdict);
    void advance();
    /// Nothing: the question has to wait.
    [[nodiscard]] std::optional<Result<SecretPtr>> answerFor(const Asked& asked);
    [[nodiscard]] bool defers(const Asked& asked);
    void askOperator(const Asked& asked);

    Prompter m_prompter;
    Notifier m_notifier;
    std::shared_ptr<const Clock> m_clock;
    Places m_places;
    QLocalServer m_server;
    std::map<QByteArray, Handler> m_handlers; ///< by token
    std::map<QString, Account> m_accounts;
    std::map<QString, Group> m_groups;
    std::deque<Asked> m_asked; ///< until their logins are concluded
    std::vector<QPointer<QObject>> m_begun;
    std::map<QString, Denial> m_denials;
    std::optional<Async<QString>> m_version;
    bool m_isAsking = false;
    std::unique_ptr<JumpHosts> m_jumpHosts; ///< last, because its logins use the other members
};

/// Whether a prompt asks for a second factor.
[[nodiscard]] bool asksForCode(const QString& text);

/// A random word that no output can contain by chance.
[[nodiscard]] QByteArray newMarker();

} // namespace quorate::ssh
