// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/alert/Alerts.h"

#include "core/base/Log.h"
#include "core/base/Retry.h"
#include "core/certificate/Request.h"
#include "core/net/HttpClient.h"
#include "core/service/alert/AlertCommand.h"
#include "core/service/alert/RunAlert.h"
#include "core/service/alert/Webhook.h"
#include "core/service/certificate/AddedAuthorities.h"

#include <QCryptographicHash>
#include <QJsonDocument>
#include <QJsonObject>
#include <QPointer>
#include <QProcess>
#include <QSslConfiguration>
#include <QTimer>

#include <algorithm>

namespace quorate::service {
namespace {

const QString kToldKey = QStringLiteral("alerts/told");
const QString kStopKey = QStringLiteral("alerts/stop-told");
const QString kOpenKey = QStringLiteral("alerts/open");
/// While alerts are open, they are saved this often, and those that are owed are posted again.
constexpr Millis kFollowUpInterval = std::chrono::minutes(1);
/// After a longer time in which nobody watched, the same trouble may be a new event.
constexpr Millis kUnwatchedMax = std::chrono::minutes(5);
/// The network may be the very thing that has just failed: docs/limits.md.
constexpr RetryPolicy kWebhookRetry{
    .attemptsMax = 3, .delayFirst = Seconds(5), .delayMax = Seconds(10)};
constexpr qsizetype kRoutingKeySize = 32;

Result<void> judgeSettings(const AlertSettings& settings)
{
    const QString address =
        StoredWebhook::isAbridged(settings.webhook) ? QString() : settings.webhook;
    const QUrl url(address, QUrl::StrictMode);
    const bool isHttps = url.isValid() && url.scheme() == QLatin1String("https")
                         && !url.host().isEmpty() && url.userInfo().isEmpty();
    if (!address.isEmpty() && !isHttps) {
        return fail(ErrorKind::Validation, QStringLiteral("bad-webhook"),
                    Text::tr("\"%1\" is not a valid HTTPS address").arg(settings.webhook),
                    Text::tr("Use the form https://host/path, without a user name or password"));
    }
    if (isHttps && settings.format == WebhookFormat::PagerDuty
        && settings.routingKey.size() != kRoutingKeySize) {
        return fail(ErrorKind::Validation, QStringLiteral("bad-routing-key"),
                    Text::tr("PagerDuty requires a 32-character integration key"),
                    Text::tr("Copy it from the service's Events API v2 integration"));
    }
    if (!settings.command.isEmpty() && QProcess::splitCommand(settings.command).isEmpty()) {
        return fail(ErrorKind::Validation, QStringLiteral("bad-command"),
                    Text::tr("The command does not specify a program"),
                    Text::tr("Enter a program and its arguments"));
    }
    return {};
}

AlertSettings withWebhook(AlertSettings settings, const WebhookSecrets& webhook)
{
    settings.webhook = webhook.address;
    settings.routingKey = webhook.routingKey;
    return settings;
}

/// Without the webhook.
AlertSettings storedSettings(store::Store& store)
{
    const auto read = [&store](const char* key, const char* fallback) {
        return store.setting(QLatin1String(key), QLatin1String(fallback)).value_or(QString());
    };
    return {.notification = read("alerts/notification", "yes") == QLatin1String("yes"),
            .sound = read("alerts/sound", "no") == QLatin1String("yes"),
            .command = read("alerts/command", ""),
            .format = webhookFormatFrom(read("alerts/format", "")),
            .reportsResolved = read("alerts/resolved", "no") == QLatin1String("yes"),
            .reportsUpdates = read("alerts/updates", "no") == QLatin1String("yes")};
}

AlertNews::Told readTold(store::Store& store)
{
    AlertNews::Told told;
    const QJsonObject kept =
        QJsonDocument::fromJson(store.setting(kToldKey, {}).value_or(QString()).toUtf8()).object();
    for (auto entry = kept.begin(); entry != kept.end(); ++entry) {
        if (const auto at = fromIso(entry.value().toString())) {
            told[entry.key()] = *at;
        }
    }
    return told;
}

QString toldText(const AlertNews::Told& told)
{
    QJsonObject object;
    for (const auto& [id, at] : told) {
        object.insert(id, toIso(at));
    }
    return QString::fromUtf8(QJsonDocument(object).toJson(QJsonDocument::Compact));
}

/// Success, or all errors merged into one.
Result<bool> joined(const std::vector<Result<bool>>& answers)
{
    std::optional<Error> error;
    for (const Result<bool>& answer : answers) {
        if (!answer && error) {
            error->message = Text::join({error->message, answer.error().message}, ". ");
        } else if (!answer) {
            error = answer.error();
        }
    }
    return error ? Result<bool>(fail(*std::move(error))) : Result<bool>(true);
}

} // namespace

Alerts::Alerts(store::Store& store, secret::SecretStore& secrets,
               std::shared_ptr<const Clock> clock, net::TrustPolicy trust, QObject* parent)
    : QObject(parent)
    , m_store(store)
    , m_clock(std::move(clock))
    , m_trust(std::move(trust))
    , m_settings(storedSettings(store))
    , m_webhook(store, secrets)
    , m_news(readTold(store))
{
    // The keychain may be locked by the time of an alert.
    deliver(m_webhook.read(), this, [this](const Result<WebhookSecrets>& found) {
        if (!found) {
            note(fail(found.error()), Text::tr("Alerts cannot be posted"));
        }
    });
}

Alerts::Alerts(Attention& attention, store::Store& store, secret::SecretStore& secrets,
               std::shared_ptr<const Clock> clock, net::TrustPolicy trust, QObject* parent)
    : Alerts(store, secrets, std::move(clock), std::move(trust), parent)
{
    m_attention = &attention;
    attention.addSource([alerts = QPointer<Alerts>(this)](const ClusterId& cluster) {
        return alerts && cluster.isEmpty() ? alerts->ownNeeds() : std::vector<Need>();
    });
    connect(&attention, &Attention::changed, this, &Alerts::look);
    takeOver();
}

void Alerts::takeOver()
{
    m_isStandingBy = false;
    const QJsonObject saved =
        QJsonDocument::fromJson(m_store.setting(kOpenKey, {}).value_or(QString()).toUtf8())
            .object();
    m_open = OpenAlerts(saved[u"alerts"].toArray());
    m_news = AlertNews(readTold(m_store));
    if (m_clock->now() - fromIso(saved[u"at"].toString()).value_or(TimePoint{}) < kUnwatchedMax) {
        for (const Need& need : m_open.needs()) {
            m_news.know(need);
        }
    }
    // Deferred, so that alerts pending at startup are sent once the GUI is listening.
    QTimer::singleShot(0, this, &Alerts::look);
}

void Alerts::saveOpen()
{
    m_followedUpAt = m_clock->now();
    const QJsonObject saved{{QStringLiteral("at"), toIso(m_followedUpAt)},
                            {QStringLiteral("alerts"), m_open.toJson()}};
    log::warnIfFailed(m_store.setSetting(
        kOpenKey, QString::fromUtf8(QJsonDocument(saved).toJson(QJsonDocument::Compact))));
}

void Alerts::followUp(const OpenAlerts::IsOver& isOver)
{
    const TimePoint now = m_clock->now();
    const std::vector<Need> resolved = m_open.takeResolved(m_attention->needs(), isOver, now);
    for (const Need& need : resolved) {
        m_news.forget(need);
    }
    const bool isDue = !m_open.needs().empty() && now - m_followedUpAt >= kFollowUpInterval;
    if (m_isStandingBy || (resolved.empty() && !isDue)) {
        return;
    }
    rereadSettings();
    AlertSettings channels = settings();
    if (!channels.reportsResolved && !m_reportsResolved) { // a released script would page again
        channels.command.clear();
        if (channels.format == WebhookFormat::Generic) {
            channels.webhook.clear();
        }
    }
    for (const Need& need : resolved) {
        Q_EMIT reported({need, now});
        report({need, now}, channels);
    }
    saveOpen();
    channels = settings();
    channels.command.clear();
    for (const Need& need : m_open.takeOwed()) {
        report({need}, channels);
    }
}

/// Another process may have changed them.
void Alerts::rereadSettings()
{
    m_settings = storedSettings(m_store);
    m_webhook.followStore();
}

Alerts::~Alerts() { m_stop.request_stop(); }

AlertSettings Alerts::settings() const
{
    return m_unsaved.value_or(withWebhook(m_settings, m_webhook.known()));
}

Result<void> Alerts::useSettings(const AlertSettings& settings)
{
    return judgeSettings(settings).map([&] { m_unsaved = settings; });
}

void Alerts::announce(const RunViewPtr& before, const RunViewPtr& now)
{
    std::optional<Need> need = runAlert(before.get(), *now);
    if (need
        && (m_attention == nullptr
            || (need->kind != Need::Kind::Run && now->window.earliestStart))) {
        need->since = need->since.value_or(m_clock->now());
        tell(*need);
    }
}

Async<bool> Alerts::delivered()
{
    return m_sending == 0 ? ready<bool>(true) : m_awaitingDelivery.emplace_back().future();
}

Result<void> Alerts::setSettings(const AlertSettings& settings)
{
    if (auto judged = judgeSettings(settings); !judged) {
        return judged;
    }
    const auto word = [](bool on) { return on ? QStringLiteral("yes") : QStringLiteral("no"); };
    for (const auto& [key, value] :
         {std::pair{QStringLiteral("alerts/notification"), word(settings.notification)},
          std::pair{QStringLiteral("alerts/sound"), word(settings.sound)},
          std::pair{QStringLiteral("alerts/resolved"), word(settings.reportsResolved)},
          std::pair{QStringLiteral("alerts/updates"), word(settings.reportsUpdates)},
          std::pair{QStringLiteral("alerts/command"), settings.command},
          std::pair{QStringLiteral("alerts/format"), toString(settings.format)}}) {
        if (auto kept = m_store.setSetting(key, value); !kept) {
            return kept;
        }
    }
    m_settings = settings;
    if (StoredWebhook::isAbridged(settings.webhook)) {
        return {};
    }
    note(true, {}); // a problem applied to the old settings
    deliver(
        m_webhook.replace({settings.webhook, settings.routingKey}), this,
        [this](const Result<bool>& saved) {
            if (!saved) {
                note(saved,
                     Text::tr("The webhook was not saved, so it works only until Quorate exits"));
            }
        });
    return {};
}

Async<bool> Alerts::tryOut(const AlertSettings& settings)
{
    if (auto judged = judgeSettings(settings); !judged) {
        return ready<bool>(fail(std::move(judged).error()));
    }
    Need need;
    need.id = kTrial;
    need.severity = Severity::Info;
    need.title = Text::tr("Quorate test alert");
    need.text = Text::tr("This is only a test. No action is needed.");
    need.since = m_clock->now();
    Q_EMIT wanted(need, settings);
    return send({need}, settings);
}

void Alerts::look()
{
    const std::size_t told = m_news.certificates().size();
    const std::vector<Need> fresh = m_news.take(m_attention->needs(), m_clock->now());
    const bool isOfCertificate =
        std::ranges::find(fresh, Need::Kind::Certificate, &Need::kind) != fresh.end();
    if (!m_isStandingBy && (isOfCertificate || told != m_news.certificates().size())) {
        // If saving fails, the alert is merely repeated after the next start.
        (void)m_store.setSetting(kToldKey, toldText(m_news.certificates()));
    }
    for (const Need& need : fresh) {
        m_open.open(need);
    }
    if (!m_isStandingBy && !fresh.empty()) {
        saveOpen();
    }
    for (const Need& need : fresh) {
        if (m_isStandingBy) {
            Q_EMIT wanted(need, settings());
        } else {
            tell(need);
        }
    }
}

void Alerts::remind(const Text& text)
{
    Need need;
    need.kind = Need::Kind::Certificate;
    need.title = Text::tr("Certificates");
    need.text = Text::sentences({text});
    need.since = m_clock->now();
    tell(need);
}

void Alerts::tell(const Need& need)
{
    rereadSettings();
    const AlertSettings now = settings();
    Q_EMIT wanted(need, now);
    Q_EMIT reported({need});
    if (need.kind == Need::Kind::Run) {
        // A watcher of the same data folder also sees the stops that quoratectl announces.
        const QByteArray channels = m_unsaved ? (now.command + now.webhook).toUtf8() : QByteArray();
        const QString stop =
            eventOf(need)
            + QString::fromLatin1(
                QCryptographicHash::hash(channels, QCryptographicHash::Sha256).toHex());
        if (m_attention == nullptr) {
            (void)m_store.setSetting(kStopKey, stop);
        } else if (m_store.setting(kStopKey, {}).value_or(QString()) == stop) {
            (void)m_store.setSetting(kStopKey, QLatin1String(""));
            return;
        }
    }
    report({need}, now);
}

void Alerts::report(const Alert& alert, const AlertSettings& channels)
{
    if (channels.command.isEmpty() && channels.webhook.isEmpty()) {
        return;
    }
    ++m_sending;
    deliver(send(alert, channels), this, [this](const Result<bool>& sent) {
        note(sent, Text::tr("An alert could not be sent"));
        if (--m_sending == 0) {
            for (const Resolver<bool>& waiting : std::exchange(m_awaitingDelivery, {})) {
                waiting.resolve(true);
            }
        }
    });
}

void Alerts::note(const Result<bool>& sent, const Text& title)
{
    m_problemTitle = title;
    if (!sent) {
        log::failure(sent.error());
        Q_EMIT failed(sent.error());
    }
    if (!sent || m_problem) {
        m_problem = sent ? std::nullopt : std::optional(sent.error());
        if (m_attention != nullptr) {
            m_attention->look();
        }
    }
}

/// The need for an undelivered alert. It belongs to no cluster.
std::vector<Need> Alerts::ownNeeds() const
{
    if (!m_problem) {
        return {};
    }
    Need need;
    need.id = QStringLiteral("alert-not-sent");
    need.clusterName = QStringLiteral("Quorate");
    need.title = m_problemTitle;
    need.text = Text::sentences({m_problem->message});
    need.action = Text::tr("Alert settings…");
    need.target = QStringLiteral("alerts");
    return {need};
}

Async<bool> Alerts::send(const Alert& alert, const AlertSettings& settings)
{
    std::vector<Async<bool>> ways;
    if (!settings.command.isEmpty()) {
        ways.push_back(runAlertCommand(settings.command, alert, this));
    }
    if (StoredWebhook::isAbridged(settings.webhook)) {
        ways.push_back(
            andThen(m_webhook.read(), [this, alert, settings](const WebhookSecrets& found) {
                return post(alert, withWebhook(settings, found));
            }));
    } else if (!settings.webhook.isEmpty()) {
        ways.push_back(post(alert, settings));
    }
    const Resolver<bool> out;
    all<bool>(std::move(ways)).then([out](const std::vector<Result<bool>>& answers) {
        out.resolve(joined(answers));
    });
    return out.future();
}

Async<bool> Alerts::post(const Alert& alert, const AlertSettings& settings)
{
    net::TrustPolicy trust = m_trust;
    if (const auto added = addedAuthorities(m_store); !added.empty()) {
        trust.findRoot = os::rootFinder();
        trust.authorities += QSslConfiguration::systemCaCertificates()
                             + QSslCertificate::fromData(certificate::chainPem(added));
    }
    if (!m_http || m_http->policy() != trust) {
        m_http = std::make_unique<net::HttpClient>(trust, m_clock);
    }
    net::HttpRequest request;
    request.method = "POST";
    request.url = webhookUrl(alert.need, settings);
    request.secretPath = true;
    request.body = webhookBody(alert, settings);
    // The same key for every attempt, so the receiver can drop duplicates.
    request.idempotencyKey = QString::fromLatin1(
        QCryptographicHash::hash(request.body, QCryptographicHash::Sha256).toHex());
    const bool isTrial = alert.need.id == kTrial; // the user is waiting for the result
    const RetryPolicy policy = isTrial ? RetryPolicy{.attemptsMax = 1} : kWebhookRetry;
    auto sent = retry(
        policy, [this, request] { return m_http->send(request, {}); }, m_stop.get_token());
    const Resolver<bool> out;
    quorate::detail::onAnswer<net::HttpResponse>(
        std::move(sent), [out, alert, self = QPointer(this),
                          host = request.url.host()](Result<net::HttpResponse> answer) {
            if (answer) {
                out.resolve(true);
                return;
            }
            if (self) {
                self->m_open.owe(alert.need);
            }
            // The URL may be a secret, so name only the host.
            Error error = std::move(answer).error();
            error.endpoint.clear();
            if (error.code == QLatin1String("certificate-unknown")) {
                error.message = Text::tr("Its certificate was not issued by a trusted CA");
                error.cure = Text::tr("Add the CA on the Certificates tab");
            }
            error.message = Text::tr("The webhook at %1 failed: %2").arg(host, error.message);
            out.resolve(fail(std::move(error)));
        });
    return out.future();
}

} // namespace quorate::service
