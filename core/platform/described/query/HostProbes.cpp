// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/described/query/HostProbes.h"

#include "core/base/HostOutput.h"
#include "core/base/ShellQuote.h"
#include "core/base/VisibleText.h"
#include "core/platform/described/host/Secrets.h"
#include "core/platform/described/host/Substitution.h"

namespace quorate::platform::described {
namespace {

constexpr Millis kAttemptMax = Seconds(2); ///< as in resources/node/probe.sh
/// If the next attempt comes later than this, the host has stood still.
constexpr Millis kResultLifeMax = Seconds(3);
constexpr qsizetype kReasonMax = 300;

Millis uptimeIn(const QByteArray& seconds)
{
    return std::chrono::round<Millis>(std::chrono::duration<double>(seconds.toDouble()));
}

/// `words` are a line of resources/node/probe.sh.
void addAttempt(HostProbes::Attempts& attempts, const QByteArrayList& words, TimePoint bootedAt,
                const NodeId& source, const Secrets& secrets)
{
    const QByteArray& result = words[0];
    const QString said = secrets.hidden(words.mid(3).join(' ')).trimmed().left(kReasonMax);
    const Text starved = Text::tr("%1 was too busy").arg(source.value);
    const TimePoint from = bootedAt + uptimeIn(words[1]);
    const TimePoint until = bootedAt + uptimeIn(words[2]);
    ClientAttempt attempt{from, std::min(until, from + kResultLifeMax), result == "served", source};
    attempt.hasData = attempt.isServed || result == "refused" || result == "timeout";
    if (result == "starved") {
        attempt.reason = starved;
    } else if (!said.isEmpty()) {
        attempt.reason = hostOutput(visibleText(said));
    } else if (result == "timeout") {
        attempt.reason = Text::tr("No response within %1").arg(toDurationText(kAttemptMax));
    } else if (!attempt.hasData) {
        attempt.reason = Text::tr("It cannot run on %1").arg(source.value);
    }
    attempts.push_back(attempt);
    if (attempt.until < until) {
        attempts.push_back({attempt.until, until, false, source, starved, false});
    }
}

/// Empty if the node has not responded.
Text responseText(const Result<Answer>& answer)
{
    if (!answer) {
        return answer.error().code == u"connection-refused" ? answer.error().message : Text();
    }
    return answer->status ? Text::tr("HTTP status %1").arg(*answer->status) : Text();
}

} // namespace

bool HostProbes::isOffered() const
{
    const Instruction& probe = m_hosts.definition()->probe.run;
    return !probe.isEmpty() && (probe.isRequest || m_hosts.hasShell());
}

Async<HostProbes::Attempts> HostProbes::collect(const NodeId& source, bool isLast)
{
    if (!m_loops.contains(source)) {
        return isLast                                      ? ready<Attempts>(Attempts{})
               : m_hosts.definition()->probe.run.isRequest ? sendRequests()
                                                           : startLoop(source);
    }
    const std::shared_ptr<Loop> loop = m_loops.at(source);
    if (isLast) {
        m_loops.erase(source);
    }
    const auto read = [this, loop, source](const ssh::Output& output) {
        Attempts attempts;
        for (const QByteArray& line : output.text.split('\n')) {
            const QByteArrayList words = line.split(' ');
            if (words.size() == 2 && words[0] == "now") { // the quickest answer is the most exact
                loop->bootedAt = std::min(loop->bootedAt, m_hosts.now() - uptimeIn(words[1]));
            } else if (words.size() >= 3 && loop->bootedAt != TimePoint::max()) {
                addAttempt(attempts, words, loop->bootedAt, source, m_hosts.secrets());
            }
        }
        return attempts;
    };
    return m_hosts.then<Attempts>(
        m_hosts.run(source, "q_probe_take " + loop->name + (isLast ? " last" : "")),
        [read](const Result<ssh::Output>& output) { return output.map(read); });
}

Async<HostProbes::Attempts> HostProbes::startLoop(const NodeId& source)
{
    const QByteArray name = ssh::newMarker();
    m_loops[source] = std::make_shared<Loop>(Loop{name});
    const QString script = m_hosts.definition()->probe.run.text;
    const auto start = [=, this](const QByteArray& exports) {
        const QByteArray whole = assignments(m_hosts.variables(source)) + exports + script.toUtf8();
        return m_hosts.run(source,
                           "q_probe_start " + name + ' ' + shellQuote(nodeScript("probe.sh")) + ' '
                               + shellQuote(whole),
                           kRequestTimeout, {}, {QStringLiteral("q_probe_start")});
    };
    return andThen(andThen(m_hosts.secrets().exportsFor(script), start),
                   [](const ssh::Output&) { return Result<Attempts>(Attempts{}); });
}

Async<HostProbes::Attempts> HostProbes::sendRequests()
{
    const TimePoint sentAt = m_hosts.now();
    const bool continues = sentAt - m_answeredAt < kAttemptMax;
    const TimePoint from = continues ? m_answeredAt : sentAt;
    const bool wasRefused = std::exchange(m_wasRefused, false) && continues;
    const auto servedAfter = std::make_shared<std::optional<Millis>>(); // by the quickest node
    const auto responds = [=, this](const Result<Answer>& one) -> Result<Text> {
        if (one && one->ok && !*servedAfter) {
            *servedAfter = m_hosts.now() - sentAt;
        }
        return responseText(one);
    };
    std::vector<Async<Text>> sent;
    sent.reserve(m_hosts.file().nodes.size());
    for (const ClusterFileNode& node : m_hosts.file().nodes) {
        sent.push_back(m_hosts.then<Text>(m_hosts.execute(node.id, m_hosts.definition()->probe.run,
                                                          m_hosts.variables(node.id), kAttemptMax),
                                          responds));
    }
    return m_hosts.thenAll<Attempts>(
        std::move(sent), [=, this](const std::vector<Result<Text>>& all) -> Result<Attempts> {
            m_answeredAt = m_hosts.now();
            const auto response =
                std::ranges::find_if(all, [](const auto& one) { return one && !one->isEmpty(); });
            if (response == all.end() || from < m_hosts.around().clock->awakeSince()) {
                return Attempts{}; // the fault may be on our side
            }
            const std::optional<Millis> wait = *servedAfter;
            m_wasRefused = !wait;
            if (wasRefused && wait) { // the request may have waited for the outage to end
                return Attempts{{from, from + *wait, false}, {from + *wait, m_answeredAt, true}};
            }
            return Attempts{{from, m_answeredAt, wait.has_value(), {}, wait ? Text() : **response}};
        });
}

} // namespace quorate::platform::described
