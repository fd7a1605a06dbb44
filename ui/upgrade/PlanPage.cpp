// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/PlainFile.h"
#include "core/base/VisibleText.h"
#include "core/procedure/Duration.h"
#include "core/procedure/plan/NoReturn.h"
#include "core/procedure/plan/PlannedUpdates.h"
#include "core/procedure/plan/Planner.h"
#include "core/report/ChangeRequest.h"
#include "core/service/plan/SavedPlan.h"
#include "ui/cluster/UpdatesCard.h"
#include "ui/common/Format.h"
#include "ui/common/dialog/Dialogs.h"
#include "ui/common/table/TableView.h"
#include "ui/common/widget/Card.h"
#include "ui/common/widget/CodeView.h"
#include "ui/common/widget/FlowLayout.h"
#include "ui/common/widget/Labels.h"
#include "ui/upgrade/WizardPages.h"

#include <QCheckBox>
#include <QDir>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QMouseEvent>
#include <QPointer>
#include <QPushButton>
#include <QSignalBlocker>
#include <QVBoxLayout>

namespace quorate::ui {
namespace {

constexpr int kRowsShown = 10; ///< rows of the plan; the page scrolls
constexpr int kCommandLines = 12;

/// A wrapping label for a check box. Clicking it toggles the box, like the built-in label.
class TickLabel final : public TextLabel {
public:
    TickLabel(const Theme& theme, const QString& text, QCheckBox* box, QWidget* parent)
        : TextLabel(theme, TextStyle::Body, text, parent, Tone::Warn)
        , m_box(box)
    {
        setWordWrap(true);
    }

protected:
    void mouseReleaseEvent(QMouseEvent* event) override
    {
        if (event->button() == Qt::LeftButton) {
            m_box->click();
        }
    }

private:
    QCheckBox* m_box;
};

/// What the operator needs to know before agreeing to a plan.
QString planSummary(const procedure::Plan& plan, TimePoint now)
{
    const QString duration = durationText(procedure::roundedUp(plan.expectedDuration()));
    QStringList parts;
    if (plan.installs()) {
        parts.append((plan.purpose == procedure::Purpose::Rollback
                          ? PlanPage::tr("This plan rolls back to %1.")
                      : plan.isDowngrade() ? PlanPage::tr("This plan downgrades to %1.")
                                           : PlanPage::tr("This plan upgrades to %1."))
                         .arg(plan.targetVersion.toString()));
    }
    parts.append(
        (plan.estimates.empty()
             ? PlanPage::tr("The estimated duration is %1.")
             : PlanPage::tr("The estimated duration is %1, based on earlier runs on this cluster."))
            .arg(duration));
    if (plan.hasOutage()) {
        parts.append(PlanPage::tr("It includes a planned outage."));
    }
    if (const auto& start = plan.window.earliestStart) {
        parts.append(PlanPage::tr("The earliest start is %1.").arg(sensibleTimeText(*start, now)));
    }
    if (const auto& end = plan.window.latestEnd) {
        parts.append(PlanPage::tr("The latest end is %1.").arg(sensibleTimeText(*end, now)));
    }
    return parts.join(u' ');
}

/// One line for each check box, and for each value that the operator has changed.
QString optionsText(const UpgradeController& wizard)
{
    QStringList lines;
    for (const auto& spec : wizard.method() != nullptr ? wizard.method()->parameters
                                                       : std::vector<procedure::ParameterSpec>()) {
        QString value = wizard.parameter(spec).trimmed();
        if (spec.type == procedure::ParameterType::Flag) {
            value = value == u"true" ? PlanPage::tr("yes") : PlanPage::tr("no");
        }
        if (!value.isEmpty() && value != spec.defaultValue.trimmed()) {
            lines.append(QStringLiteral("%1: %2").arg(spec.title.translated(), value));
        }
    }
    return lines.join(u'\n');
}

} // namespace

PlanPage::PlanPage(const UiContext& context, UpgradeController& controller, QWidget* parent)
    : WizardPage(context, controller, parent)
{
    setObjectName(QStringLiteral("planPage"));
    m_summary = new TextLabel(theme(), TextStyle::Sentence, {}, this);
    m_summary->setObjectName(QStringLiteral("planSummary"));
    m_summary->setWordWrap(true);
    m_summary->setFocusPolicy(Qt::ClickFocus);
    m_column->addWidget(m_summary);
    m_column->addWidget(makeFacts());
    m_column->addWidget(makeDecisions());
    m_updates = new UpdatesCard(theme(), tr("Updates to install"), this);
    m_updates->setObjectName(QStringLiteral("planUpdates"));
    m_column->addWidget(m_updates);
    auto* lanesCard = new Card(theme(), tr("Forecast"), this);
    m_lanes = new LaneChart(theme(), lanesCard);
    m_lanes->setObjectName(QStringLiteral("planLanes"));
    lanesCard->add(m_lanes, 1);
    m_column->addWidget(lanesCard, 4);
    auto* tableCard = new Card(theme(), {}, this, Card::Padding::Flush);
    m_model = makePlanTableModel(this);
    m_table = new TableView(theme(), tableCard);
    m_table->setObjectName(QStringLiteral("planTable"));
    m_table->setAccessibleName(tr("Plan steps"));
    m_table->setTable(m_model);
    m_table->setSortingEnabled(false);
    m_table->setRowsLeast(kRowsShown);
    m_table->setEmptyText(tr("No plan has been created."),
                          tr("The plan is based on the current status of the nodes."));
    tableCard->add(m_table, 1);
    m_column->addWidget(tableCard, 5);
    m_commandsCard = new Card(theme(), tr("Commands"), this);
    m_commandsCard->setCaption(tr("Select a step to see only its commands"));
    m_commands = new CodeView(theme(), CodeView::Mode::Text, kCommandLines, m_commandsCard);
    m_commands->setObjectName(QStringLiteral("planCommands"));
    m_commands->setAccessibleName(tr("Commands"));
    m_commandsCard->add(m_commands, 1);
    m_column->addWidget(m_commandsCard, 4);
    connect(m_table, &TableView::selectedIdsChanged, this, &PlanPage::refreshCommands);
}

QWidget* PlanPage::makeDecisions()
{
    m_decisions = new Card(theme(), tr("Before you start"), this);
    auto* warnings = new QWidget(m_decisions);
    m_warnings = new QVBoxLayout(warnings);
    m_warnings->setContentsMargins(0, 0, 0, 0);
    m_decisions->add(warnings);
    m_consentLabel = new TextLabel(theme(), TextStyle::Body, {}, m_decisions);
    m_consentLabel->setWordWrap(true);
    m_consentLabel->setTextFormat(Qt::RichText);
    m_consent = new QLineEdit(m_decisions);
    m_consent->setObjectName(QStringLiteral("consentEdit"));
    m_decisions->add(m_consentLabel);
    m_decisions->add(m_consent);
    connect(m_consent, &QLineEdit::textChanged, &m_controller, &UpgradeController::typeConsent);
    connect(m_consent, &QLineEdit::returnPressed, this, [this] {
        if (m_controller.nextPage()) { // Enter never starts a run
            m_controller.goOn();
        }
    });
    return m_decisions;
}

QWidget* PlanPage::toDo()
{
    if (!m_controller.startRefusal().isEmpty()) {
        return m_start;
    }
    for (const auto& warning : m_shownWarnings) {
        if (!m_controller.isAccepted(warning.id)) {
            return m_decisions->findChild<QCheckBox*>(QStringLiteral("accept-%1").arg(warning.id));
        }
    }
    // The page scrolls to the focus, which must not hide the summary without need.
    return m_controller.hasConsent() ? static_cast<QWidget*>(m_summary) : m_consent;
}

QWidget* PlanPage::makeFacts()
{
    auto* card = new Card(theme(), tr("Summary"), this);
    m_facts = new KeyValueList(theme(), card);
    m_facts->setObjectName(QStringLiteral("planFacts"));
    card->add(m_facts);
    m_pause = new QCheckBox(tr("Pause before the point of no return"), card);
    m_pause->setObjectName(QStringLiteral("pauseAtNoReturnCheck"));
    m_pause->setToolTip(tr("The run waits there until you resume it, so that you can test first"));
    connect(m_pause, &QCheckBox::clicked, &m_controller, &UpgradeController::setPausesAtNoReturn);
    card->add(m_pause);
    if (m_controller.isSavedPlan()) {
        m_start = addWindowEnd(*card, tr("Schedule the start"), QStringLiteral("planStart"),
                               &procedure::Window::earliestStart);
        m_start->setToolTip(tr("In this computer's time zone. The plan hash stays the same"));
    }
    m_simulation = new TextLabel(theme(), TextStyle::Body, {}, card);
    m_simulation->setObjectName(QStringLiteral("simulationLabel"));
    m_simulation->setWordWrap(true);
    card->add(m_simulation);
    card->content()->addLayout(makePapers(card));
    return card;
}

QLayout* PlanPage::makePapers(QWidget* parent)
{
    auto* field = new QWidget(parent);
    auto* ticket = new QLineEdit(m_controller.ticket(), field);
    ticket->setObjectName(QStringLiteral("ticketEdit"));
    ticket->setAccessibleName(tr("Ticket"));
    ticket->setPlaceholderText(tr("Optional"));
    ticket->setMaxLength(procedure::kTicketMax);
    connect(ticket, &QLineEdit::textChanged, &m_controller, &UpgradeController::setTicket);
    auto* labelled = new QHBoxLayout(field);
    labelled->setContentsMargins(0, 0, 0, 0);
    labelled->addWidget(new TextLabel(theme(), TextStyle::Body, tr("Ticket"), field, Tone::Muted));
    labelled->addWidget(ticket);
    auto* save = new QPushButton(tr("Save plan…"), parent);
    save->setObjectName(QStringLiteral("savePlanButton"));
    connect(save, &QPushButton::clicked, this, [this] {
        exportPlan({.title = tr("Save plan"),
                    .fileName = QStringLiteral("plan.yaml"),
                    .filters = {tr("Plans (*.yaml)")}},
                   [](const QString& path, const procedure::Plan& plan) {
                       return savePlainFile(path, procedure::toYaml(plan));
                   });
    });
    auto* request = new QPushButton(tr("Save change request…"), parent);
    request->setObjectName(QStringLiteral("changeRequestButton"));
    request->setToolTip(tr("A summary and runbook for a change board. Save the plan too, so that "
                           "you can run it once it is approved"));
    connect(request, &QPushButton::clicked, this, [this] {
        exportPlan({.title = tr("Save change request"),
                    .fileName = QStringLiteral("change-request.pdf"),
                    .filters = {tr("PDF or HTML (*.pdf *.html)")}},
                   [this](const QString& path, const procedure::Plan& plan) {
                       return report::saveChangeRequest(path, plan, m_context.clock.now(),
                                                        m_controller.admission().notices);
                   });
    });
    auto* row = new FlowLayout(theme().px(8));
    row->addWidget(field);
    row->addWidget(save);
    row->addWidget(request);
    return row;
}

void PlanPage::exportPlan(const FileQuestion& question, const Save& save)
{
    if (!m_controller.plan()) {
        return;
    }
    m_context.dialogs.askSaveFile(
        question, [this, self = QPointer(this), save](const QString& path) {
            if (!self || path.isEmpty() || !m_controller.plan()) {
                return;
            }
            if (const auto saved = save(path, *m_controller.plan()); !saved) {
                m_context.dialogs.showError(saved.error(), [] {});
            }
        });
}

void PlanPage::refreshCommands()
{
    const auto& plan = m_controller.plan();
    const QString text = plan ? commandsOf(*plan, StepId{m_table->chosenId()}) : QString();
    m_commands->showText(text);
    m_commandsCard->setVisible(!text.isEmpty());
}

void PlanPage::refresh()
{
    refreshCommands();
    const auto& plan = m_controller.plan();
    m_summary->setText(plan ? planSummary(*plan, m_context.clock.now()) : QString());
    m_updates->setUpdates(plan ? procedure::plannedUpdates(*plan) : UpdatesByNode());
    m_pause->setVisible(plan && procedure::noReturnStep(*plan) != nullptr);
    m_pause->setEnabled(!m_controller.isSavedPlan()); // it is part of the hash
    m_pause->setChecked(plan && plan->pausesAtNoReturn);
    if (!plan) {
        m_model->setRows({});
        m_lanes->setData({});
        m_simulation->setText({});
        forgetAnswers();
        refreshConsent();
        return;
    }
    const auto leader = m_controller.cluster().status()->assessment.leader;
    const LaneChartData lanes = lanesOf(*plan, leader, m_context.clock.now());
    if (m_lanes->data().lanes != lanes.lanes) {
        m_lanes->setData(lanes);
    }
    m_model->setRows(stepRows(*plan));
    QStringList order;
    for (const NodeId& node : plan->order) {
        order.append(node == leader ? QStringLiteral("%1 (%2)").arg(node.value,
                                                                    leaderWord(plan->cluster.rules))
                                    : node.value);
    }
    std::vector<KeyValueItem> facts{{tr("Order"), order.join(QStringLiteral(" → "))},
                                    {tr("User impact"), plan->userImpact.translated(),
                                     TextStyle::Body,
                                     plan->cutsUsersOff ? Tone::Warn : Tone::Plain}};
    if (!plan->backupFolder.isEmpty()) {
        facts.push_back({tr("Backup folder"), QDir::toNativeSeparators(plan->backupFolder)});
    }
    facts.push_back({tr("Plan hash"), procedure::planHash(*plan).left(16), TextStyle::Fixed});
    if (const auto& saved = m_controller.savedPlan()) {
        facts.push_back(
            {tr("Saved plan"),
             sentences(
                 {tr("Created on %1 for %2. It still fits this cluster.")
                      .arg(dateTimeText(plan->plannedAt),
                           plan->plannedFor.value_or(plan->cluster).name),
                  service::rewordingNotice(*saved, procedure::planHash(*plan)).translated()})});
    }
    if (const QString options = optionsText(m_controller); !options.isEmpty()) {
        facts.insert(facts.begin() + 1, KeyValueItem{tr("Options"), options});
    }
    if (const QByteArray& sha256 = plan->cluster.definitionSha256; !sha256.isEmpty()) {
        facts.push_back({tr("Definition hash"), QString::fromLatin1(sha256.toHex().left(16)),
                         TextStyle::Fixed});
    }
    for (const procedure::PlanWarning& note : plan->warnings) {
        if (note.severity == Severity::Info) {
            facts.push_back({tr("Note"), note.text.translated()});
        }
    }
    for (const Text& notice : m_controller.admission().notices) {
        facts.push_back({tr("Note"), notice.translated(), TextStyle::Body, Tone::Warn});
    }
    m_facts->setItems(facts);
    const auto& summary = m_controller.simulation();
    m_simulation->setText(summary ? summary->sentence.translated()
                                  : tr("Simulating the plan with injected faults…"));
    refreshWarnings();
    refreshConsent();
}

void PlanPage::refreshConsent()
{
    m_decisions->setVisible(!m_shownWarnings.empty() || !m_controller.consentWord().isEmpty());
    m_consentLabel->setVisible(!m_controller.consentWord().isEmpty());
    m_consent->setVisible(!m_controller.consentWord().isEmpty());
    m_consentLabel->setText(
        tr("Users will be disconnected during this run. Type <b>%1</b> to confirm.")
            .arg(m_controller.consentWord().toHtmlEscaped()));
    m_consent->setAccessibleName(tr("Type %1 to confirm").arg(m_controller.consentWord()));
}

/// Clears the user's answers, which applied to the previous plan.
void PlanPage::forgetAnswers()
{
    forgetWarnings();
    const QSignalBlocker quiet(m_consent);
    m_consent->clear();
}

void PlanPage::forgetWarnings()
{
    m_shownWarnings.clear();
    while (QLayoutItem* item = m_warnings->takeAt(0)) {
        item->widget()->deleteLater();
        delete item;
    }
}

void PlanPage::refreshWarnings()
{
    const auto warnings = m_controller.warnings();
    if (warnings == m_shownWarnings) {
        return;
    }
    forgetWarnings();
    m_shownWarnings = warnings;
    for (const auto& warning : warnings) {
        auto* line = new QWidget(m_decisions);
        auto* row = new QHBoxLayout(line);
        row->setContentsMargins(0, 0, 0, 0);
        auto* check = new QCheckBox(line);
        check->setObjectName(QStringLiteral("accept-%1").arg(warning.id));
        check->setAccessibleName(visibleText(warning.text.translated()));
        check->setChecked(m_controller.isAccepted(warning.id));
        auto* text = new TickLabel(theme(), warning.text.translated(), check, line);
        row->addWidget(check, 0, Qt::AlignTop);
        row->addWidget(text, 1);
        m_warnings->addWidget(line);
        line->show(); // show it now so it can take the focus; the layout would do so later
        connect(check, &QCheckBox::toggled, this,
                [this, id = warning.id](bool on) { m_controller.accept(id, on); });
    }
}

} // namespace quorate::ui
