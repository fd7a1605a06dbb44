// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/connect/SettingsForm.h"

#include "core/base/VisibleText.h"
#include "core/system/SettingFields.h"
#include "ui/common/Format.h"
#include "ui/common/widget/Labels.h"

#include <QCheckBox>
#include <QComboBox>
#include <QGridLayout>
#include <QLineEdit>

namespace quorate::ui {

SettingsForm::SettingsForm(const Theme& theme, systems::DefinitionPtr definition,
                           service::HostList given, QWidget* parent)
    : QWidget(parent)
    , m_theme(theme)
    , m_definition(std::move(definition))
    , m_given(std::move(given))
    , m_grid(new QGridLayout(this))
    , m_scope(new QComboBox(this))
{
    m_grid->setContentsMargins(0, theme.px(8), 0, 0);
    m_grid->setVerticalSpacing(theme.px(2));
    m_grid->setHorizontalSpacing(theme.px(12));
    m_grid->setColumnMinimumWidth(0, theme.px(150));
    m_grid->setColumnStretch(1, 1);
    m_grid->setColumnMinimumWidth(2, theme.px(110));
    m_scope->setObjectName(QStringLiteral("settingsScope"));
    m_scope->setAccessibleName(tr("Settings for"));
    m_scope->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_grid->addWidget(new TextLabel(theme, TextStyle::Strong, tr("Settings for"), this), 0, 0);
    m_grid->addWidget(m_scope, 0, 1);
    auto* hint = new TextLabel(theme, TextStyle::Body,
                               tr("Type to override a value. Clear the field to restore it."), this,
                               Tone::Muted);
    hint->setWordWrap(true);
    m_grid->addWidget(hint, 1, 1, 1, 2);
    m_given.secrets.clear();
    for (const systems::Setting& setting : systems::settingsInFormOrder(*m_definition)) {
        setting.isSecret ? addSecret(setting) : addSetting(setting);
    }
    const auto isUnknown = [this](const auto& entry) { return !m_rows.contains(entry.first); };
    std::erase_if(m_given.settings, isUnknown);
    for (auto& host : m_given.hostSettings) {
        std::erase_if(host.second, isUnknown);
    }
    connect(m_scope, &QComboBox::currentIndexChanged, this, &SettingsForm::showScope);
    setHosts({});
}

/// The caption has the id, because messages refer to a setting by that.
QLineEdit* SettingsForm::addField(const systems::Setting& setting)
{
    const QString name = systems::labelOf(*m_definition, setting).translated();
    QStringList texts{name, setting.title.translated(), setting.id};
    texts.removeDuplicates();
    auto* caption =
        new TextLabel(m_theme, TextStyle::Caption, dotted(texts.mid(1)), this, Tone::Muted);
    caption->setWordWrap(true);
    caption->setContentsMargins(0, m_theme.px(4), 0, 0);
    m_grid->addWidget(caption, m_grid->rowCount(), 1, 1, 2);
    auto* field = new QLineEdit(this);
    field->setObjectName(QStringLiteral("setting-%1").arg(setting.id));
    field->setAccessibleName(visibleText(dotted(texts)));
    auto* label = new TextLabel(m_theme, TextStyle::Body, name, this);
    label->setWordWrap(true);
    const int row = m_grid->rowCount();
    m_grid->addWidget(label, row, 0);
    m_grid->addWidget(field, row, 1);
    return field;
}

void SettingsForm::addSetting(const systems::Setting& setting)
{
    const Row row{addField(setting), new TextLabel(m_theme, TextStyle::Body, {}, this, Tone::Muted),
                  setting.isRequired};
    row.source->setObjectName(QStringLiteral("source-%1").arg(setting.id));
    m_grid->addWidget(row.source, m_grid->rowCount() - 1, 2);
    m_rows[setting.id] = row;
    connect(row.field, &QLineEdit::textChanged, this, [this, id = setting.id](const QString& text) {
        if (text.trimmed().isEmpty()) {
            edited().erase(id);
        } else {
            edited()[id] = text.trimmed();
        }
        showSource(id);
        Q_EMIT changed();
    });
}

void SettingsForm::addSecret(const systems::Setting& setting)
{
    const bool isEditing = !m_given.before.empty();
    QLineEdit* field = addField(setting);
    field->setEchoMode(QLineEdit::Password);
    field->setPlaceholderText(isEditing            ? tr("Unchanged")
                              : setting.isOptional ? tr("Optional")
                                                   : tr("If empty, Quorate prompts for it"));
    field->setToolTip(tr("Applies to all hosts, and is saved if there is a keychain"));
    auto* remove = new QCheckBox(tr("Remove"), this);
    remove->setObjectName(QStringLiteral("remove-%1").arg(setting.id));
    remove->setAccessibleName(tr("Remove the saved value of %1").arg(setting.id));
    remove->setVisible(isEditing);
    m_grid->addWidget(remove, m_grid->rowCount() - 1, 2);
    const auto take = [this, field, remove, id = setting.id] {
        m_given.secrets.erase(id);
        if (remove->isChecked() || !field->text().isEmpty()) {
            m_given.secrets[id] = remove->isChecked()
                                      ? nullptr
                                      : std::make_shared<const Secret>(field->text().toUtf8());
        }
        Q_EMIT changed();
    };
    connect(field, &QLineEdit::textChanged, this, take);
    connect(remove, &QCheckBox::toggled, this, take);
    const auto enable = [this, field, remove] {
        remove->setEnabled(m_scope->currentIndex() <= 0);
        field->setEnabled(remove->isEnabled() && !remove->isChecked());
    };
    connect(remove, &QCheckBox::toggled, this, enable);
    connect(m_scope, &QComboBox::currentIndexChanged, this, enable);
}

void SettingsForm::setHosts(std::vector<ClusterFileNode> hosts)
{
    const QVariant selected = m_scope->currentData();
    m_scope->clear();
    m_hosts = std::move(hosts);
    m_scope->addItem(tr("All hosts"));
    for (const ClusterFileNode& host : m_hosts) {
        m_scope->addItem(visibleText(host.name), host.id.value);
    }
    m_scope->setCurrentIndex(std::max(0, m_scope->findData(selected)));
}

void SettingsForm::showFindings(const std::vector<service::HostReport>& reports)
{
    for (const service::HostReport& report : reports) {
        if (report.result || report.findings.isFound) {
            m_findings[report.host] = report.findings;
        }
    }
    for (const auto& row : m_rows) {
        showSource(row.first);
    }
}

void SettingsForm::leadTo(const QString& id)
{
    if (m_rows.contains(id)) {
        m_rows.at(id).field->setFocus();
    }
}

Variables& SettingsForm::edited()
{
    return m_scope->currentIndex() > 0 ? m_given.hostSettings[m_scope->currentData().toString()]
                                       : m_given.settings;
}

systems::HostSetting SettingsForm::settingOn(const ClusterFileNode& host, const QString& id)
{
    Variables own = host.settings;
    own.merge(Variables(m_given.hostSettings[host.id.value]));
    const auto settings =
        systems::hostSettings(*m_definition, m_findings[host.id], m_given.settings, own);
    systems::HostSetting setting = *std::ranges::find(settings, id, &systems::HostSetting::id);
    if (setting.value.isEmpty()) {
        setting.value = systems::majorityDefaults(*m_definition, int(m_hosts.size()))[id];
    }
    return setting;
}

void SettingsForm::showScope()
{
    for (const auto& [id, row] : m_rows) {
        const QSignalBlocker quiet(row.field);
        row.field->setText(edited().contains(id) ? edited().at(id) : QString());
        showSource(id);
    }
}

void SettingsForm::showSource(const QString& id)
{
    using Source = systems::HostSetting::Source;
    std::vector<ClusterFileNode> hosts =
        m_hosts.empty() ? std::vector<ClusterFileNode>(1) : m_hosts;
    if (m_scope->currentIndex() > 0) {
        hosts = {m_hosts[static_cast<size_t>(m_scope->currentIndex()) - 1]};
    }
    QStringList values;
    QStringList lines;
    Source highest = Source::Default;
    bool isDiscovered = m_definition->discover.jq.isEmpty();
    for (const ClusterFileNode& host : hosts) {
        const systems::HostSetting setting = settingOn(host, id);
        values.append(setting.value);
        lines.append(QStringLiteral("%1: %2").arg(host.name, setting.value));
        highest = std::max(highest, setting.source);
        isDiscovered = isDiscovered || m_findings[host.id].isFound;
    }
    values.removeDuplicates();
    const bool isPending = highest == Source::Default && !isDiscovered;
    const bool differs = values.size() > 1 || (hosts.size() > 1 && highest == Source::Host);
    const Row& row = m_rows.at(id);
    row.field->setPlaceholderText(visibleText(values.size() > 1 ? dotted(lines) : values.first()));
    row.source->setText(service::sourceName(highest).translated());
    if (differs) {
        row.source->setText(tr("differs by host"));
    } else if (row.isRequired && values.first().isEmpty()) {
        row.source->setText(tr("required"));
    } else if (isPending && !row.isRequired) {
        row.source->setText(tr("not discovered"));
    }
    row.source->setTone(highest > Source::Discovered || row.isRequired ? Tone::Plain : Tone::Muted);
    row.field->setAccessibleDescription(dotted({row.source->text(), row.field->placeholderText()}));
    row.field->setToolTip(row.field->placeholderText());
}

} // namespace quorate::ui
