// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/commands/HostTrial.h"

#include "core/platform/feature/Metering.h"
#include "core/platform/feature/Trials.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace quorate::ctl {
namespace {

Text verdictOf(const Observation& observation)
{
    const NodeSelf& self = observation.self;
    TextList parts{self.state == NodeState::Ready ? Text::tr("%1 is ready").arg(self.name)
                                                  : Text::tr("%1 is not ready").arg(self.name)};
    if (!self.version.isNull()) {
        parts.append(Text::tr("it runs version %1").arg(self.version.toString()));
    }
    if (self.leader) {
        parts.append(Text::tr("it is the leader"));
    }
    if (!self.roles.isEmpty()) {
        parts.append(Text::tr("its roles are %1").arg(self.roles.join(QStringLiteral(", "))));
    }
    std::ranges::transform(self.conditions, std::back_inserter(parts), &Condition::text);
    return Text::join(parts, "; ");
}

void printTrial(const platform::Trial& trial)
{
    for (auto it = trial.answers.begin(); it != trial.answers.end(); ++it) {
        const QJsonValue answer = *it;
        if (answer[QLatin1String("ok")].isUndefined()) { // from the platform that `observe` names
            printHead(Text::tr("Response %1").arg(it.key()));
            printLines(QString::fromUtf8(QJsonDocument(answer.toObject()).toJson()).trimmed());
            continue;
        }
        const QJsonValue status = answer[QLatin1String("status")];
        printHead(status.isNull()
                      ? Text::tr("Response %1: none received").arg(it.key())
                      : Text::tr("Response %1: status %2").arg(it.key()).arg(status.toInt()));
        for (const char* part : {"text", "error"}) {
            if (const QString text = answer[QLatin1String(part)].toString().trimmed();
                !text.isEmpty()) {
                printLines(text);
            }
        }
    }
    if (!trial.output.isEmpty()) {
        printHead(Text::tr("jq result"));
        printLines(QString::fromUtf8(QJsonDocument(trial.output).toJson()).trimmed());
    }
    printHead(Text::tr("Verdict"));
    print(trial.observation ? verdictOf(*trial.observation) : trial.observation.error().message);
}

QJsonArray sessionsJson(const std::vector<platform::LiveSession>& sessions)
{
    QJsonArray list;
    for (const platform::LiveSession& each : sessions) {
        list.append(QJsonObject{{QStringLiteral("id"), each.id},
                                {QStringLiteral("user"), each.user},
                                {QStringLiteral("address"), each.address},
                                {QStringLiteral("host"), each.host},
                                {QStringLiteral("since"), toIso(each.since)}});
    }
    return list;
}

/// Polls one host once, or several times over the same connection.
class HostTrial final : public QObject {
public:
    HostTrial(Session& session, std::shared_ptr<platform::Platform> platform, NodeId node,
              int repeats)
        : QObject(&session)
        , m_session(session)
        , m_platform(std::move(platform))
        , m_node(std::move(node))
        , m_left(repeats)
    {}

    void poll()
    {
        const auto ask = [this](platform::Trials& trials) { return trials.trial(m_node); };
        m_session.whenReady<platform::Trial>(
            platform::askOffered<platform::Trials>(*m_platform, ask),
            [this, since = m_session.now()](const platform::Trial& trial) {
                m_times.push_back(m_session.now() - since);
                m_left-- > 0 ? poll() : askSessions(trial);
            });
    }

private:
    using Sessions = Result<std::vector<platform::LiveSession>>;

    /// No other command reaches a definition's `sessions`.
    void askSessions(const platform::Trial& trial)
    {
        const auto metering = m_platform->offered<platform::Metering>();
        if (!metering) {
            finish(trial, std::nullopt);
            return;
        }
        deliver((*metering)->sessionsNow({}), this,
                [this, trial](const Sessions& sessions) { finish(trial, sessions); });
    }

    void finish(const platform::Trial& trial, const std::optional<Sessions>& sessions)
    {
        m_times.erase(m_times.begin()); // it includes the login
        std::ranges::sort(m_times);
        const QJsonValue median = m_times.empty()
                                      ? QJsonValue()
                                      : QJsonValue(qint64(m_times[m_times.size() / 2].count()));
        const bool isReady = trial.observation && trial.observation->self.state == NodeState::Ready;
        if (m_session.arguments().json()) {
            printJson(
                {{QStringLiteral("answers"), trial.answers},
                 {QStringLiteral("output"), trial.output},
                 {QStringLiteral("valid"), trial.observation.has_value()},
                 {QStringLiteral("ready"), isReady},
                 {QStringLiteral("verdict"), (trial.observation ? verdictOf(*trial.observation)
                                                                : trial.observation.error().message)
                                                 .english()},
                 {QStringLiteral("sessions"),
                  sessions && *sessions ? QJsonValue(sessionsJson(**sessions)) : QJsonValue()},
                 {QStringLiteral("medianPollMs"), median}});
        } else {
            printTrial(trial);
            if (sessions && *sessions) {
                print(Text::tr("Active sessions: %1").arg((*sessions)->size()));
            }
            if (!median.isNull()) {
                print(Text::tr("Median poll time: %1 ms").arg(median.toInteger()));
            }
        }
        if (sessions && !*sessions) {
            printError(
                Text::tr("The active sessions cannot be read: %1").arg(sessions->error().message));
        }
        m_session.end(isReady ? kDone : kRefused);
    }

    Session& m_session;
    std::shared_ptr<platform::Platform> m_platform;
    NodeId m_node;
    int m_left;
    std::vector<Millis> m_times;
};

} // namespace

void tryHost(Session& session, std::shared_ptr<platform::Platform> platform, const NodeId& node,
             int repeats)
{
    (new HostTrial(session, std::move(platform), node, repeats))->poll();
}

} // namespace quorate::ctl
