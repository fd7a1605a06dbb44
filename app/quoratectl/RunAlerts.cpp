// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/RunAlerts.h"

#include "app/quoratectl/Commands.h"
#include "core/service/alert/Webhook.h"

#include <QTimer>

namespace quorate::ctl {
namespace {

constexpr Millis kHurriedAlert = Seconds(2); ///< `run cancel --now` must end within 5 s

/// A server has no window to configure alerts in, and no keychain for a webhook.
Result<void> useAlertVariables(service::Alerts& alerts)
{
    const QString webhook = qEnvironmentVariable("QUORATE_ALERT_WEBHOOK");
    const service::AlertSettings given{
        .command = qEnvironmentVariable("QUORATE_ALERT_COMMAND"),
        .webhook = webhook,
        .format = service::webhookFormatAt(webhook).value_or(service::WebhookFormat::Generic),
        .routingKey = qEnvironmentVariable("QUORATE_ALERT_ROUTING_KEY")};
    return given.command.isEmpty() && webhook.isEmpty() ? Result<void>()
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
    // Set up on first use, so that other commands leave the keychain alone.
    auto announce = [&session, isSetUp = false](const service::RunViewPtr& before,
                                                const service::RunViewPtr& now) mutable {
        service::Alerts& alerts = session.services().runAlerts();
        if (!std::exchange(isSetUp, true)) {
            setUpAlerts(session, alerts, now->waitsUntil && !before).or_else(warnOfAlerts);
        }
        alerts.announce(before, now);
    };
    QObject::connect(&session.services().runs(), &service::RunService::runDriven, &session,
                     announce);
}

void endAfterAlerts(Session& session, int code)
{
    deliver(session.services().runAlerts().delivered(), &session,
            [&session, code](const Result<bool>&) { session.end(code); });
    if (session.arguments().has("--now")) {
        QTimer::singleShot(kHurriedAlert, &session, [&session, code] { session.end(code); });
    }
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
