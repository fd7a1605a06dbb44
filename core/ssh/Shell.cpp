// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ssh/Shell.h"

#include "core/base/ShellQuote.h"

namespace quorate::ssh {
namespace {

/// How long an overdue command may block a held connection before that is replaced after all.
/// The limit is long, because a host in trouble may refuse a new login.
constexpr Millis kStallMax = std::chrono::minutes(10);

/// bash reads a pipe one byte at a time, so head fetches a long request for it. Any other shell,
/// and bash without a working head, reads the same text as its next command.
constexpr const char* kTakeFunction =
    R"sh(q_take() { [ -z "${BASH_VERSION-}" ] || eval "$(head -c "$1")"; }
)sh";
/// Below this, the start of head costs more than it saves.
constexpr qsizetype kLongRequestBytes = 2000;

QByteArray withTake(const QByteArray& request)
{
    if (request.size() < kLongRequestBytes) {
        return request;
    }
    return "q_take " + QByteArray::number(request.size()) + '\n' + request;
}

} // namespace

Shell::Shell(Login login, QByteArray prelude, Prompts& prompts, std::shared_ptr<const Clock> clock,
             QObject* parent)
    : QObject(parent)
    , m_login(std::move(login))
    , m_prelude(std::move(prelude))
    , m_prompts(prompts)
    , m_clock(std::move(clock))
{
    m_patience.setSingleShot(true);
    connect(&m_patience, &QTimer::timeout, this, &Shell::giveUpWaiting);
}

Async<Output> Shell::run(QByteArray script, Millis timeout, std::stop_token stop)
{
    if (m_denial && m_clock->now() < m_deniedAt + kPauseAfterDenial) {
        return ready<Output>(fail(*m_denial));
    }
    if (m_stall) {
        return ready<Output>(fail(*m_stall));
    }
    m_queue.push_back({std::move(script), timeout, std::move(stop), m_clock->now(), {}});
    Async<Output> output = m_queue.back().out.future();
    if (m_client == nullptr) {
        open();
    }
    sendNext();
    return output;
}

/// Fails the requests but keeps the connection. The first stays queued, to receive its output.
void Shell::giveUpWaiting()
{
    const FairTimeout::Outcome outcome = m_fairness.judge(*m_clock);
    if (outcome == FairTimeout::Outcome::WaitAgain) {
        m_patience.start();
        return;
    }
    const Error error = outcome == FairTimeout::Outcome::Overloaded
                            ? overloadError()
                            : noAnswerFrom(m_login.host, m_patience.intervalAsDuration());
    m_stall = error;
    const std::deque<Request> overdue = m_queue;
    m_queue.resize(1);
    for (const Request& request : overdue) {
        request.out.resolve(fail(error));
    }
}

void Shell::open(bool toFallback)
{
    Login login = m_login;
    login.port = toFallback ? login.fallbackPort : login.port;
    m_isOnFallback = toFallback;
    m_client = new Client(login, m_prompts, this);
    connect(m_client, &Client::ready, this, [this] {
        m_client->process().write(kTakeFunction + m_prelude + '\n');
        sendNext();
    });
    connect(m_client, &Client::received, this, &Shell::receive);
    connect(m_client, &Client::ended, this, [this](int, const Error& error) { lose(error); });
    m_client->start();
}

void Shell::sendNext()
{
    while (m_client != nullptr && m_client->isReady() && m_marker.isEmpty() && !m_queue.empty()) {
        const Request& next = m_queue.front();
        // What was decided before this computer slept must not be sent afterwards.
        if (next.stop.stop_requested() || next.madeAt < m_clock->awakeSince()) {
            const Resolver<Output> out = next.out;
            Error error = cancelledError();
            if (!next.stop.stop_requested()) {
                error.message = Text::tr(
                    "The request was not sent, because this computer was suspended or overloaded");
                error.cure = Text::tr("Try again");
            }
            m_queue.pop_front();
            out.resolve(fail(error));
            continue;
        }
        m_marker = newMarker();
        m_received.clear();
        m_client->setTimeout(m_login.isHeld ? next.timeout + kStallMax : next.timeout);
        if (m_login.isHeld) {
            m_patience.start(next.timeout);
            m_fairness.start(*m_clock);
        }
        // One compound command, so that a request that is cut short does not run in part.
        m_client->process().write(withTake("{ printf " + m_marker + "; (eval "
                                           + shellQuote(next.script) + ") </dev/null 2>&1; printf "
                                           + m_marker + "%03d $?; }\n"));
    }
}

void Shell::receive(const QByteArray& bytes)
{
    constexpr qsizetype kStatusDigits = 3;
    if (m_marker.isEmpty()) {
        return; // from a process that the login shell left running
    }
    m_received += bytes;
    if (m_received.size() > kOutputBytesMax) {
        lose(makeError(ErrorKind::Protocol, QStringLiteral("output-too-long"),
                       Text::tr("A command on %1 produced too much output").arg(m_login.host),
                       Text::tr("Limit its output in the system definition")));
        return;
    }
    const qsizetype start = m_received.indexOf(m_marker);
    const qsizetype text = start + m_marker.size();
    const qsizetype end =
        start < 0
            ? -1
            : m_received.indexOf(m_marker, std::max(text, m_received.size() - bytes.size()
                                                              - m_marker.size() - kStatusDigits));
    if (end < 0 || end + m_marker.size() + kStatusDigits > m_received.size()) {
        return;
    }
    Output output{m_received.mid(end + m_marker.size(), kStatusDigits).toInt(),
                  m_received.mid(text, end - text)};
    const Resolver<Output> out = m_queue.front().out;
    m_queue.pop_front();
    m_marker.clear();
    m_client->setTimeout(Millis(0));
    m_patience.stop();
    m_stall.reset();
    sendNext();
    out.resolve(std::move(output));
}

void Shell::lose(const Error& error)
{
    const bool isCutOff = (error.kind == ErrorKind::Transport || error.kind == ErrorKind::Timeout)
                          && error.code != kOverloaded;
    const bool triesFallback =
        isCutOff && !m_client->isReady() && !m_isOnFallback && m_login.fallbackPort > 0;
    m_client->close();
    std::exchange(m_client, nullptr)->deleteLater();
    m_marker.clear();
    m_patience.stop();
    m_stall.reset();
    if (triesFallback) {
        open(/*toFallback=*/true);
        return;
    }
    Error advised = error;
    if (isCutOff && !m_login.advice.isEmpty()) {
        advised.cure = m_login.advice;
    }
    if (error.kind == ErrorKind::Unauthorized) {
        m_denial = error;
        m_deniedAt = m_clock->now();
    }
    for (const Request& request : std::exchange(m_queue, {})) {
        request.out.resolve(fail(advised));
    }
}

} // namespace quorate::ssh
