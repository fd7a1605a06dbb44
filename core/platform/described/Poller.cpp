// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/described/Poller.h"

#include "core/base/ShellQuote.h"
#include "core/domain/HostName.h"
#include "core/platform/described/Substitution.h"

namespace quorate::platform::described {
namespace {

constexpr Millis kPollTimeout = Seconds(10);       ///< then the connection is replaced
constexpr Millis kPollRequestTimeout = Seconds(4); ///< within the time that a node has to answer

/// A service that does not respond is a finding. A failed login is not, nor is a certificate that
/// is not trusted on the node's own HTTPS port.
bool failsPoll(const Instruction& asked, const Error& error)
{
    if (!asked.isRequest || error.kind == ErrorKind::Cancelled
        || error.kind == ErrorKind::Unauthorized) {
        return true;
    }
    return error.code.startsWith(QLatin1String("certificate-"))
           && std::ranges::any_of(systems::requestsOf(asked).value_or(systems::Requests{}),
                                  &systems::Request::isRelative);
}

Trial withHostName(Trial trial, const QString& name)
{
    if (trial.observation) {
        auto& facts = trial.observation->self.facts;
        facts.erase(kSshHostFact.toString()); // a node must not choose where links lead
        if (!name.isEmpty()
            && name.compare(trial.observation->node.value, Qt::CaseInsensitive) != 0) {
            facts[kSshHostFact.toString()] = name;
        }
    }
    return trial;
}

} // namespace

Async<Observation> Poller::observe(const NodeId& node)
{
    Waiting& waiting = m_waiting[node];
    Async<Observation> answer = waiting.next.emplace_back().future();
    if (waiting.current.empty()) {
        startPoll(node);
    }
    return answer;
}

void Poller::startPoll(const NodeId& node)
{
    m_waiting[node].current = std::exchange(m_waiting[node].next, {});
    deliver(trial(node), &m_jq, [this, node](const Result<Trial>& result) {
        const auto callers = std::exchange(m_waiting[node].current, {});
        if (!m_waiting[node].next.empty()) {
            startPoll(node);
        }
        for (const Resolver<Observation>& caller : callers) {
            caller.resolve(result.and_then([](const Trial& of) { return of.observation; }));
        }
    });
}

Async<PollOutput> Poller::askShell(const NodeId& node)
{
    const QByteArray marker = ssh::newMarker();
    QStringList commands{QStringLiteral("q_facts")}; // without the marker, which differs each time
    QByteArray script = assignments(m_hosts.variables(node)) + "q_facts " + marker;
    for (const auto& [name, answer] : m_hosts.definition()->answers) {
        if (!answer.isRequest) {
            commands.append(answer.text.trimmed());
            script +=
                " | q_answer " + marker + ' ' + name.toLatin1() + ' ' + shellQuote(answer.text);
        }
    }
    return andThen(
        m_hosts.run(node, script, kPollTimeout, {}, {commands.join(QLatin1String("; "))}),
        [marker](const ssh::Output& output) -> Result<PollOutput> {
            return parsePoll(output.text, marker);
        });
}

Async<PollOutput> Poller::collect(const NodeId& node)
{
    std::vector<Async<PollOutput>> parts;
    if (m_hosts.keepsShell()) {
        parts.push_back(askShell(node));
    }
    for (const auto& entry : m_hosts.definition()->answers) {
        const bool isRequest = entry.second.isRequest;
        if (!isRequest && m_hosts.keepsShell()) {
            continue;
        }
        auto answer = m_hosts.execute(node, entry.second, m_hosts.variables(node),
                                      isRequest ? kPollRequestTimeout : kPollTimeout);
        parts.push_back(m_hosts.then<PollOutput>(
            answer,
            [name = entry.first,
             asked = entry.second](const Result<Answer>& result) -> Result<PollOutput> {
                if (!result && failsPoll(asked, result.error())) {
                    return fail(result.error());
                }
                return PollOutput{
                    .answers = {
                        {name, result ? *result : Answer{.error = result.error().message}}}};
            }));
    }
    return m_hosts.thenAll<PollOutput>(
        std::move(parts),
        [this](const std::vector<Result<PollOutput>>& results) -> Result<PollOutput> {
            PollOutput merged;
            for (const Result<PollOutput>& result : results) {
                if (!result) {
                    return result;
                }
                merged.answers.insert(result->answers.begin(), result->answers.end());
            }
            if (m_hosts.keepsShell()) {
                merged.facts = results.front()->facts;
            }
            return merged;
        });
}

Async<QJsonObject> Poller::inputFor(const NodeId& node, const PollOutput& poll)
{
    QJsonObject answers;
    bool hasResponded = m_hosts.keepsShell() || poll.answers.empty();
    Text silence;
    for (const auto& [name, answer] : poll.answers) {
        answers[name] = answer.toJson();
        hasResponded = hasResponded || answer.status.has_value();
        silence = silence.isEmpty() ? answer.error : silence;
    }
    const bool asksObserver = m_observer.isInUse() && !m_hosts.definition()->jq.isEmpty();
    return andThen(asksObserver ? m_observer.ask(node, poll.facts)
                                : ready<QJsonObject>(QJsonObject()),
                   [answers, hasResponded, silence, name = m_hosts.definition()->observe](
                       const QJsonObject& observed) mutable -> Result<QJsonObject> {
                       // Silence may be our own network's, so it does not prove that the node is
                       // down.
                       if (!hasResponded && !observed.contains(QLatin1String("member"))) {
                           return fail(ErrorKind::Transport, QStringLiteral("no-answer"), silence,
                                       Text::tr("Check the host and the network connection to it"));
                       }
                       if (!observed.isEmpty()) {
                           answers[name] = observed;
                       }
                       return answers;
                   });
}

Async<Trial> Poller::trial(NodeId node)
{
    Async<PollOutput> collected = collect(node);
    const bool usesJq =
        m_hosts.definition()->observe.isEmpty() || !m_hosts.definition()->jq.isEmpty();
    if (usesJq && !m_hosts.problem() && !std::exchange(m_isCompiled, true)) {
        static_cast<void>(m_jq.compile()); // while ssh logs in; an error shows when it runs
    }
    const Async<QString> address = m_hosts.address(node);
    auto polled = andThen(collected, [this, node, usesJq](const PollOutput& poll) {
        return andThen(inputFor(node, poll), [this, node, usesJq, facts = poll.facts,
                                              at = m_hosts.now()](const QJsonObject& answers) {
            auto judged = usesJq ? m_jq.run(answers, node.value, m_hosts.clusterVariables())
                                 : m_observer.ask(node, facts);
            return m_hosts.then<Trial>(
                judged, [this, node, answers, facts, at](const Result<QJsonObject>& output) {
                    Trial trial{answers, output.value_or(QJsonObject()),
                                output.and_then([&](const QJsonObject& of) {
                                    return observationFrom(of, facts, node, m_hosts.file().nodes,
                                                           m_hosts.definition()->needsVersion);
                                })};
                    if (trial.observation) {
                        trial.observation->observedAt = at;
                        trial.observation->cluster.proofMissing = m_observer.proofMissing();
                        m_observer.restoreTexts(*trial.observation);
                    }
                    return trial;
                });
        });
    });
    return andThen(polled, [this, address](const Trial& trial) {
        return m_hosts.then<Trial>(address, [trial](const Result<QString>& name) {
            return withHostName(trial, name.value_or(QString()));
        });
    });
}

} // namespace quorate::platform::described
