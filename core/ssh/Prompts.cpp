// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ssh/Prompts.h"

#include "core/base/Async.h"
#include "core/base/HelperProgram.h"

#include <QLocalSocket>
#include <QRegularExpression>
#include <QUuid>

namespace quorate::ssh {
namespace {

constexpr qint64 kQuestionBytesMax = 16LL * 1024;
constexpr std::chrono::seconds kTrialTimeout{15}; ///< sudo takes about 2 s to reject a password

Prompt::Kind kindOf(const QByteArray& hint, const QString& text)
{
    static const QRegularExpression once(
        QStringLiteral("one.?time|\\botp\\b|\\bcode\\b|passcode|\\btoken\\b"),
        QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression lasting(
        QStringLiteral("^Enter\\spassphrase|'s\\spassword:\\s*$"));
    if (hint == "confirm" || text.contains(QLatin1String("(yes/no"))) {
        return Prompt::Kind::Confirmation;
    }
    const bool isPassword =
        text.contains(lasting)
        || (text.contains(QLatin1String("password"), Qt::CaseInsensitive) && !text.contains(once));
    return isPassword ? Prompt::Kind::Password : Prompt::Kind::OneTimeCode;
}

} // namespace

QByteArray newMarker() { return QUuid::createUuid().toByteArray(QUuid::Id128); }

Prompts::Prompts(Prompter prompter, QObject* parent)
    : QObject(parent)
    , m_prompter(std::move(prompter))
{
    m_trialTimeout.setSingleShot(true);
    connect(&m_trialTimeout, &QTimer::timeout, this, [this] { endTrial(m_keyOnTrial); });
    m_server.setSocketOptions(QLocalServer::UserAccessOption);
    connect(&m_server, &QLocalServer::newConnection, this, [this] {
        while (QLocalSocket* socket = m_server.nextPendingConnection()) {
            socket->setReadBufferSize(kQuestionBytesMax);
            connect(socket, &QLocalSocket::disconnected, socket, &QObject::deleteLater);
            connect(socket, &QLocalSocket::readyRead, this, [this, socket] { serve(socket); });
        }
    });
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

Async<SecretPtr> Prompts::ask(Prompt prompt, QStringList keys, SecretPtr rejected)
{
    const Resolver<SecretPtr> out;
    const bool hasFailedTrial = rejected && keys.first() == m_keyOnTrial;
    m_queue.insert(hasFailedTrial ? m_queue.begin() : m_queue.end(),
                   {std::move(prompt), std::move(keys), std::move(rejected), out});
    if (hasFailedTrial) {
        m_keyOnTrial.clear();
    }
    askNext();
    return out.future();
}

void Prompts::endTrial(const QString& key)
{
    if (key == m_keyOnTrial) {
        m_keyOnTrial.clear();
        askNext();
    }
}

std::optional<Result<SecretPtr>> Prompts::known(const Question& question)
{
    for (const QString& key : question.keys) {
        if (const auto found = m_secrets.find(key); found != m_secrets.end()) {
            if (found->second != question.rejected) {
                return found->second;
            }
            m_secrets.erase(found);
        }
    }
    for (const QString& key : question.keys) {
        if (const auto found = m_refusals.find(key); found != m_refusals.end()) {
            return Result<SecretPtr>(fail(found->second));
        }
    }
    return std::nullopt;
}

void Prompts::askNext()
{
    while (!m_isAsking && m_keyOnTrial.isEmpty() && !m_queue.empty()) {
        Question question = std::move(m_queue.front());
        m_queue.pop_front();
        if (auto answer = known(question)) {
            question.out.resolve(*std::move(answer));
            continue;
        }
        m_isAsking = true;
        question.prompt.isRetry = question.rejected != nullptr;
        deliver(m_prompter(question.prompt), this,
                [this, question](const Result<SecretPtr>& answer) {
                    for (const QString& key : question.keys) {
                        if (!answer) {
                            m_refusals.insert_or_assign(key, answer.error());
                        } else if (question.prompt.kind == Prompt::Kind::Password) {
                            m_secrets[key] = *answer;
                        }
                    }
                    if (answer && question.keys.size() > 1) {
                        m_keyOnTrial = question.keys.first();
                        m_trialTimeout.start(kTrialTimeout);
                    }
                    question.out.resolve(answer);
                    m_isAsking = false;
                    askNext();
                });
    }
}

} // namespace quorate::ssh
