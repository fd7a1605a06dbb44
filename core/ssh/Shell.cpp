// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ssh/Shell.h"

#include "core/base/ShellQuote.h"

namespace quorate::ssh {
namespace {

/// Servers lock accounts and ban addresses after repeated failed logins.
constexpr Millis kPauseAfterDenial = std::chrono::minutes(5);

} // namespace

Shell::Shell(Login login, QByteArray prelude, Prompts& prompts, std::shared_ptr<const Clock> clock,
             QObject* parent)
    : QObject(parent)
    , m_login(std::move(login))
    , m_prelude(std::move(prelude))
    , m_prompts(prompts)
    , m_clock(std::move(clock))
{}

Async<Output> Shell::run(QByteArray script, Millis timeout, std::stop_token stop)
{
    if (m_denial && m_clock->now() < m_deniedAt + kPauseAfterDenial) {
        return ready<Output>(fail(*m_denial));
    }
    m_queue.push_back({std::move(script), timeout, std::move(stop), m_clock->now(), {}});
    Async<Output> output = m_queue.back().out.future();
    if (m_client == nullptr) {
        open();
    }
    sendNext();
    return output;
}

void Shell::open()
{
    m_client = new Client(m_login, m_prompts, this);
    connect(m_client, &Client::ready, this, [this] {
        m_client->process().write(m_prelude + '\n');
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
            m_queue.pop_front();
            out.resolve(fail(cancelledError()));
            continue;
        }
        m_marker = newMarker();
        m_received.clear();
        m_client->setTimeout(next.timeout);
        // One compound command, so that a request that is cut short does not run in part.
        m_client->process().write("{ printf " + m_marker + "; (eval " + shellQuote(next.script)
                                  + ") </dev/null 2>&1; printf " + m_marker + "%03d $?; }\n");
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
                       QStringLiteral("A command on %1 printed too much").arg(m_login.host),
                       QStringLiteral("Limit its output in the system definition")));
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
    sendNext();
    out.resolve(std::move(output));
}

void Shell::lose(const Error& error)
{
    m_client->close();
    std::exchange(m_client, nullptr)->deleteLater();
    m_marker.clear();
    if (error.kind == ErrorKind::Unauthorized) {
        m_denial = error;
        m_deniedAt = m_clock->now();
    }
    for (const Request& request : std::exchange(m_queue, {})) {
        request.out.resolve(fail(error));
    }
}

} // namespace quorate::ssh
