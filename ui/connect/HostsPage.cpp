// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/connect/HostsPage.h"

#include "ui/common/Format.h"
#include "ui/common/widget/CodeView.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Lists.h"
#include "ui/common/widget/Notices.h"

#include <QComboBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QPointer>
#include <QPushButton>
#include <QRegularExpression>

namespace quorate::ui {
namespace {

KeyValueItem itemOfTest(const HostTest& test, const QString& leaderRole)
{
    if (!test.result) {
        return {test.host, HostsPage::tr("Testing…"), TextStyle::Body, Tone::Muted, Glyph::Turning};
    }
    if (!*test.result) {
        const Error& error = test.result->error();
        return {test.host, sentences({error.message, error.cure}), TextStyle::Body, Tone::Bad,
                Glyph::Cross};
    }
    const NodeSelf& self = (*test.result)->self;
    const bool isReady = self.state == NodeState::Ready;
    QStringList parts{isReady ? HostsPage::tr("Ready") : HostsPage::tr("Not ready")};
    if (!self.version.isNull()) {
        parts.append(HostsPage::tr("version %1").arg(self.version.toString()));
    }
    if (self.leader) {
        parts.append(leaderRole);
    }
    parts.append(self.roles);
    for (const Condition& condition : self.conditions) {
        parts.append(condition.text);
    }
    const bool isWell = isReady && self.conditions.empty();
    return {test.host, dotted(parts), TextStyle::Body, isWell ? Tone::Ok : Tone::Warn,
            isWell ? Glyph::Check : Glyph::Triangle};
}

} // namespace

HostsPage::HostsPage(const UiContext& context, QWidget* parent)
    : QWidget(parent)
    , m_context(context)
{
    const Theme& theme = context.theme;
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(theme.px(12));
    auto* form = new QFormLayout;
    form->setRowWrapPolicy(QFormLayout::WrapLongRows);
    column->addLayout(form);
    m_system = new QComboBox(this);
    m_system->setObjectName(QStringLiteral("systemCombo"));
    m_system->setAccessibleName(tr("System"));
    m_system->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_system->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    form->addRow(tr("System"), m_system);
    m_invalid = new NoticeBar(theme, this);
    m_invalid->setObjectName(QStringLiteral("systemNotice"));
    form->addRow(m_invalid);
    m_hosts = new CodeView(theme, CodeView::Mode::Input, 3, this);
    m_hosts->setObjectName(QStringLiteral("hostsEdit"));
    m_hosts->setAccessibleName(tr("Hosts"));
    m_hosts->setPlaceholderText(tr("Every host of the cluster: host, user@host or host:port"));
    form->addRow(tr("Hosts"), m_hosts);
    m_name = makeField(tr("Cluster name"), QStringLiteral("clusterNameEdit"));
    form->addRow(tr("Cluster name"), m_name);
    m_name->setPlaceholderText(tr("Optional"));
    form->addRow(tr("SSH configuration"), makeConfigRow());
    m_tests = new KeyValueList(theme, this);
    m_tests->setObjectName(QStringLiteral("hostTests"));
    column->addWidget(m_tests);
    m_settingsForm = new QFormLayout;
    m_settingsForm->setVerticalSpacing(theme.px(4));
    column->addLayout(m_settingsForm);
    column->addStretch(1);
    setFocusProxy(m_system);
    connect(m_system, &QComboBox::currentIndexChanged, this, &HostsPage::showSystem);
    connect(m_hosts, &CodeView::textChanged, this, &HostsPage::changed);
}

QLineEdit* HostsPage::makeField(const QString& label, const QString& name)
{
    auto* field = new QLineEdit(this);
    field->setObjectName(name);
    field->setAccessibleName(shownText(label));

    connect(field, &QLineEdit::textChanged, this, &HostsPage::changed);
    return field;
}

QWidget* HostsPage::makeConfigRow()
{
    auto* part = new QWidget(this);
    auto* row = new QHBoxLayout(part);
    row->setContentsMargins(0, 0, 0, 0);
    m_config = makeField(tr("SSH configuration"), QStringLiteral("sshConfigEdit"));
    m_config->setPlaceholderText(tr("Optional; replaces your own"));
    auto* browse = new QPushButton(tr("Choose…"), part);
    browse->setObjectName(QStringLiteral("sshConfigButton"));
    browse->setAutoDefault(false);
    row->addWidget(m_config, 1);
    row->addWidget(browse);

    connect(browse, &QPushButton::clicked, this, [this] {
        m_context.dialogs.askOpenFile({.title = tr("Choose an SSH configuration")},
                                      [field = QPointer(m_config)](const QString& path) {
                                          if (field && !path.isEmpty()) {
                                              field->setText(path);
                                          }
                                      });
    });
    return part;
}

void HostsPage::loadSystems()
{
    QString chosen = system();
    m_entries = m_context.systems->list();
    {
        const QSignalBlocker quiet(m_system);
        m_system->clear();
        for (const auto& [id, folder, read] : m_entries) {
            chosen = chosen.isEmpty() && read ? id : chosen;
            m_system->addItem(
                shownText(read ? (*read)->title : tr("%1 (invalid definition)").arg(id)), id);
        }
        m_system->setCurrentIndex(std::max(0, m_system->findData(chosen)));
    }
    const Variables entered = hostList().settings;
    showSystem();
    for (const auto& [id, value] : entered) {
        if (m_settings.contains(id)) {
            m_settings[id]->setText(value);
        }
    }
}

void HostsPage::showSystem()
{
    m_settings.clear();
    while (m_settingsForm->rowCount() > 0) {
        m_settingsForm->removeRow(0);
    }
    m_invalid->setNotice(Glyph::None, Tone::Plain, {});
    if (const systems::DefinitionPtr chosen = definition()) {
        for (const systems::Setting& setting : chosen->settings) {
            QLineEdit* field =
                makeField(setting.title, QStringLiteral("setting-%1").arg(setting.id));
            field->setPlaceholderText(shownText(setting.defaultValue));
            auto* label = new TextLabel(m_context.theme, TextStyle::Body, setting.title, this);
            label->setWordWrap(true);
            m_settingsForm->addRow(label);
            m_settingsForm->addRow(field);
            m_settings[setting.id] = field;
        }
    } else if (m_system->currentIndex() >= 0) {
        const Error& error =
            m_entries[static_cast<size_t>(m_system->currentIndex())].definition.error();
        m_invalid->setNotice(Glyph::Cross, Tone::Bad, sentences({error.message, error.cure}));
    }
    Q_EMIT changed(); // NOLINT(readability-misleading-indentation): the macro is empty
}

void HostsPage::showTests(const std::vector<HostTest>& tests)
{
    const systems::DefinitionPtr chosen = definition();
    const AvailabilityRule* owner = chosen ? ownerRule(chosen->rules) : nullptr;
    std::vector<KeyValueItem> items;
    items.reserve(tests.size());
    for (const HostTest& test : tests) {
        items.push_back(itemOfTest(test, owner != nullptr ? owner->role : tr("leader")));
    }
    m_tests->setItems(items);
    m_tests->setVisible(!items.empty());
}

systems::DefinitionPtr HostsPage::definition() const
{
    const int index = m_system->currentIndex();
    return index < 0 ? nullptr : m_entries[static_cast<size_t>(index)].definition.value_or(nullptr);
}

QString HostsPage::system() const { return m_system->currentData().toString(); }

service::HostList HostsPage::hostList() const
{
    static const QRegularExpression separator(QStringLiteral("(?:[\\s,;]|#.*)+"));
    service::HostList list{.name = m_name->text().trimmed(),
                           .hosts = m_hosts->toPlainText().split(separator, Qt::SkipEmptyParts),
                           .sshConfig = m_config->text().trimmed()};
    for (const auto& [id, field] : m_settings) {
        if (const QString value = field->text().trimmed(); !value.isEmpty()) {
            list.settings[id] = value;
        }
    }
    return list;
}

bool HostsPage::isComplete() const { return definition() && !hostList().hosts.isEmpty(); }

} // namespace quorate::ui
