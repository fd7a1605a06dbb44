// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/described/host/Discoverer.h"

#include "core/platform/described/host/Collect.h"
#include "core/platform/described/host/Substitution.h"

#include <QCryptographicHash>
#include <QJsonDocument>

namespace quorate::platform::described {
namespace {

constexpr Millis kDiscoveryTimeout = Seconds(30);
constexpr Millis kRediscoverAfter = Seconds(30); ///< while a node is not ready
/// A job that is no longer followed counts as running for this long.
constexpr Millis kRestartReportLife = Seconds(5);
/// A reload can add an address or a certificate without a restart.
constexpr Millis kFindingsAgeMax = std::chrono::minutes(10);
/// A first poll waits this long for the kinds of the other hosts, which decide who votes.
constexpr Millis kKindsWait = Seconds(5);
/// Each may be a new login, and ask the service for a list of its members.
constexpr std::size_t kDiscoveriesAtOnceMax = 32;

/// A stored record without a kind that may have passed by the time it is read, such as learner.
QJsonObject withoutTransientKind(const systems::Definition& definition, QJsonObject stored)
{
    const auto isTransient = [&definition](const QJsonValue& kind) {
        return definition.transientKinds.contains(kind.toString());
    };
    QJsonObject output = stored[u"output"].toObject();
    if (QJsonObject settings = output[u"settings"].toObject();
        isTransient(settings.value(kKindSetting))) {
        settings.remove(kKindSetting);
        output[u"settings"] = settings;
        stored[u"output"] = output;
    }
    if (isTransient(stored.value(kKindSetting))) {
        stored.remove(kKindSetting);
    }
    return stored;
}

} // namespace

Discoverer::Discoverer(Hosts& hosts, const PlatformRequest& request)
    : m_hosts(hosts)
    , m_request(request)
    , m_jq(hosts.definition(), hosts.jq())
    , m_throttle(kDiscoveriesAtOnceMax)
{
    const systems::Definition& definition = *hosts.definition();
    if (!request.loadFindings || definition.discover.jq.isEmpty()) {
        return;
    }
    for (const ClusterFileNode& node : request.file.nodes) {
        const QJsonObject stored = withoutTransientKind(
            definition, QJsonDocument::fromJson(request.loadFindings(node)).object());
        const QJsonObject output = stored[u"output"].toObject();
        if (const auto found = systems::findingsFrom(definition, output)) {
            m_known[node.id] = {output, *found, stored[u"kind"].toString(),
                                stored[u"state"].toString(),
                                TimePoint(Millis(stored[u"at"].toInteger()))};
        }
    }
}

void Discoverer::store(const NodeId& node)
{
    const Known& known = m_known[node];
    if (m_request.storeFindings && known.findings.isFound) {
        const QJsonObject stored{
            {QStringLiteral("output"), known.output},
            {QStringLiteral("kind"), known.polledKind},
            {QStringLiteral("state"), known.state},
            {QStringLiteral("at"), qint64{known.foundAt.time_since_epoch().count()}}};
        m_request.storeFindings(*m_hosts.listed(node),
                                QJsonDocument(stored).toJson(QJsonDocument::Compact));
    }
}

systems::Findings Discoverer::findings(const NodeId& node) const
{
    const auto known = m_known.find(node);
    if (known == m_known.end()) {
        return {};
    }
    systems::Findings all = known->second.findings;
    if (const std::optional<QString> kind = foundKind(node)) {
        all.settings[kKindSetting] = *kind;
    }
    return all;
}

std::optional<QString> Discoverer::foundKind(const NodeId& node) const
{
    const auto known = m_known.find(node);
    if (known == m_known.end()) {
        return std::nullopt;
    }
    if (const QString& kind = known->second.polledKind;
        !kind.isEmpty() && systems::checkKind(*m_hosts.definition(), kind)) {
        return kind;
    }
    const Variables& settings = known->second.findings.settings;
    const auto found = settings.find(kKindSetting);
    return found == settings.end() ? std::nullopt : std::optional(found->second);
}

Result<Discovered> Discoverer::take(const NodeId& node, const QJsonObject& answers,
                                    const QJsonObject& output)
{
    const systems::Definition& definition = *m_hosts.definition();
    return systems::findingsFrom(definition, output).map([&](const systems::Findings& found) {
        Known& known = m_known[node];
        const bool isRunning = systems::supersedes(definition, found, known.findings);
        if (isRunning || !known.findings.isFound) {
            known.output = output;
            known.findings = found;
        }
        m_hosts.forgetVariables(node);
        known.isExpired = false;
        known.isOutdated = false;
        known.examinedAt = known.foundAt = m_hosts.now();
        store(node); // with the state last seen: no poll may follow in this process
        known.state.clear();
        return Discovered{isRunning, findings(node), answers, output};
    });
}

Async<Discovered> Discoverer::discover(NodeId node)
{
    return andThen(examine(std::move(node)), [](const Discovered& found) {
        return found.error ? fail(*found.error) : Result<Discovered>(found);
    });
}

Async<Discovered> Discoverer::askHost(const NodeId& node)
{
    const Variables given = m_hosts.variables(node, systems::HostSetting::Source::Cluster);
    return andThen(collectAnswers(m_hosts, node, m_hosts.definition()->discover.answers, given,
                                  kDiscoveryTimeout),
                   [this, node, given](const PollOutput& collected) {
                       QJsonObject answers;
                       for (const auto& [name, answer] : collected.answers) {
                           answers[name] = answer.toJson();
                       }
                       QJsonObject input = answers;
                       input[systems::kPreviousSettings] =
                           m_known[node].findings.isFound ? m_known[node].output.value(u"settings")
                                                          : QJsonValue();
                       return m_hosts.then<Discovered>(
                           m_jq.discover(input, node.value, given),
                           [this, node, answers](const Result<QJsonObject>& output) {
                               const auto taken = output.and_then(
                                   [&](const QJsonObject& of) { return take(node, answers, of); });
                               return taken ? *taken
                                            : Discovered{.answers = answers,
                                                         .output = output.value_or(QJsonObject()),
                                                         .error = taken.error()};
                           });
                   });
}

Async<Discovered> Discoverer::examine(NodeId node)
{
    Async<Discovered> out = m_known[node].waiting.emplace_back().future();
    if (m_known[node].waiting.size() > 1) {
        return out;
    }
    const auto examined = m_throttle.run<Discovered>([this, node] {
        return m_hosts.inTurn<Discovered>(&m_jq, [this, node] { return askHost(node); });
    });
    deliver(examined, &m_jq, [this, node](const Result<Discovered>& result) {
        const auto callers = std::exchange(m_known[node].waiting, {});
        endWaitForKinds();
        for (const Resolver<Discovered>& caller : callers) {
            caller.resolve(result);
        }
    });
    return out;
}

/// A poll lists the voters, which depends on the kinds of the other hosts.
Async<bool> Discoverer::waitForKinds()
{
    const Resolver<bool> out = m_waitingForKinds.emplace_back();
    const qint64 turns = 1 + qint64(m_known.size() / kDiscoveriesAtOnceMax);
    QTimer::singleShot(Millis(kKindsWait * turns), &m_jq, [out] { out.resolve(true); });
    endWaitForKinds();
    return out.future();
}

void Discoverer::endWaitForKinds()
{
    if (m_hosts.definition()->kinds.empty() || !isBusy()) {
        for (const Resolver<bool>& poll : std::exchange(m_waitingForKinds, {})) {
            poll.resolve(true);
        }
    }
}

Async<bool> Discoverer::beforePoll(const NodeId& node)
{
    if (m_hosts.definition()->discover.jq.isEmpty() || !m_known[node].output.isEmpty()) {
        return ready<bool>(true);
    }
    return andThen(discover(node), [this](const Discovered&) { return waitForKinds(); });
}

Async<bool> Discoverer::afterPoll(const NodeId& node, const Trial& trial)
{
    Known& known = m_known[node];
    const Variables before = m_hosts.variables(node);
    const bool isReady = trial.observation && trial.observation->self.state == NodeState::Ready;
    // Examining takes seconds, in which the node would still be shown as ready.
    const bool hasJustFailed =
        std::exchange(known.wasReady, isReady) && trial.observation && !isReady;
    const bool restarts = !isReady && m_hosts.now() < known.restartsUntil;
    if ((hasJustFailed || restarts) && !known.isExpired) {
        return ready<bool>(false);
    }
    const QString state = stateOf(node, isReady ? trial.observation->self.bootId : QString());
    const QString kind = trial.output[kKindSetting].toString(known.polledKind);
    const bool isFresh = known.examinedAt && known.state.isEmpty();
    // While the service fails, what has vanished may be the cause, and must not be forgotten.
    const bool isOld = isReady && trial.observation->self.service.serving.value_or(true)
                       && m_hosts.now() - known.foundAt >= kFindingsAgeMax && !m_throttle.isFull();
    const bool isDue =
        isOld || (!isFresh && known.state != state)
        || (!isReady
            && (!known.examinedAt || m_hosts.now() - *known.examinedAt >= kRediscoverAfter));
    const auto finish = [this, node, before, state, kind]() -> Result<bool> {
        if (Known& now = m_known[node]; now.state != state || now.polledKind != kind) {
            now.state = state;
            now.polledKind = kind;
            m_hosts.forgetVariables(node);
            store(node);
        }
        return m_hosts.variables(node) != before;
    };
    if (m_hosts.definition()->discover.jq.isEmpty() || !(known.isExpired || isDue)) {
        return ready<bool>(finish());
    }
    return andThen(discover(node), [finish](const Discovered&) { return finish(); });
}

QString Discoverer::stateOf(const NodeId& node, const QString& instance) const
{
    const QByteArray given =
        assignments(m_hosts.variables(node, systems::HostSetting::Source::Cluster));
    return QString::fromLatin1(
        QCryptographicHash::hash(m_hosts.definition()->digest + given + instance.toUtf8(),
                                 QCryptographicHash::Sha256)
            .toHex());
}

bool Discoverer::wasJustExamined(const Known& known) const
{
    return known.examinedAt && !known.isOutdated
           && m_hosts.now() - *known.examinedAt < m_request.findingsFresh;
}

void Discoverer::outdate()
{
    for (auto& [node, known] : m_known) {
        known.isOutdated = true;
    }
}

void Discoverer::expire()
{
    for (auto& [node, known] : m_known) {
        known.isExpired = !wasJustExamined(known);
    }
}

void Discoverer::noteRestart(const NodeId& node, bool isUnderWay)
{
    m_known[node].restartsUntil = isUnderWay ? m_hosts.now() + kRestartReportLife : TimePoint();
}

Async<bool> Discoverer::refresh(const NodeId& node)
{
    if (m_hosts.definition()->discover.jq.isEmpty() || wasJustExamined(m_known[node])) {
        return ready<bool>(true);
    }
    return m_hosts.then<bool>(discover(node), [](const Result<Discovered>& found) {
        return Result<bool>(found.has_value());
    });
}

bool Discoverer::isBusy() const
{
    return std::ranges::any_of(m_known,
                               [](const auto& entry) { return !entry.second.waiting.empty(); });
}

} // namespace quorate::platform::described
