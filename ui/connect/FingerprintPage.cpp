// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/connect/FingerprintPage.h"

#include "ui/common/dialog/Dialogs.h"
#include "ui/common/widget/Layouts.h"
#include "ui/connect/CertificateView.h"

#include <QCheckBox>
#include <QPointer>
#include <QPushButton>

namespace quorate::ui {

FingerprintPage::FingerprintPage(const UiContext& context, ConnectController& controller,
                                 QWidget* parent)
    : QWidget(parent)
    , m_context(context)
    , m_controller(controller)
{
    auto* column = flushLayout<QVBoxLayout>(this);
    m_certificates = new CertificateView(context.theme, this);
    m_certificates->setObjectName(QStringLiteral("certificateView"));
    m_addCa = new QPushButton(tr("Add CA…"), this);
    m_addCa->setObjectName(QStringLiteral("connectAddCaButton"));
    m_addCa->setAutoDefault(false);
    m_compared = new QCheckBox(this);
    m_compared->setObjectName(QStringLiteral("comparedCheck"));
    column->addWidget(m_certificates, 1);
    column->addWidget(m_addCa, 0, Qt::AlignLeft);
    column->addWidget(m_compared);
    connect(m_addCa, &QPushButton::clicked, this, &FingerprintPage::askForAuthority);
    connect(m_compared, &QCheckBox::toggled, this, &FingerprintPage::changed);
}

void FingerprintPage::review()
{
    const QSignalBlocker quiet(this);
    m_certificates->setCertificates(m_controller.certificates(), m_controller.hostPorts());
    m_addCa->setVisible(m_controller.canAddAuthority());
    m_compared->setChecked(false);
    m_compared->setText(m_controller.isOfFile()
                            ? tr("The cluster's administrator has confirmed these fingerprints")
                            : tr("The fingerprint matches the one on the node's console"));
}

QString FingerprintPage::question() const
{
    if (m_controller.isOfFile()) {
        return tr("This file changes which CAs or publishers are trusted. Is that expected? "
                  "Nothing has been sent.");
    }
    return m_controller.isChange()
               ? tr("The certificate has changed since you trusted it. Was it renewed? Nothing has "
                    "been sent.")
               : tr("Do you trust this certificate? Nothing has been sent yet.");
}

bool FingerprintPage::isCompared() const { return m_compared->isChecked(); }

void FingerprintPage::askForAuthority()
{
    m_context.dialogs.askOpenFile(
        {.title = tr("Choose a CA certificate"),
         .filters = {tr("PEM files (*.pem *.crt *.cer)"), tr("All files (*)")}},
        [controller = QPointer(&m_controller)](const QString& path) {
            if (controller && !path.isEmpty()) {
                controller->addAuthority(path);
            }
        });
}

} // namespace quorate::ui
