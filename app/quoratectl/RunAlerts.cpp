// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/RunAlerts.h"

#include "app/quoratectl/Commands.h"
#include "app/quoratectl/UndoneWork.h"
#include "core/service/alert/Alerts.h"
#include "core/service/alert/Webhook.h"
#include "core/service/plan/UpdateNotices.h"

#include <QCoreApplication>
#include <QTimer>

namespace quorate::ctl {
namespace {

constexpr Millis kHurriedAlert = Seconds(2); ///< `run cancel --now` must end within 5 s

/// A server has no window to configure alerts in, and no keychain for a webhook.
service::AlertSettings alertVariables()
{
    const QString webhook = qEnvironmentVariable("QUORATE_ALERT_WEBHOOK");
    return {.command = qEnvironmentVariable("QUORATE_ALERT_COMMAND"),
            .webhook = webhook,
            .format = service::webhookFormatAt(webhook).value_or(service::WebhookFormat::Generic),
            .routingKey = qEnvironmentVariable("QUORATE_ALERT_ROUTING_KEY")};
}

Result<void> useAlertVariables(service::Alerts& alerts)
{
    const service::AlertSettings given = alertVariables();
    return given.command.isEmpty() && given.webhook.isEmpty() ? Result<void>()
                                                              : alerts.useSettings(given);
}

Result<void> checkAlertChannel(const service::AlertSettings& settings)
{
    if (settings.command.isEmpty() && settings.webhook.isEmpty()) {
        return fail(ErrorKind::Precondition, QStringLiteral("no-alerts"),
                    Text::tr("No alert command or webhook is configured"),
                    Text::tr("Set QUORATE_ALERT_COMMAND or QUORATE_ALERT_WEBHOOK"));
    }
    return {};
}

void warnOfAlerts(const Error& error)
{
    printError(Text::tr("Warning: alerts cannot be sent. %1")
                   .arg(Text::sentences({error.message, error.cure})));
}

void sendTestAlert(Session& session)
{
    service::Alerts& alerts = session.services().runAlerts();
    const auto usable =
        useAlertVariables(alerts).and_then([&] { return checkAlertChannel(alerts.settings()); });
    if (!usable) {
        session.endWith(usable.error());
        return;
    }
    session.whenReady<bool>(alerts.tryOut(alerts.settings()), [&session](bool) {
        if (session.arguments().json()) {
            printJson({{QStringLiteral("sent"), true}});
        } else {
            print(Text::tr("The test alert was sent."));
        }
        session.end(kDone);
    });
}

/// The alerts of one command.
class Announcer final : public QObject {
public:
    explicit Announcer(Session& session)
        : QObject(&session)
        , m_session(session)
    {}

    void announce(const service::RunViewPtr& before, const service::RunViewPtr& now)
    {
        m_run = now;
        alerts(now->waitsUntil && !before).announce(before, now);
        const auto need = undoneByRun(m_session.arguments(), *now);
        if (need && !(before && before->hasBlockedFix)) {
            alerts().raise(*need);
        }
    }

    /// Reports work that is left undone, or resolves the earlier reports.
    Async<bool> conclude(int code, const std::optional<Error>& error)
    {
        // Updates that only may be security fixes are not known to be undone work.
        if (code == kDone || (error && error->code == service::kUnclassified)) {
            for (const QString& id : doneWorkOf(m_session)) {
                alerts().resolve(id);
            }
            return alerts().delivered();
        }
        const bool hasRunAlerted =
            m_run && (m_run->hasBlockedFix || (!error && m_run->phase != run::RunPhase::Succeeded));
        const auto need = hasRunAlerted ? std::nullopt : undoneWorkOf(m_session, error);
        if (!need) {
            return ready<bool>(true);
        }
        alerts().raise(*need);
        return alerts().delivered();
    }

private:
    /// Set up on first use, so that other commands leave the keychain alone.
    service::Alerts& alerts(bool isUnattended = false)
    {
        service::Alerts& alerts = m_session.services().runAlerts();
        if (!std::exchange(m_isSetUp, true)) {
            setUpAlerts(m_session, alerts, isUnattended).or_else(warnOfAlerts);
        }
        return alerts;
    }

    Session& m_session;
    service::RunViewPtr m_run;
    bool m_isSetUp = false;
};

} // namespace

Result<void> setUpAlerts(Session& session, service::Alerts& alerts, bool isUnattended)
{
    QObject::connect(&alerts, &service::Alerts::failed, &session, warnOfAlerts);
    return useAlertVariables(alerts).map([&] {
        if (isUnattended) {
            checkAlertChannel(alerts.settings()).or_else(warnOfAlerts);
        }
    });
}

void announceRuns(Session& session)
{
    auto* announcer = new Announcer(session);
    QObject::connect(&session.services().runs(), &service::RunService::runDriven, announcer,
                     &Announcer::announce);
    if (isUnattendedWork(session.arguments())) {
        session.setLastStep(std::bind_front(&Announcer::conclude, announcer));
    }
}

void alertWithoutStore(const Arguments& arguments, const Error& error)
{
    const service::AlertSettings settings = alertVariables();
    if (!isUnattendedWork(arguments) || !service::checkAlertSettings(settings)) {
        return;
    }
    const auto clock = std::make_shared<const SystemClock>();
    service::Alert alert{.need = undoneWork(arguments, error), .key = service::uniqueAlertId()};
    alert.need.id = service::undoneWorkId({}, arguments.command());
    alert.need.since = clock->now();
    service::Courier courier(clock);
    deliver(courier.send(alert, settings, {}), &courier, [](const Result<bool>& sent) {
        sent.or_else(warnOfAlerts);
        QCoreApplication::quit();
    });
    QCoreApplication::exec();
}

void endAfterAlerts(Session& session, int code)
{
    deliver(session.services().runAlerts().delivered(), &session,
            [&session, code](const Result<bool>&) { session.end(code); });
    if (session.arguments().has("--now")) {
        QTimer::singleShot(kHurriedAlert, &session, [&session, code] { session.end(code); });
    }
}

void endAfterRun(Session& session, const run::RunView& run, int code)
{
    if (!run.hasBlockedFix || session.arguments().command() != u"patch") {
        endAfterAlerts(session, code);
        return;
    }
    deliver(session.services().runAlerts().delivered(), &session,
            [&session, error = service::blockedFixError(run.cause)](const Result<bool>&) {
                session.endWith(error);
            });
}

Commands alertCommands()
{
    return {{"alerts test",
             "",
             Text::tr("Send a test alert, as a run would"),
             {},
             inSession(sendTestAlert)}};
}

} // namespace quorate::ctl
