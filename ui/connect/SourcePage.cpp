// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/connect/SourcePage.h"

#include "core/platform/Registration.h"
#include "ui/common/TypedPath.h"
#include "ui/common/dialog/Dialogs.h"
#include "ui/common/widget/Labels.h"
#include "ui/connect/FileRow.h"

#include <QFormLayout>
#include <QLineEdit>
#include <QPointer>
#include <QPushButton>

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

SourcePage::SourcePage(const UiContext& context, QWidget* parent)
    : QWidget(parent)
    , m_context(context)
    , m_column(new QVBoxLayout(this))
{
    m_column->setContentsMargins(0, 0, 0, 0);
    if (context.systems != nullptr) {
        addHost();
        addProduct();
        addSeveral();
    }
    addSource();
    m_column->addStretch(1);
    setFocusProxy(m_host != nullptr ? m_host : m_source);
    const auto excludes = [this](QLineEdit* field, QLineEdit* other) {
        connect(field, &QLineEdit::textChanged, this, [other](const QString& text) {
            if (!text.isEmpty()) {
                other->clear();
            }
        });
    };
    if (m_host != nullptr) {
        excludes(m_host, m_source);
        excludes(m_source, m_host);
    }
}

void SourcePage::addText(const QString& text, TextStyle style)
{
    auto* label = new TextLabel(m_context.theme, style, text, this,
                                style == TextStyle::Body ? Tone::Muted : Tone::Plain);
    label->setWordWrap(true);
    m_column->addWidget(label);
}

QLineEdit* SourcePage::makeField(const QString& label, const QString& name,
                                 const QString& placeholder)
{
    auto* field = new QLineEdit(this);
    field->setObjectName(name);
    field->setAccessibleName(label);
    field->setPlaceholderText(placeholder);
    connect(field, &QLineEdit::textChanged, this, &SourcePage::changed);
    return field;
}

void SourcePage::addHost()
{
    addText(tr("Start with one host"), TextStyle::Strong);
    auto* form = new QFormLayout;
    form->setRowWrapPolicy(QFormLayout::WrapLongRows);
    m_column->addLayout(form);
    m_host =
        makeField(tr("Host"), QStringLiteral("discoverEdit"), tr("host, user@host or host:port"));
    form->addRow(tr("Host"), m_host);
    m_config = makeField(tr("SSH configuration"), QStringLiteral("discoverConfigEdit"),
                         tr("Optional; used instead of your own"));
    form->addRow(tr("SSH configuration"),
                 makeFileRow(m_context, m_config, QStringLiteral("discoverConfigButton"),
                             tr("Choose an SSH configuration")));
    addText(tr("Quorate signs in over SSH and finds etcd, Patroni, keepalived, Galera, kubeadm or "
               "your own system. Otherwise it offers the host's running services."));
    m_column->addSpacing(m_context.theme.px(12));
}

void SourcePage::addProduct()
{
    auto* button = new QPushButton(tr("Choose a product…"), this);
    button->setObjectName(QStringLiteral("hostsButton"));
    m_column->addWidget(button, 0, Qt::AlignLeft);
    addText(tr("For MSS, Key Manager, CipherTrust Manager and Pulse Secure (Ivanti Connect "
               "Secure), or to list the hosts yourself."));
    m_column->addSpacing(m_context.theme.px(12));
    connect(button, &QPushButton::clicked, this, &SourcePage::productWanted);
}

void SourcePage::addSeveral()
{
    addText(tr("Several clusters at once"), TextStyle::Strong);
    auto* folder = new QPushButton(tr("Folder of cluster files…"), this);
    folder->setObjectName(QStringLiteral("folderButton"));
    auto* inventory = new QPushButton(tr("Ansible inventory…"), this);
    inventory->setObjectName(QStringLiteral("inventoryButton"));
    auto* row = new QHBoxLayout;
    row->addWidget(folder);
    row->addWidget(inventory);
    row->addStretch(1);
    m_column->addLayout(row);
    addText(
        tr("Save an inventory with ansible-inventory --list. Quorate signs in to all its hosts."));
    m_column->addSpacing(m_context.theme.px(12));
    const auto take = [self = QPointer(this)](const QString& path) {
        if (self && !path.isEmpty()) {
            Q_EMIT self->severalChosen(path);
        }
    };
    connect(folder, &QPushButton::clicked, this, [this, take] {
        m_context.dialogs.askDirectory({.title = tr("Choose a folder of cluster files")}, take);
    });
    connect(inventory, &QPushButton::clicked, this, [this, take] {
        m_context.dialogs.askOpenFile({.title = tr("Choose an Ansible inventory"),
                                       .filters = {tr("JSON (*.json)"), tr("All files (*)")}},
                                      take);
    });
}

void SourcePage::addSource()
{
    const QString title = tr("Cluster file, kubeconfig file, or address of a practice node");
    addText(title, TextStyle::Strong);
    m_source =
        makeField(title, QStringLiteral("sourceEdit"), tr("cluster.json, or localhost:9443"));
    m_column->addWidget(makeFileRow(
        m_context, m_source, QStringLiteral("browseButton"),
        tr("Choose a cluster file or a kubeconfig"),
        {tr("Clusters (*.json *.yaml *.yml *.conf config kubeconfig*)"), tr("All files (*)")}));
    addText(
        tr("A cluster file lists the nodes and their CA, and never contains a password. %1 If you "
           "enter an address, Quorate shows that node's certificate and then discovers the other "
           "nodes. You can also drop a file here.")
            .arg(accessTexts()));
}

service::HostList SourcePage::hostList() const
{
    if (m_host == nullptr) {
        return {};
    }
    const QString host = m_host->text().trimmed();
    return {.hosts = host.isEmpty() ? QStringList() : QStringList{host},
            .sshConfig = typedPath(*m_config)};
}

} // namespace quorate::ui
