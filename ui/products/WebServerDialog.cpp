// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/products/WebServerDialog.h"

#include "core/base/VisibleText.h"
#include "ui/cluster/ChangeQuestion.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Notices.h"

#include <QHBoxLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

namespace quorate::ui {
namespace {

constexpr int kFrontWidth = 640;

} // namespace

WebServerDialog::WebServerDialog(const UiContext& context, service::ClusterService& cluster,
                                 QWidget* parent)
    : QDialog(parent)
    , m_context(context)
    , m_cluster(&cluster)
{
    const Theme& theme = context.theme;
    setObjectName(QStringLiteral("webServerDialog"));
    setWindowTitle(tr("Front-end web server"));
    setMinimumWidth(theme.px(kFrontWidth));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(theme.px(20), theme.px(20), theme.px(20), theme.px(16));
    column->setSpacing(theme.px(12));
    const auto line = [&](TextStyle style, const QString& text, const char* name) {
        auto* label = new TextLabel(theme, style, text, this);
        label->setObjectName(QString::fromLatin1(name));
        label->setWordWrap(true);
        column->addWidget(label);
        return label;
    };
    line(TextStyle::Body,
         tr("If users connect through a web server such as IIS, the services need its address. The "
            "web server and the cluster must serve the same certificate."),
         "frontExplanation");
    auto* row = new QHBoxLayout;
    row->setSpacing(theme.px(8));
    m_address = new QLineEdit(this);
    m_address->setObjectName(QStringLiteral("frontAddressEdit"));
    m_address->setAccessibleName(tr("Web server address"));
    m_address->setPlaceholderText(tr("https://web.example.com, or empty for direct access"));
    row->addWidget(m_address, 1);
    m_check = new QPushButton(tr("Check address"), this);
    m_check->setObjectName(QStringLiteral("checkFrontButton"));
    m_check->setDefault(true);
    row->addWidget(m_check);
    column->addLayout(row);
    m_notice = new NoticeBar(theme, this);
    m_notice->setObjectName(QStringLiteral("frontNotice"));
    column->addWidget(m_notice);
    m_findings = line(TextStyle::Body, {}, "frontFindings");
    m_changes = line(TextStyle::Fixed, {}, "frontChanges");
    column->addStretch(1);
    auto* buttons = new QHBoxLayout;
    buttons->setSpacing(theme.px(8));
    buttons->addStretch(1);
    m_apply = new QPushButton(tr("Apply…"), this);
    m_apply->setObjectName(QStringLiteral("applyFrontButton"));
    m_apply->setAutoDefault(false);
    m_apply->setEnabled(false);
    buttons->addWidget(m_apply);
    auto* close = new QPushButton(tr("Close"), this);
    close->setAutoDefault(false);
    buttons->addWidget(close);
    column->addLayout(buttons);

    connect(m_address, &QLineEdit::textEdited, this,
            [this] { showFront({}); }); // must be checked again
    connect(m_check, &QPushButton::clicked, this, &WebServerDialog::check);
    connect(m_apply, &QPushButton::clicked, this, &WebServerDialog::apply);
    connect(close, &QPushButton::clicked, this, &QDialog::reject);
    readCurrent();
}

void WebServerDialog::readCurrent()
{
    deliver(service::currentWebServer(*m_cluster), this, [this](const Result<QString>& address) {
        if (!address) {
            m_notice->setError(address.error());
        } else if (m_address->text().isEmpty()) {
            m_address->setText(*address);
        }
    });
}

void WebServerDialog::showFront(const service::WebServerFront& front)
{
    m_front = front;
    m_notice->setNotice(Glyph::None, Tone::Plain, {});
    QStringList findings;
    for (const QString& sentence : translated(front.warnings + front.fine)) {
        findings.append(visibleText(sentence));
    }
    m_findings->setText(findings.join(QLatin1Char('\n')));
    m_findings->setTone(front.warnings.isEmpty() ? Tone::Plain : Tone::Warn);
    QStringList changes;
    for (const auto& service : front.services) {
        changes.append(service.id.name + QLatin1Char('\n')
                       + product::diffText(service.changes).translated());
    }
    m_changes->setText(changes.isEmpty()
                           ? QString()
                           : tr("Changes to apply:\n%1").arg(changes.join(QLatin1Char('\n'))));
    m_apply->setEnabled(!front.services.empty());
}

void WebServerDialog::check()
{
    if (!m_cluster) {
        return;
    }
    const QString asked = m_address->text();
    m_check->setEnabled(false);
    deliver(service::lookAtWebServer(*m_cluster, asked), this,
            [this, asked](const Result<service::WebServerFront>& front) {
                m_check->setEnabled(true);
                if (asked != m_address->text()) {
                    return; // the address has been edited since
                }
                showFront(front.value_or(service::WebServerFront{}));
                if (!front) {
                    m_notice->setError(front.error());
                } else if (front->services.empty()) {
                    m_notice->setNotice(Glyph::Check, Tone::Ok,
                                        tr("The services already have these settings."));
                }
            });
}

void WebServerDialog::apply()
{
    if (!m_cluster) {
        return;
    }
    const service::StatusPtr status = m_cluster->status();
    askChange(m_context, this,
              {status->identity.id, service::changeWebServer(m_front, *status), tr("Apply")},
              [this](const Result<int>& done) {
                  showFront({});
                  done ? m_notice->setNotice(Glyph::Check, Tone::Ok,
                                             tr("The settings have been applied."))
                       : m_notice->setError(done.error());
              });
}

} // namespace quorate::ui
