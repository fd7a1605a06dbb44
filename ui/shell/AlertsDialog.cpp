// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/AlertsDialog.h"

#include "core/base/Log.h"
#include "core/service/alert/Webhook.h"
#include "ui/common/ErrorText.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Notices.h"

#include <QCheckBox>
#include <QComboBox>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

namespace quorate::ui {

AlertsDialog::AlertsDialog(const UiContext& context, service::Alerts& alerts, QWidget* parent)
    : QDialog(parent)
    , m_context(context)
    , m_alerts(alerts)
{
    setObjectName(QStringLiteral("alertsDialog"));
    setWindowTitle(tr("Alerts"));
    setAttribute(Qt::WA_DeleteOnClose);
    const Theme& theme = context.theme;
    setMinimumWidth(theme.px(460));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(theme.px(20), theme.px(20), theme.px(20), theme.px(16));
    column->setSpacing(theme.px(10));
    auto* what = new TextLabel(theme, TextStyle::Body,
                               tr("Quorate alerts you when a cluster loses quorum, a run needs "
                                  "attention or a certificate is about to expire."),
                               this);
    what->setWordWrap(true);
    column->addWidget(what);
    const service::AlertSettings& settings = alerts.settings();
    m_notification =
        new QCheckBox(tr("Show a notification when the window is in the background"), this);
    m_notification->setObjectName(QStringLiteral("alertNotificationCheck"));
    m_notification->setChecked(settings.notification);
    m_sound = new QCheckBox(tr("Play a sound"), this);
    m_sound->setObjectName(QStringLiteral("alertSoundCheck"));
    m_sound->setChecked(settings.sound);
    column->addWidget(m_notification);
    column->addWidget(m_sound);
    m_command = addField(tr("Run a command. It receives the alert as JSON on standard input:"),
                         settings.command, QStringLiteral("alertCommandEdit"));
    m_webhook = addField(tr("Post to a webhook at this HTTPS address:"), settings.webhook,
                         QStringLiteral("alertWebhookEdit"));
    addFormat(settings);
    m_resolved =
        new QCheckBox(tr("Also report resolved alerts to the command and a generic webhook"), this);
    m_resolved->setObjectName(QStringLiteral("alertResolvedCheck"));
    m_resolved->setChecked(settings.reportsResolved);
    column->addWidget(m_resolved);
    m_updates =
        new QCheckBox(tr("Alert on new versions, security updates and needed reboots"), this);
    m_updates->setObjectName(QStringLiteral("alertUpdatesCheck"));
    m_updates->setChecked(settings.reportsUpdates);
    column->addWidget(m_updates);
    m_notice = new NoticeBar(theme, this);
    column->addWidget(m_notice);
    auto* buttons = new QHBoxLayout;
    m_try = new QPushButton(tr("Send test alert"), this);
    m_try->setObjectName(QStringLiteral("alertTryButton"));
    auto* cancel = new QPushButton(tr("Cancel"), this);
    m_save = new QPushButton(tr("Save"), this);
    m_save->setObjectName(QStringLiteral("alertSaveButton"));
    m_save->setDefault(true);
    m_try->setAutoDefault(false); // Enter saves, wherever the focus is
    cancel->setAutoDefault(false);
    buttons->addWidget(m_try);
    buttons->addStretch(1);
    buttons->addWidget(cancel);
    buttons->addWidget(m_save);
    column->addLayout(buttons);
    connect(cancel, &QPushButton::clicked, this, &QDialog::reject);
    connect(m_save, &QPushButton::clicked, this, &AlertsDialog::save);
    connect(m_try, &QPushButton::clicked, this, &AlertsDialog::tryOut);
    for (const QLineEdit* field :
         {m_command, m_webhook, m_routingKey}) { // editing invalidates the result
        connect(field, &QLineEdit::textChanged, m_notice,
                [this] { m_notice->setNotice(Glyph::None, Tone::Plain, {}); });
    }
}

QLineEdit* AlertsDialog::addField(const QString& label, const QString& text, const QString& name)
{
    auto* words = new TextLabel(m_context.theme, TextStyle::Body, label, this);
    words->setWordWrap(true);
    auto* field = new QLineEdit(text, this);
    field->setObjectName(name);
    field->setAccessibleName(label);
    words->setBuddy(field);
    layout()->addWidget(words);
    layout()->addWidget(field);
    return field;
}

void AlertsDialog::addFormat(const service::AlertSettings& settings)
{
    m_format = new QComboBox(this);
    m_format->setObjectName(QStringLiteral("alertFormatBox"));
    m_format->setAccessibleName(tr("Webhook format"));
    m_format->addItems({tr("Generic JSON"), QStringLiteral("Slack"),
                        QStringLiteral("Microsoft Teams"), QStringLiteral("PagerDuty")});
    m_format->setCurrentIndex(static_cast<int>(settings.format));
    m_routingKey = new QLineEdit(settings.routingKey, this);
    m_routingKey->setObjectName(QStringLiteral("alertRoutingKeyEdit"));
    m_routingKey->setAccessibleName(tr("Integration key"));
    m_routingKey->setPlaceholderText(tr("Integration key"));
    m_routingKey->setEchoMode(QLineEdit::Password);
    m_routingKey->setVisible(settings.format == service::WebhookFormat::PagerDuty);
    auto* label = new TextLabel(m_context.theme, TextStyle::Body, tr("Webhook format"), this);
    label->setBuddy(m_format);
    auto* row = new QHBoxLayout;
    row->addWidget(label);
    row->addWidget(m_format, 1);
    row->addWidget(m_routingKey, 1);
    static_cast<QVBoxLayout*>(layout())->addLayout(row);
    connect(m_format, &QComboBox::currentIndexChanged, this, [this] {
        m_routingKey->setVisible(chosen().format == service::WebhookFormat::PagerDuty);
        m_notice->setNotice(Glyph::None, Tone::Plain, {});
    });
    connect(m_webhook, &QLineEdit::textChanged, this, [this](const QString& address) {
        if (const auto format = service::webhookFormatAt(address)) {
            m_format->setCurrentIndex(static_cast<int>(*format));
        }
    });
}

service::AlertSettings AlertsDialog::chosen() const
{
    return {.notification = m_notification->isChecked(),
            .sound = m_sound->isChecked(),
            .command = m_command->text().trimmed(),
            .webhook = m_webhook->text().trimmed(),
            .format = static_cast<service::WebhookFormat>(m_format->currentIndex()),
            .routingKey = m_routingKey->text().trimmed(),
            .reportsResolved = m_resolved->isChecked(),
            .reportsUpdates = m_updates->isChecked()};
}

void AlertsDialog::tryOut()
{
    if (m_try->hasFocus()) {
        m_save->setFocus(Qt::OtherFocusReason); // or Qt moves the focus to "Cancel"
    }
    m_try->setEnabled(false);
    m_notice->setNotice(Glyph::Turning, Tone::Accent, tr("Sending a test alert…"));
    const service::AlertSettings settings = chosen();
    deliver(m_alerts.tryOut(settings), this, [this, settings](const Result<bool>& sent) {
        m_try->setEnabled(true);
        if (settings != chosen()) {
            return; // the command or address has changed since
        }
        if (!sent) { // use the error's own message; the standard texts are about nodes
            log::failure(sent.error());
            const ErrorText text = errorText(sent.error());
            const bool hasOwnCure = sent.error().code == QLatin1String("certificate-unknown");
            m_notice->setNotice(Glyph::Cross, Tone::Bad,
                                hasOwnCure ? text.happened + u' ' + text.next : text.happened);
            return;
        }
        QStringList taken;
        if (!settings.command.isEmpty()) {
            taken.append(tr("The command succeeded."));
        }
        if (!settings.webhook.isEmpty()) {
            taken.append(settings.format == service::WebhookFormat::Teams
                             ? tr("Teams accepted the alert, but does not report whether it was "
                                  "posted. Check the channel.")
                             : tr("The webhook accepted the alert."));
        }
        m_notice->setNotice(Glyph::Check, Tone::Ok,
                            taken.isEmpty() ? tr("The test alert was sent.")
                                            : taken.join(QLatin1Char(' ')));
    });
}

void AlertsDialog::save()
{
    if (const auto kept = m_alerts.setSettings(chosen()); !kept) {
        m_notice->setError(kept.error());
        return;
    }
    accept();
}

} // namespace quorate::ui
