// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/connect/ServicePage.h"

#include "core/service/cluster/HostForm.h"
#include "core/system/SettingFields.h"
#include "ui/common/table/TableView.h"
#include "ui/common/widget/Card.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Layouts.h"

#include <QFormLayout>
#include <QLineEdit>
#include <QSpinBox>

#include <algorithm>

namespace quorate::ui {

ServicePage::ServicePage(const Theme& theme, QWidget* parent)
    : QWidget(parent)
{
    auto* column = flushLayout<QVBoxLayout>(this, theme.px(12));
    auto* lead = new TextLabel(theme, TextStyle::Body, service::serviceOffer().translated(), this);
    lead->setWordWrap(true);
    column->addWidget(lead);
    column->addWidget(makeTable(theme));
    column->addWidget(makeForm(theme));
    column->addStretch(1);
    setFocusProxy(m_table);
    connect(m_table, &TableView::selectedIdsChanged, this, &ServicePage::changed);
    connect(m_table, &TableView::idActivated, this, [this] { m_hosts->setFocus(); });
    connect(m_health, &QLineEdit::textChanged, this, &ServicePage::changed);
    connect(m_hosts, &QLineEdit::textChanged, this, [this] {
        countHosts();
        Q_EMIT changed();
    });
    connect(m_minUp, &QSpinBox::valueChanged, this, &ServicePage::countHosts);
}

QWidget* ServicePage::makeTable(const Theme& theme)
{
    using Row = service::RunningService;
    const auto unitOf = [](const Row& row) { return row.unit; };
    m_model = new SnapshotTableModel<Row>(
        {{.info = {.id = QStringLiteral("unit"), .title = tr("Service")}, .text = unitOf},
         {.info = {.id = QStringLiteral("package"), .title = tr("Package")},
          .text = [](const Row& row) { return row.packageText().translated(); }},
         {.info = {.id = QStringLiteral("ports"), .title = tr("Listens on"), .stretch = true},
          .text = [](const Row& row) { return row.portsText().translated(); }}},
        unitOf, this);
    auto* card = new Card(theme, {}, this, Card::Padding::Flush);
    m_table = new TableView(theme, card);
    m_table->setObjectName(QStringLiteral("runningServices"));
    m_table->setAccessibleName(tr("Running services"));
    m_table->setTable(m_model);
    card->add(m_table);
    return card;
}

QWidget* ServicePage::makeForm(const Theme& theme)
{
    auto* card = new Card(theme, {}, this);
    m_hosts = new QLineEdit(card);
    m_hosts->setObjectName(QStringLiteral("serviceHostsEdit"));
    m_health = new QLineEdit(card);
    m_health->setObjectName(QStringLiteral("healthEdit"));
    m_health->setPlaceholderText(tr("For example: curl -fsS 127.0.0.1:8080/health"));
    m_verdict = new StatusPill(theme, card);
    m_verdict->setObjectName(QStringLiteral("healthVerdict"));
    m_answers = new TextLabel(theme, TextStyle::Body, {}, card, Tone::Muted);
    m_answers->setObjectName(QStringLiteral("healthAnswers"));
    m_answers->setWordWrap(true);
    m_minUp = new QSpinBox(card);
    m_minUp->setObjectName(QStringLiteral("minUpSpin"));
    m_minUp->setAccessibleName(tr("Must stay up"));
    m_minUp->setRange(1, 1);
    m_minUp->setButtonSymbols(QAbstractSpinBox::NoButtons);
    m_minUp->setMinimumWidth(theme.px(56));
    m_outOf = new TextLabel(theme, TextStyle::Body, {}, card);
    auto* count = new QHBoxLayout;
    count->addWidget(m_minUp);
    count->addWidget(m_outOf, 1);
    auto* form = new QFormLayout;
    form->setRowWrapPolicy(QFormLayout::WrapLongRows);
    form->addRow(tr("All its hosts"), m_hosts);
    form->addRow(tr("Health command"), m_health);
    form->addRow(QString(), m_verdict);
    form->addRow(QString(), m_answers);
    form->addRow(tr("Must stay up"), count);
    card->content()->addLayout(form);
    return card;
}

void ServicePage::offer(const service::RunningServices& services, service::HostList discovered)
{
    constexpr int kRowsMax = 5;
    const QSignalBlocker quiet(this);
    if (discovered.hosts != m_discovered.hosts) {
        m_hosts->setText(discovered.hosts.join(u' '));
    }
    m_discovered = std::move(discovered);
    m_model->setRows(services);
    m_table->fitHeight(std::min(int(services.size()), kRowsMax));
    if (m_table->chosenId().isEmpty()) {
        m_table->selectId(services.front().unit);
    }
}

/// Another number of hosts sets the count to their majority.
void ServicePage::countHosts()
{
    const int hosts = std::max(1, int(service::hostsIn(m_hosts->text()).size()));
    if (hosts != m_minUp->maximum()) {
        m_minUp->setMaximum(hosts);
        m_minUp->setValue(systems::majorityOfHosts(hosts));
    }
    m_outOf->setText(service::outOfHosts(m_minUp->value(), hosts).translated());
    m_minUp->setAccessibleDescription(m_outOf->text());
}

void ServicePage::showTrial(const service::HealthTrial& trial)
{
    using Trial = service::HealthTrial::State;
    const QString sentence = trial.sentence.translated();
    switch (trial.state) {
    case Trial::Untried: m_verdict->setStatus(Glyph::Info, sentence, Tone::Muted); break;
    case Trial::Running: m_verdict->setStatus(Glyph::Turning, sentence, Tone::Muted); break;
    case Trial::Fails: m_verdict->setStatus(Glyph::Cross, sentence, Tone::Bad); break;
    case Trial::Partly: m_verdict->setStatus(Glyph::Triangle, sentence, Tone::Warn); break;
    case Trial::Succeeds: m_verdict->setStatus(Glyph::Check, sentence, Tone::Ok); break;
    }
    m_answers->setText(translated(trial.answers).join(u'\n'));
    m_health->setAccessibleDescription(sentence + u'\n' + m_answers->text());
}

void ServicePage::leadTo(const Error& error)
{
    (error.code == u"bad-setting" ? m_health : m_hosts)->setFocus();
}

service::HostList ServicePage::hostList() const
{
    service::HostList list = m_discovered;
    list.hosts = service::hostsIn(m_hosts->text());
    list.settings = {{service::kUnitSetting, m_table->chosenId()},
                     {service::kHealthSetting, m_health->text().trimmed()},
                     {service::kMinUpSetting, QString::number(m_minUp->value())}};
    return list;
}

bool ServicePage::isComplete() const { return !m_table->chosenId().isEmpty(); }

} // namespace quorate::ui
