// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/net/TrustStore.h"
#include "core/service/alert/OpenAlerts.h"
#include "core/service/alert/StoredWebhook.h"

#include <stop_token>

namespace quorate::net {
class HttpClient;
}

namespace quorate::service {

enum class WebhookFormat { Generic, Slack, Teams, PagerDuty };

/// How the user wants to be alerted outside the window.
struct AlertSettings {
    bool notification = true;
    bool sound = false;
    QString command{}; ///< a program with its arguments: see runAlertCommand
    QString webhook{}; ///< https address that the alert is posted to
    WebhookFormat format = WebhookFormat::Generic;
    QString routingKey{}; ///< PagerDuty's integration key
    /// The command and a generic webhook also learn that an alert is resolved. The other formats
    /// always do.
    bool reportsResolved = false;
    bool reportsUpdates = false; ///< new versions, security updates and needed reboots are alerts
    bool operator==(const AlertSettings&) const = default;
};

/// Sends the alerts found by AlertNews. The GUI handles `wanted` to show the notification and play
/// the sound. A failed command or webhook becomes a need itself. Lives on the GUI thread and must
/// exist for as long as `attention` is in use.
class Alerts final : public QObject {
    Q_OBJECT
public:
    static constexpr QLatin1String kTrial{"trial"}; ///< need id of a test alert

    /// `trust` applies to the webhook; the default is the system's authorities.
    Alerts(Attention& attention, store::Store& store, secret::SecretStore& secrets,
           std::shared_ptr<const Clock> clock, net::TrustPolicy trust = {},
           QObject* parent = nullptr);
    /// Watches no cluster, only the runs of `announce`.
    Alerts(store::Store& store, secret::SecretStore& secrets, std::shared_ptr<const Clock> clock,
           net::TrustPolicy trust = {}, QObject* parent = nullptr);
    ~Alerts() override;
    /// Another process sends the alerts of `attention`. This one only emits `wanted`.
    void standBy() { m_isStandingBy = true; }
    /// That process has ended.
    void takeOver();
    /// Call it every few seconds: reports what is over, and repeats what the webhook did not get.
    void followUp(const OpenAlerts::IsOver& isOver);
    /// From now on, behaves as if `reportsResolved` were set.
    void reportResolved() { m_reportsResolved = true; }
    /// Likewise for `reportsUpdates`.
    void reportUpdates() { m_reportsUpdates = true; }
    [[nodiscard]] bool reportsUpdates() const
    {
        return m_reportsUpdates || m_settings.reportsUpdates;
    }
    /// For RunService::runDriven: announces a run's start, stops and end. With an Attention, which
    /// reports every stop, that is only done for scheduled runs.
    void announce(const RunViewPtr& before, const RunViewPtr& now);
    /// Resolves once no alert is on its way.
    [[nodiscard]] Async<bool> delivered();
    /// Like setSettings, but for this process only.
    [[nodiscard]] Result<void> useSettings(const AlertSettings& settings);
    /// The webhook is abridged until the keychain has answered. In that form it means "unchanged".
    [[nodiscard]] AlertSettings settings() const;
    /// Errors: Validation "bad-command", "bad-webhook"; Storage if saving fails.
    [[nodiscard]] Result<void> setSettings(const AlertSettings& settings);
    /// Sends a one-sentence reminder about a certificate that belongs to no cluster.
    void remind(const Text& text);
    /// Sends a test alert through every channel in `settings`, without saving them. Resolves when
    /// the command and the webhook have accepted it.
    [[nodiscard]] Async<bool> tryOut(const AlertSettings& settings);

Q_SIGNALS:
    /// Requests a notification and sound according to `settings`. Also emitted for test alerts.
    void wanted(const quorate::service::Need& need,
                const quorate::service::AlertSettings& settings);
    /// This process reports an alert or its end, even if it has no channel to report it to.
    void reported(const quorate::service::Alert& alert);
    void failed(const quorate::Error& error);

private:
    void look();
    void tell(const Need& need);
    void report(const Alert& alert, const AlertSettings& channels);
    void rereadSettings();
    void saveOpen();
    void note(const Result<bool>& sent, const Text& title);
    [[nodiscard]] std::vector<Need> ownNeeds() const;
    /// Runs the command and calls the webhook.
    [[nodiscard]] Async<bool> send(const Alert& alert, const AlertSettings& settings);
    [[nodiscard]] Async<bool> post(const Alert& alert, const AlertSettings& settings);

    Attention* m_attention = nullptr;
    store::Store& m_store;
    std::shared_ptr<const Clock> m_clock;
    net::TrustPolicy m_trust;
    AlertSettings m_settings;
    std::optional<AlertSettings> m_unsaved;
    int m_sending = 0;
    std::vector<Resolver<bool>> m_awaitingDelivery;
    StoredWebhook m_webhook;
    AlertNews m_news;
    OpenAlerts m_open;
    TimePoint m_followedUpAt{};
    bool m_isStandingBy = false;
    bool m_reportsResolved = false;
    bool m_reportsUpdates = false;
    std::optional<Error> m_problem; ///< nullopt: the latest alert was delivered
    Text m_problemTitle;
    std::unique_ptr<net::HttpClient> m_http; ///< created on the first webhook call
    std::stop_source m_stop;
};

} // namespace quorate::service
