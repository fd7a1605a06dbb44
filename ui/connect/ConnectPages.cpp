// SPDX-License-Identifier: GPL-3.0-or-later
// Builds the simple pages of ConnectDialog.
#include "core/service/cluster/Environments.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Notices.h"
#include "ui/connect/CertificateView.h"
#include "ui/connect/ConnectDialog.h"
#include "ui/connect/HostsPage.h"

#include <QButtonGroup>
#include <QCheckBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QProgressBar>
#include <QPushButton>
#include <QRadioButton>
#include <QVBoxLayout>

namespace quorate::ui {
namespace {

/// Describes what can be opened besides cluster files, one sentence each.
QString accessTexts()
{
    QStringList texts;
    for (const platform::Registration& each : platform::accessRegistrations()) {
        if (!each.texts.source.isEmpty()) {
            texts.append(each.texts.source.translated());
        }
    }
    return texts.join(QLatin1Char(' '));
}

} // namespace

QWidget* ConnectDialog::makeSourcePage()
{
    const Theme& theme = m_context.theme;
    auto* page = new QWidget(this);
    auto* column = new QVBoxLayout(page);
    column->setContentsMargins(0, 0, 0, 0);
    auto* label = new TextLabel(theme, TextStyle::Body,
                                tr("Cluster file, kubeconfig file, or address of one node"), page);
    auto* row = new QHBoxLayout;
    m_source = new QLineEdit(page);
    m_source->setObjectName(QStringLiteral("sourceEdit"));
    m_source->setAccessibleName(label->text());
    m_source->setPlaceholderText(tr("cluster.json, or gateway.example.com:9443"));
    auto* browse = new QPushButton(tr("Choose file…"), page);
    browse->setObjectName(QStringLiteral("browseButton"));
    row->addWidget(m_source, 1);
    row->addWidget(browse);
    auto* hint = new TextLabel(
        theme, TextStyle::Body,
        tr("A cluster file lists the nodes and their CA, and never contains a password. %1 If you "
           "enter an address, Quorate shows that node's certificate and then discovers the other "
           "nodes. You can also drop a file here.")
            .arg(accessTexts()),
        page, Tone::Muted);
    hint->setWordWrap(true);
    column->addWidget(label);
    column->addLayout(row);
    column->addWidget(hint);
    auto* hosts = new QPushButton(tr("Hosts over SSH…"), page);
    hosts->setObjectName(QStringLiteral("hostsButton"));
    auto* hostsHint =
        new TextLabel(theme, TextStyle::Body,
                      tr("For MSS, Key Manager, CipherTrust Manager, Connect Secure, etcd and "
                         "others. Quorate uses your SSH client, keys and known hosts."),
                      page, Tone::Muted);
    hostsHint->setWordWrap(true);
    hosts->setVisible(m_context.systems != nullptr);
    hostsHint->setVisible(m_context.systems != nullptr);
    column->addSpacing(theme.px(16));
    column->addWidget(hosts, 0, Qt::AlignLeft);
    column->addWidget(hostsHint);
    connect(hosts, &QPushButton::clicked, this, [this] {
        m_hosts->loadSystems();
        m_controller->chooseHosts();
    });
    column->addStretch(1);
    connect(m_source, &QLineEdit::textChanged, this, &ConnectDialog::refresh);
    connect(browse, &QPushButton::clicked, this, [this] {
        m_context.dialogs.askOpenFile(
            {.title = tr("Choose a cluster file or a kubeconfig"),
             .fileName = {},
             .filters = {tr("Clusters (*.json *.yaml *.yml *.conf config kubeconfig*)"),
                         tr("All files (*)")}},
            [this](const QString& path) {
                if (!path.isEmpty()) {
                    m_source->setText(path);
                }
            });
    });
    return page;
}

QWidget* ConnectDialog::makeWorkingPage()
{
    auto* page = new QWidget(this);
    auto* column = new QVBoxLayout(page);
    column->setContentsMargins(0, 0, 0, 0);
    auto* bar = new QProgressBar(page);
    bar->setRange(0, 0);
    bar->setTextVisible(false);
    bar->setAccessibleName(tr("Connecting to the nodes"));
    column->addWidget(bar);
    column->addStretch(1);
    connect(&m_context.clusters, &service::ClusterRegistry::waiting, this,
            [this](const Text& what) {
                if (m_controller->state() == ConnectController::State::Working) {
                    m_notice->setNotice(Glyph::None, Tone::Muted, what.translated());
                }
            });
    return page;
}

QWidget* ConnectDialog::makeTrustPage()
{
    auto* page = new QWidget(this);
    auto* column = new QVBoxLayout(page);
    column->setContentsMargins(0, 0, 0, 0);
    m_certificates = new CertificateView(m_context.theme, page);
    m_certificates->setObjectName(QStringLiteral("certificateView"));
    m_compared = new QCheckBox(page);
    m_compared->setObjectName(QStringLiteral("comparedCheck"));
    m_addCa = new QPushButton(tr("Add CA…"), page);
    m_addCa->setObjectName(QStringLiteral("connectAddCaButton"));
    m_addCa->setAutoDefault(false);
    column->addWidget(m_certificates, 1);
    column->addWidget(m_compared);
    column->addWidget(m_addCa, 0, Qt::AlignLeft);
    connect(m_addCa, &QPushButton::clicked, this, [this] {
        m_context.dialogs.askOpenFile(
            {.title = tr("Choose a CA certificate"),
             .filters = {tr("PEM files (*.pem *.crt *.cer)"), tr("All files (*)")}},
            [controller = QPointer(m_controller)](const QString& path) {
                if (controller && !path.isEmpty()) {
                    controller->addAuthority(path);
                }
            });
    });
    connect(m_compared, &QCheckBox::toggled, this, &ConnectDialog::refresh);
    return page;
}

QWidget* ConnectDialog::makePasswordPage()
{
    auto* page = new QWidget(this);
    auto* form = new QFormLayout(page);
    form->setContentsMargins(0, 0, 0, 0);
    m_user = new QLineEdit(page);
    m_user->setObjectName(QStringLiteral("userEdit"));
    m_password = new QLineEdit(page);
    m_password->setObjectName(QStringLiteral("passwordEdit"));
    m_password->setEchoMode(QLineEdit::Password);
    m_remember = new QCheckBox(tr("Save the password in the system keychain"), page);
    m_remember->setObjectName(QStringLiteral("rememberCheck"));
    m_remember->setChecked(true);
    form->addRow(tr("User"), m_user);
    form->addRow(tr("Password"), m_password);
    form->addRow(QString(), m_remember);
    connect(m_user, &QLineEdit::textChanged, this, &ConnectDialog::refresh);
    connect(m_password, &QLineEdit::textChanged, this, &ConnectDialog::refresh);
    return page;
}

QWidget* ConnectDialog::makeProgramPage()
{
    const Theme& theme = m_context.theme;
    auto* page = new QWidget(this);
    auto* column = new QVBoxLayout(page);
    column->setContentsMargins(0, 0, 0, 0);
    m_program = new TextLabel(theme, TextStyle::Fixed, {}, page);
    m_program->setObjectName(QStringLiteral("programLabel"));
    m_program->setAccessibleName(tr("Program"));
    m_program->setWordWrap(true);
    m_program->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_programHint = new TextLabel(theme, TextStyle::Body, {}, page, Tone::Muted);
    m_programHint->setWordWrap(true);
    column->addWidget(m_program);
    column->addWidget(m_programHint);
    column->addStretch(1);
    return page;
}

QWidget* ConnectDialog::makeEnvironmentPage()
{
    const Theme& theme = m_context.theme;
    auto* page = new QWidget(this);
    auto* column = new QVBoxLayout(page);
    column->setContentsMargins(0, 0, 0, 0);
    m_environment = new QButtonGroup(page);
    for (const Environment environment : service::environmentChoices()) {
        auto* button = new QRadioButton(service::displayName(environment).translated(), page);
        button->setObjectName(QStringLiteral("connect-%1").arg(toString(environment)));
        m_environment->addButton(button, static_cast<int>(environment));
        column->addWidget(button);
    }
    auto* hint =
        new TextLabel(theme, TextStyle::Body,
                      tr("In production, you must type a node's name to restart it or shut it down "
                         "outside an upgrade. Until you choose, the cluster is treated as "
                         "production. You can change this later in the Cluster menu."),
                      page, Tone::Muted);
    hint->setWordWrap(true);
    column->addWidget(hint);
    column->addStretch(1);
    connect(m_environment, &QButtonGroup::idToggled, this, &ConnectDialog::refresh);
    return page;
}

} // namespace quorate::ui
