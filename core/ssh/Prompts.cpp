// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ssh/Prompts.h"

#include "core/base/Async.h"
#include "core/base/HelperProgram.h"
#include "core/ssh/Config.h"
#include "core/ssh/Diagnosis.h"
#include "core/ssh/JumpHosts.h"

#include <QLocalSocket>
#include <QRegularExpression>
#include <QUuid>

namespace quorate::ssh {
namespace {

constexpr qint64 kQuestionBytesMax = 16LL * 1024;
constexpr Millis kDeferenceMax = Seconds(3); ///< for a host that is listed earlier
constexpr std::size_t kLoginsAtOnceMax = 32; ///< each key exchange takes much processor time

Prompt::Kind kindOf(const QByteArray& hint, const QString& text)
{
    static const QRegularExpression lasting(
        QStringLiteral(R"(^Enter\spassphrase|password|first\sfactor)"),
        QRegularExpression::CaseInsensitiveOption);
    if (hint == "confirm" || text.contains(QLatin1String("(yes/no"))) {
        return Prompt::Kind::Confirmation;
    }
    return text.contains(lasting) && !asksForCode(text) ? Prompt::Kind::Password
                                                        : Prompt::Kind::OneTimeCode;
}

Error notTried(const QString& host, const QString& failedOn)
{
    return makeError(
        ErrorKind::Unauthorized, QStringLiteral("prompt-declined"),
        Text::tr("The password was not sent to %1 because signing in to %2 with it failed")
            .arg(host, failedOn),
        Text::tr("Check the password, then try again"));
}

} // namespace

bool asksForCode(const QString& text)
{
    // The name of a user, host or key may contain any word.
    static const QRegularExpression names(
        QStringLiteral(R"(^(Enter\spassphrase|\[sudo\]\spassword\sfor).*|\S+@\S+)"));
    static const QRegularExpression once(
        QStringLiteral(
            R"(one.?time|\b([ht]?otp|code|token|2fa|mfa)\b|passcode|second\sfactor|yubikey)"),
        QRegularExpression::CaseInsensitiveOption);
    return QString(text).remove(names).contains(once);
}

QByteArray newMarker() { return QUuid::createUuid().toByteArray(QUuid::Id128); }

Prompts::Prompts(Prompter prompter, QObject* parent, Notifier notifier,
                 std::shared_ptr<const Clock> clock)
    : QObject(parent)
    , m_prompter(std::move(prompter))
    , m_notifier(std::move(notifier))
    , m_clock(std::move(clock))
    , m_places(kLoginsAtOnceMax, m_clock)
    , m_jumpHosts(std::make_unique<JumpHosts>(*this))
{
    m_server.setSocketOptions(QLocalServer::UserAccessOption);
    connect(&m_server, &QLocalServer::newConnection, this, [this] {
        while (QLocalSocket* socket = m_server.nextPendingConnection()) {
            socket->setReadBufferSize(kQuestionBytesMax);
            connect(socket, &QLocalSocket::disconnected, socket, &QObject::deleteLater);
            connect(socket, &QLocalSocket::readyRead, this, [this, socket] { serve(socket); });
        }
    });
}

Prompts::~Prompts() = default;

Async<QString> Prompts::clientVersion()
{
    if (!m_version || (m_version->isResultReadyAt(0) && !m_version->result())) {
        m_version = querySsh({}, {QStringLiteral("-V")}, this);
    }
    return *m_version;
}

QProcessEnvironment Prompts::attach(QObject* owner, Handler handler)
{
    if (!m_server.isListening()) { // if this fails, logins that need no answer still work
        m_server.listen(QLatin1String("quorate-") + QString::fromLatin1(newMarker().left(12)));
    }
    const QByteArray token = newMarker();
    m_handlers[token] = std::move(handler);
    connect(owner, &QObject::destroyed, this, [this, token] { m_handlers.erase(token); });
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(QStringLiteral("SSH_ASKPASS"), helperProgram());
    environment.insert(QStringLiteral("SSH_ASKPASS_REQUIRE"), QStringLiteral("force"));
    // Clients before 8.4 ignore that. They use askpass if they have a display and no terminal.
    environment.insert(QStringLiteral("DISPLAY"),
                       qEnvironmentVariable("DISPLAY", QStringLiteral("none")));
    environment.insert(QStringLiteral("QUORATE_ASKPASS_SERVER"), m_server.fullServerName());
    environment.insert(QStringLiteral("QUORATE_ASKPASS_TOKEN"), QString::fromLatin1(token));
    return environment;
}

/// The helper sends "TOKEN HINT BASE64", and reads one line. Closing without a line declines.
void Prompts::serve(QLocalSocket* socket)
{
    if (!socket->canReadLine() && socket->bytesAvailable() < kQuestionBytesMax) {
        return;
    }
    const QList<QByteArray> words = socket->readLine().trimmed().split(' ');
    const auto handler = m_handlers.find(words.first());
    if (handler == m_handlers.end()) {
        socket->close();
        return;
    }
    const QString text = QString::fromUtf8(QByteArray::fromBase64(words.value(2))).trimmed();
    if (words.value(1) == "none") { // ssh ends the helper when the notice no longer applies
        if (m_notifier) {
            m_notifier(Text::tr("SSH is waiting for you: %1").arg(lastLines(text)));
            connect(
                socket, &QLocalSocket::disconnected, this, [this] { m_notifier({}); },
                Qt::QueuedConnection);
        }
        return;
    }
    const Prompt::Kind kind = kindOf(words.value(1), text);
    deliver(handler->second({.kind = kind, .text = text}), socket,
            [socket, kind](const Result<SecretPtr>& answer) {
                if (answer) {
                    socket->write(kind == Prompt::Kind::Confirmation ? QByteArray("yes")
                                                                     : (*answer)->reveal());
                    socket->write("\n");
                }
                socket->disconnectFromServer();
            });
}

bool Prompts::Group::hasAccepted(const Secret& password) const
{
    return std::ranges::any_of(accepted, [&password](const SecretPtr& each) {
        return each->reveal() == password.reveal();
    });
}

Async<SecretPtr> Prompts::ask(const QObject* login, Question question)
{
    const auto before = std::ranges::find_if(m_asked, [&](const Asked& each) {
        return each.login == login && each.question.key == question.key;
    });
    if (before != m_asked.end()) {
        question.prompt.isRetry = true;
        record(*before, Verdict::Rejected);
        m_asked.erase(before);
    }
    const auto deference = std::make_shared<QTimer>();
    deference->setSingleShot(true);
    connect(deference.get(), &QTimer::timeout, this, &Prompts::advance);
    deference->start(kDeferenceMax);
    m_asked.push_back({.login = login, .question = std::move(question), .deference = deference});
    QTimer::singleShot(0, this, &Prompts::advance);
    return m_asked.back().out.future();
}

void Prompts::conclude(const QObject* login, Verdict verdict)
{
    for (const Asked& asked : m_asked) {
        if (asked.login == login && !asked.question.group.isEmpty()) {
            record(asked, verdict);
            Group& group = m_groups[asked.question.group];
            group.onTrial = group.onTrial == login ? nullptr : group.onTrial;
        }
    }
    if (std::erase_if(m_asked, [login](const Asked& each) { return each.login == login; }) > 0) {
        QTimer::singleShot(0, this, &Prompts::advance);
    }
}

void Prompts::record(const Asked& asked, Verdict verdict)
{
    if (!asked.answer || verdict == Verdict::Unknown) {
        return;
    }
    Account& account = m_accounts[asked.question.key];
    Group& group = m_groups[asked.question.group];
    if (verdict == Verdict::Accepted) {
        account = {.password = asked.answer};
        if (!group.hasAccepted(*asked.answer)) {
            group.accepted.push_back(asked.answer);
        }
        return;
    }
    group.failedOn.emplace(asked.answer, asked.question.prompt.host);
    if (verdict == Verdict::Rejected && (!account.password || account.password == asked.answer)) {
        account.password.reset();
        account.hasRejected = true;
    }
}

void Prompts::begin(QObject* mark)
{
    std::erase(m_begun, nullptr);
    m_begun.emplace_back(mark);
    connect(mark, &QObject::destroyed, this, &Prompts::advance, Qt::QueuedConnection);
}

bool Prompts::defers(const Asked& asked)
{
    std::erase(m_begun, nullptr);
    const auto own = std::ranges::find_if(
        m_begun, [&asked](const QObject* mark) { return mark->parent() == asked.login; });
    return own != m_begun.begin() && own != m_begun.end() && asked.deference->isActive();
}

void Prompts::deny(const QString& key, const Error& error)
{
    Denial& denial = m_denials[key];
    if (!denial.pause.isActive()) {
        denial.error = error;
        denial.pause.setSingleShot(true);
        denial.pause.start(kPauseAfterDenial);
    }
}

std::optional<Error> Prompts::denial(const QString& key) const
{
    const auto found = m_denials.find(key);
    return found != m_denials.end() && found->second.pause.isActive()
               ? std::optional(found->second.error)
               : std::nullopt;
}

void Prompts::forgetRefusals()
{
    for (auto& [key, account] : m_accounts) {
        account.refusal.reset();
    }
    for (auto& [key, group] : m_groups) {
        group.refusal.reset();
    }
    m_denials.clear();
}

void Prompts::advance()
{
    for (Asked& asked : m_asked) {
        if (const auto answer = asked.out.isResolved() ? std::nullopt : answerFor(asked)) {
            asked.answer = answer->value_or(nullptr);
            asked.out.resolve(*answer);
        }
    }
}

std::optional<Result<SecretPtr>> Prompts::answerFor(const Asked& asked)
{
    const Question& question = asked.question;
    Account& account = m_accounts[question.key];
    Group& group = m_groups[question.group];
    if (account.password) {
        return account.password;
    }
    if (question.isShared && !group.accepted.empty() && !account.hasRejected) {
        return group.accepted.front();
    }
    if (const auto& refusal = account.refusal ? account.refusal : group.refusal) {
        return Result<SecretPtr>(fail(*refusal));
    }
    if (!question.group.isEmpty() && group.onTrial != asked.login) {
        if (group.onTrial != nullptr || (group.accepted.empty() && defers(asked))) {
            return std::nullopt;
        }
        group.onTrial = asked.login;
    }
    SecretPtr password = std::exchange(account.untried, nullptr);
    if (!password) {
        askOperator(asked);
        return std::nullopt;
    }
    if (group.hasAccepted(*password)) {
        group.onTrial = nullptr;
        QTimer::singleShot(0, this, &Prompts::advance);
        return password;
    }
    if (const auto failed = group.failedOn.find(password); failed != group.failedOn.end()) {
        return Result<SecretPtr>(fail(notTried(question.prompt.host, failed->second)));
    }
    return password;
}

void Prompts::askOperator(const Asked& asked)
{
    if (std::exchange(m_isAsking, true)) {
        return;
    }
    Prompt prompt = asked.question.prompt;
    prompt.isRetry = prompt.isRetry || m_accounts[asked.question.key].hasRejected;
    deliver(m_prompter(prompt), this, [this, asked](const Result<SecretPtr>& answer) {
        const Question& question = asked.question;
        Account& account = m_accounts[question.key];
        if (!answer) {
            account.refusal = answer.error();
            if (Group& group = m_groups[question.group];
                question.isShared && group.accepted.empty()) {
                group.refusal = answer.error();
                // Other hosts get this error, so it must not name the one that asked first.
                group.refusal->message = Text::tr("sudo asks for a password, and none was entered");
            }
        } else if (question.prompt.kind == Prompt::Kind::Password) {
            (question.group.isEmpty() ? account.password : account.untried) = *answer;
        } else {
            asked.out.resolve(answer);
        }
        m_isAsking = false;
        advance();
    });
}

} // namespace quorate::ssh
