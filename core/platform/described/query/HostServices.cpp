// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/described/query/HostServices.h"

#include "core/base/HostOutput.h"
#include "core/base/ShellQuote.h"
#include "core/base/VisibleText.h"
#include "core/platform/described/query/HostProperties.h"
#include "core/ssh/Diagnosis.h"

#include <QRegularExpression>

namespace quorate::platform::described {
namespace {

using LogLines = std::vector<product::LogLine>;

constexpr int kLogLinesMax = 2000; ///< for each node
constexpr qsizetype kVersionTextMax = 60;
constexpr int kLogBytesMax = 1024 * 1024;

/// Keeps the end of the log, so that a long one is cut on the node, and the command's exit status.
QString boundedLog(const QString& command)
{
    return QStringLiteral(
               R"sh(q_log=$({ sh -c %3 2>&1 </dev/null; printf '\n%s' "$?"; } | tail -n %1 | tail -c %2)
printf '%s\n' "$q_log" | sed '$d'
exit "$(printf '%s\n' "$q_log" | tail -n 1)")sh")
        .arg(QString::number(kLogLinesMax), QString::number(kLogBytesMax),
             QString::fromUtf8(shellQuote(command)));
}

/// Fails only if no node has answered.
template <typename T>
Result<std::vector<T>> answersAmong(const std::vector<Result<T>>& results)
{
    std::vector<T> answers;
    for (const Result<T>& result : results) {
        if (result) {
            answers.push_back(*result);
        }
    }
    if (answers.empty() && !results.empty()) {
        return fail(results.front().error());
    }
    return answers;
}

/// Unix time, ISO 8601, or systemd's "Mon 2027-02-01 10:00:00 UTC".
std::optional<TimePoint> serviceStart(const QJsonValue& since)
{
    static const QRegularExpression systemd(QStringLiteral(R"(^\S+ (\S+) (\S+) UTC$)"));
    const double seconds = since.toVariant().toDouble();
    if (seconds > 0 && seconds < std::numeric_limits<quint32>::max()) {
        return TimePoint(Seconds(qint64(seconds)));
    }
    const auto time = fromIso(since.toString().replace(systemd, QStringLiteral(R"(\1T\2Z)")));
    return time ? std::optional(*time) : std::nullopt;
}

/// `reported` is an entry of a poll's `services`.
void addInstance(Workload& workload, const QJsonValue& reported, bool isRunning)
{
    const QString version = visibleText(reported[u"version"].toString().left(kVersionTextMax));
    if (!version.isEmpty() && !workload.images.contains(version)) {
        workload.images.append(version);
    }
    if (isRunning) {
        workload.since = std::max(workload.since, serviceStart(reported[u"since"]));
    }
    bool isCounted = false;
    const qint64 restarts = reported[u"restarts"].toVariant().toString().toUInt(&isCounted);
    if (isCounted) {
        workload.restarts = int(std::min<qint64>(std::max(workload.restarts, 0) + restarts,
                                                 std::numeric_limits<int>::max()));
    }
}

/// A service is wanted on every node, except those that list other services but not this one.
Inventory inventoryFrom(const std::vector<Trial>& polls, int nodes, TimePoint now)
{
    std::map<QString, Workload> services;
    int unlisted = nodes;
    for (const Trial& poll : polls) {
        const QString& node = poll.observation->node.value;
        const QJsonValue reported = poll.output[QLatin1String("services")];
        QStringList seen;
        qsizetype index = 0;
        for (const ServiceState& service : poll.observation->self.services) {
            Workload& workload =
                services.try_emplace(service.id, Workload{.restarts = -1}).first->second;
            addInstance(workload, reported[index++], service.running);
            if (service.running && !workload.nodes.contains(node)) {
                workload.nodes.append(node);
            }
            workload.wanted += seen.contains(service.id) ? 0 : 1;
            seen.append(service.id);
        }
        unlisted -= seen.isEmpty() ? 0 : 1;
    }
    Inventory inventory{.takenAt = now};
    for (auto& [id, workload] : services) {
        workload.kind = QStringLiteral("service");
        workload.name = id;
        workload.wanted += unlisted;
        workload.ready = workload.updated = int(workload.nodes.size());
        workload.nodes.sort();
        inventory.workloads.push_back(std::move(workload));
    }
    return inventory;
}

} // namespace

LogLines logLinesFrom(const QByteArray& output, const QString& source, TimePoint now)
{
    static const QRegularExpression timed(QStringLiteral(R"(^(\d{9,11})(?:\.(\d+))?\s)"));
    LogLines lines;
    for (const QString& line :
         QString::fromUtf8(output).remove(u'\r').split(u'\n', Qt::SkipEmptyParts)) {
        const QRegularExpressionMatch time = timed.match(line);
        if (!time.hasMatch()) {
            lines.push_back({lines.empty() ? now : lines.back().at, source, line});
            continue;
        }
        const TimePoint at(Millis(
            (time.captured(1) + time.captured(2).leftJustified(3, u'0', true)).toLongLong()));
        // Lines before the first time are the rest of an entry that was cut off.
        for (auto earlier = lines.rbegin(); earlier != lines.rend() && earlier->at == now;
             ++earlier) {
            earlier->at = at;
        }
        lines.push_back({at, source, line.mid(time.capturedEnd())});
    }
    return lines;
}

Async<std::vector<product::PropertySet>> HostServices::propertySets(product::ServiceId service,
                                                                    std::stop_token)
{
    using Sets = std::vector<product::PropertySet>;
    if (m_hosts.definition()->properties.source.isEmpty()) {
        return ready<Sets>(Sets());
    }
    return andThen(readProperties(m_hosts, service.name),
                   [](const product::PropertySet& set) -> Result<Sets> { return Sets{set}; });
}

Async<product::PropertySet>
HostServices::changeProperties(product::ServiceId service, product::PropertySet,
                               std::vector<product::PropertyChange> changes, bool tryOnly,
                               IdempotencyKey, std::stop_token)
{
    if (tryOnly || m_hosts.definition()->properties.source.isEmpty()) {
        return ready<product::PropertySet>(
            fail(ErrorKind::Validation, QStringLiteral("not-offered"),
                 tryOnly ? Text::tr("This system cannot validate properties without saving them")
                         : Text::tr("Services in this cluster have no properties")));
    }
    return writeProperties(m_hosts, service.name, changes);
}

Error HostServices::noRedeploy()
{
    return makeError(
        ErrorKind::Validation, QStringLiteral("not-offered"),
        Text::tr("Services on this system cannot be redeployed. They are restarted by a procedure"),
        Text::tr("Run the system's rolling restart procedure"));
}

Async<Inventory> HostServices::inventory(std::stop_token)
{
    if (m_poller.observer().isInUse()) {
        return m_poller.observer().inventory();
    }
    std::vector<Async<Trial>> polls;
    for (const ClusterFileNode& node : m_hosts.file().nodes) {
        polls.push_back(andThen(m_poller.trial(node.id), [](const Trial& poll) {
            return poll.observation.map([&poll](const Observation&) { return poll; });
        }));
    }
    return m_hosts.thenAll<Inventory>(
        std::move(polls), [this](const std::vector<Result<Trial>>& results) {
            return answersAmong(results).map([&](const std::vector<Trial>& answered) {
                return inventoryFrom(answered, int(results.size()), m_hosts.now());
            });
        });
}

Async<LogLines> HostServices::readLog(const NodeId& node, const QString& service, Millis last,
                                      const std::stop_token& stop)
{
    Variables variables = m_hosts.variables(node);
    variables[QStringLiteral("service")] = service;
    variables[QStringLiteral("seconds")] =
        QString::number(std::chrono::ceil<Seconds>(last).count());
    const QString& command = m_hosts.definition()->logs;
    return andThen(m_hosts.execute(node, {m_hosts.hasShell() ? boundedLog(command) : command},
                                   variables, kRequestTimeout, stop),
                   [node, now = m_hosts.now()](const Answer& answer) -> Result<LogLines> {
                       if (!answer.ok) {
                           return fail(ErrorKind::Server, QStringLiteral("logs-failed"),
                                       Text::tr("Cannot read the log on %1: %2")
                                           .arg(node.value, hostOutput(ssh::lastLines(
                                                                QString::fromUtf8(answer.text)
                                                                + answer.error.english()))),
                                       Text::tr("Check the logs command in the system definition"));
                       }
                       return logLinesFrom(answer.text, node.value, now);
                   });
}

Async<LogLines> HostServices::nodeLog(NodeId node, Millis last, std::stop_token stop)
{
    return readLog(node, {}, last, stop);
}

Async<LogLines> HostServices::serviceLog(product::ServiceId service, Millis last,
                                         std::stop_token stop)
{
    std::vector<Async<LogLines>> logs;
    for (const ClusterFileNode& node : m_hosts.file().nodes) {
        logs.push_back(readLog(node.id, service.name, last, stop));
    }
    return m_hosts.thenAll<LogLines>(
        std::move(logs), [](const std::vector<Result<LogLines>>& results) {
            return answersAmong(results).map([](const std::vector<LogLines>& answers) {
                LogLines merged;
                for (const LogLines& lines : answers) {
                    merged.insert(merged.end(), lines.begin(), lines.end());
                }
                std::ranges::stable_sort(merged, {}, &product::LogLine::at);
                return merged;
            });
        });
}

} // namespace quorate::platform::described
