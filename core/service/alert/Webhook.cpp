// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/alert/Webhook.h"

#include "core/base/VisibleText.h"
#include "core/service/alert/AlertCommand.h"

#include <QJsonArray>
#include <QUrl>

#include <array>

namespace quorate::service {
namespace {

constexpr std::array kWebhookNames{"generic", "slack", "teams", "pagerduty"};
constexpr qsizetype kPagerSummaryMax = 1024; ///< PagerDuty's limit

/// An incoming webhook's message. Slack wants exactly these three characters escaped.
QJsonObject slackMessage(QString text)
{
    text.replace(u'&', QStringLiteral("&amp;"))
        .replace(u'<', QStringLiteral("&lt;"))
        .replace(u'>', QStringLiteral("&gt;"));
    return {{QStringLiteral("text"), text}, {QStringLiteral("mrkdwn"), false}};
}

/// A paragraph of an Adaptive Card. Unlike a TextBlock, a TextRun is not read as Markdown.
QJsonObject cardParagraph(const Text& text, const QString& weight)
{
    const QJsonObject run{{QStringLiteral("type"), QStringLiteral("TextRun")},
                          {QStringLiteral("text"), visibleText(text.english())},
                          {QStringLiteral("weight"), weight}};
    return {{QStringLiteral("type"), QStringLiteral("RichTextBlock")},
            {QStringLiteral("inlines"), QJsonArray{run}}};
}

QJsonObject teamsMessage(const Need& need)
{
    QJsonArray body{cardParagraph(headOf(need), QStringLiteral("bolder"))};
    if (!need.text.isEmpty()) {
        body.append(cardParagraph(need.text, QStringLiteral("default")));
    }
    const QJsonObject card{{QStringLiteral("$schema"),
                            QStringLiteral("http://adaptivecards.io/schemas/adaptive-card.json")},
                           {QStringLiteral("type"), QStringLiteral("AdaptiveCard")},
                           {QStringLiteral("version"), QStringLiteral("1.2")},
                           {QStringLiteral("body"), body}};
    const QJsonObject attachment{
        {QStringLiteral("contentType"), QStringLiteral("application/vnd.microsoft.card.adaptive")},
        {QStringLiteral("contentUrl"), QJsonValue::Null},
        {QStringLiteral("content"), card}};
    return {{QStringLiteral("type"), QStringLiteral("message")},
            {QStringLiteral("attachments"), QJsonArray{attachment}}};
}

/// A run that starts, or ends well, must page nobody.
bool isChangeEvent(const Need& need)
{
    return need.severity == Severity::Info
           && (need.kind == Need::Kind::RunStarted || need.kind == Need::Kind::RunEnded);
}

/// An event of the Events API v2, whose severities include ours.
QJsonObject pagerEvent(const Alert& alert, const QString& text, const QString& routingKey)
{
    const Need& need = alert.need;
    const QJsonObject facts = alertFacts(alert);
    QJsonObject payload{{QStringLiteral("summary"), text.left(kPagerSummaryMax)},
                        {QStringLiteral("source"),
                         need.clusterName.isEmpty() ? QStringLiteral("Quorate") : need.clusterName},
                        {QStringLiteral("custom_details"), facts}};
    if (need.since) {
        payload.insert(QStringLiteral("timestamp"), toIso(*need.since));
    }
    if (isChangeEvent(need)) {
        return {{QStringLiteral("routing_key"), routingKey}, {QStringLiteral("payload"), payload}};
    }
    payload.insert(QStringLiteral("severity"), toString(need.severity));
    payload.insert(QStringLiteral("class"), facts[QStringLiteral("kind")]);
    // A repeated request joins its incident. A later event opens a new one and pages again.
    return {
        {QStringLiteral("routing_key"), routingKey},
        {QStringLiteral("event_action"), QLatin1String(alert.resolvedAt ? "resolve" : "trigger")},
        {QStringLiteral("dedup_key"), alert.key},
        {QStringLiteral("payload"), payload}};
}

} // namespace

QString toString(WebhookFormat format)
{
    return QString::fromLatin1(kWebhookNames.at(static_cast<std::size_t>(format)));
}

WebhookFormat webhookFormatFrom(const QString& text)
{
    for (std::size_t at = 0; at < kWebhookNames.size(); ++at) {
        if (text == QLatin1String(kWebhookNames.at(at))) {
            return static_cast<WebhookFormat>(at);
        }
    }
    return WebhookFormat::Generic;
}

std::optional<WebhookFormat> webhookFormatAt(const QString& address)
{
    const QString host = QUrl(address.trimmed()).host();
    for (const auto& [domain, format] : {std::pair{".slack.com", WebhookFormat::Slack},
                                         std::pair{".logic.azure.com", WebhookFormat::Teams},
                                         std::pair{".powerplatform.com", WebhookFormat::Teams},
                                         std::pair{".pagerduty.com", WebhookFormat::PagerDuty}}) {
        if (host.endsWith(QLatin1String(domain))) {
            return format;
        }
    }
    return std::nullopt;
}

QUrl webhookUrl(const Need& need, const AlertSettings& settings)
{
    QUrl url(settings.webhook);
    if (settings.format == WebhookFormat::PagerDuty && isChangeEvent(need)) {
        url.setPath(QStringLiteral("/v2/change/enqueue"));
    }
    return url;
}

QByteArray webhookBody(const Alert& alert, const AlertSettings& settings)
{
    const QString text = visibleText(wholeText(asShown(alert)).english());
    switch (settings.format) {
    case WebhookFormat::Slack: return visibleJson(slackMessage(text));
    case WebhookFormat::Teams: return visibleJson(teamsMessage(asShown(alert)));
    case WebhookFormat::PagerDuty: return visibleJson(pagerEvent(alert, text, settings.routingKey));
    case WebhookFormat::Generic: break;
    }
    return toJson(alert);
}

} // namespace quorate::service
