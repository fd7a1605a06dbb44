// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/alert/AlertCommand.h"

#include "core/base/VisibleText.h"
#include "core/os/Os.h"

#include <QJsonObject>
#include <QProcess>
#include <QTimer>

namespace quorate::service {
namespace {

constexpr Millis kCommandLimit = Seconds(60); ///< docs/limits.md
constexpr qsizetype kSaidMax = 300;           ///< last bytes kept from a failed command's output

QString kindText(const Need& need)
{
    switch (need.kind) {
    case Need::Kind::Run: return QStringLiteral("run-waits");
    case Need::Kind::RunStarted: return QStringLiteral("run-started");
    case Need::Kind::RunEnded: return QStringLiteral("run-ended");
    case Need::Kind::Quorum: // only a confirmed loss has severity Error
        if (need.id.startsWith(need.cluster.value + QLatin1String("/service/"))) {
            return QLatin1String(need.severity == Severity::Error ? "not-serving" : "degraded");
        }
        return need.severity == Severity::Error ? QStringLiteral("majority-lost")
                                                : QStringLiteral("out-of-reach");
    case Need::Kind::Node: return QStringLiteral("node-down");
    case Need::Kind::Certificate: return QStringLiteral("certificate-ends");
    case Need::Kind::Updates: return QStringLiteral("updates");
    case Need::Kind::Pool: return QStringLiteral("pool-full");
    case Need::Kind::Access: return QStringLiteral("access");
    case Need::Kind::Obligation: return QStringLiteral("left-to-undo");
    case Need::Kind::Other: break;
    }
    if (need.id == kDroppedAlertsId) {
        return kDroppedAlertsId;
    }
    return QLatin1String(isUndoneWork(need) ? "refused" : "other");
}

/// One run of the command. Deletes itself when the process ends.
class CommandRun final : public QObject {
public:
    CommandRun(const QString& command, QObject* owner)
        : QObject(owner)
        , m_words(QProcess::splitCommand(command))
    {
        m_process.setProcessChannelMode(QProcess::MergedChannels);
        connect(&m_process, &QProcess::readyRead, this, &CommandRun::listen);
        connect(&m_process, &QProcess::errorOccurred, this, [this](QProcess::ProcessError error) {
            if (error == QProcess::FailedToStart) { // nothing else will be reported
                end(m_process.errorString());
            }
        });
        connect(&m_process, &QProcess::finished, this,
                [this](int code, QProcess::ExitStatus how) { onFinished(code, how); });
    }
    ~CommandRun() override
    {
        m_process.disconnect(this);
        os::killGroup(m_process);
        m_out.resolve(fail(cancelledError()));
    }

    [[nodiscard]] Async<bool> start(const Alert& alert)
    {
        const Async<bool> answer = m_out.future();
        if (m_words.isEmpty()) {
            end(Text::tr("no program is specified"));
            return answer;
        }
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        const QJsonObject facts = alertFacts(alert);
        for (auto fact = facts.begin(); fact != facts.end(); ++fact) {
            environment.insert(QStringLiteral("QUORATE_ALERT_") + fact.key().toUpper(),
                               visibleText(fact.value().toVariant().toString()));
        }
        m_process.setProcessEnvironment(environment);
        os::giveOwnGroup(m_process);
        QTimer::singleShot(kCommandLimit, this, [this] {
            m_isLate = true;
            os::killGroup(m_process);
        });
        m_process.start(m_words.front(), m_words.mid(1));
        m_process.write(toJson(alert) + '\n');
        m_process.closeWriteChannel();
        return answer;
    }

private:
    void listen() { m_said = (m_said + m_process.readAll()).right(kSaidMax); }

    void onFinished(int code, QProcess::ExitStatus how)
    {
        listen();
        const QString said = visibleText(QString::fromUtf8(m_said).simplified());
        if (m_isLate) {
            end(Text::tr("it timed out after %1").arg(toDurationText(kCommandLimit)));
        } else if (how == QProcess::NormalExit && code == 0) {
            end({});
        } else if (!said.isEmpty()) {
            end(said);
        } else {
            end(how == QProcess::NormalExit ? Text::tr("it exited with code %1").arg(code)
                                            : Text::tr("it crashed"));
        }
    }

    void end(const Text& problem)
    {
        deleteLater();
        m_out.resolve(
            problem.isEmpty()
                ? Result<bool>(true)
                : fail(
                    ErrorKind::Server, QStringLiteral("alert-command"),
                    Text::tr("The alert command %1 failed: %2").arg(m_words.value(0), problem),
                    Text::tr(
                        "Test the command in a terminal, then correct it in the alert settings")));
    }

    QStringList m_words;
    QProcess m_process;
    QByteArray m_said;
    bool m_isLate = false;
    Resolver<bool> m_out;
};

} // namespace

QJsonObject alertFacts(const Alert& alert)
{
    const Need need = asShown(alert);
    QJsonObject facts{{QStringLiteral("kind"), kindText(alert.need)},
                      {QStringLiteral("cluster"), need.clusterName},
                      {QStringLiteral("severity"), toString(need.severity)},
                      {QStringLiteral("title"), need.title.english()},
                      {QStringLiteral("text"), wholeText(need).english()},
                      {QStringLiteral("since"), need.since ? toIso(*need.since) : QString()}};
    if (!alert.key.isEmpty()) {
        facts[u"key"] = alert.key;
    }
    if (!alert.lateness.isEmpty()) {
        facts[u"late"] = true;
    }
    if (alert.resolvedAt) {
        facts[u"resolves"] = kindText(alert.need);
        facts[u"kind"] = QStringLiteral("resolved");
        facts[u"resolved"] = true;
        facts[u"resolvedAt"] = toIso(*alert.resolvedAt);
    }
    return facts;
}

QByteArray toJson(const Alert& alert) { return visibleJson(alertFacts(alert)); }

Async<bool> runAlertCommand(const QString& command, const Alert& alert, QObject* owner)
{
    return (new CommandRun(command, owner))->start(alert); // deleted when done, or with `owner`
}

} // namespace quorate::service
