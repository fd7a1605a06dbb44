// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/upgrade/plan/PlanDetails.h"

#include "core/procedure/plan/PlanSummary.h"
#include "core/procedure/plan/PlannedUpdates.h"
#include "core/procedure/plan/Planner.h"
#include "ui/cluster/UpdatesCard.h"
#include "ui/common/table/TableView.h"
#include "ui/common/widget/CodeView.h"
#include "ui/common/widget/Fold.h"
#include "ui/upgrade/plan/CheckList.h"

#include <QDir>
#include <QVBoxLayout>

namespace quorate::ui {
namespace {

constexpr int kPlanRowsShown = 10; ///< the page scrolls
constexpr int kCommandLines = 12;

std::vector<KeyValueItem> planNotes(const procedure::Plan& plan,
                                    const service::Admission& admission)
{
    std::vector<KeyValueItem> items{
        {PlanDetails::tr("Simulation"),
         admission.simulation ? admission.simulation->sentence.translated() : QString()},
        {PlanDetails::tr("Backup folder"), QDir::toNativeSeparators(plan.backupFolder)},
        {PlanDetails::tr("Plan hash"), procedure::planHash(plan).left(kHashDigitsShown),
         TextStyle::Fixed},
        {PlanDetails::tr("Definition hash"),
         QString::fromLatin1(plan.cluster.definitionSha256.toHex().left(kHashDigitsShown)),
         TextStyle::Fixed}};
    for (const Text& note : procedure::summarise(plan).notes + admission.notices) {
        if (!admission.risks.contains(note)) {
            items.push_back({PlanDetails::tr("Note"), note.translated()});
        }
    }
    std::erase_if(items, [](const KeyValueItem& item) { return item.value.isEmpty(); });
    return items;
}

} // namespace

PlanDetails::PlanDetails(const UiContext& context, UpgradeController& controller, QWidget* parent)
    : QWidget(parent)
    , m_context(context)
    , m_controller(controller)
{
    const Theme& theme = context.theme;
    (new QVBoxLayout(this))->setContentsMargins(0, 0, 0, 0);
    m_updates = new UpdatesCard(theme, tr("Updates to install"), this);
    m_updates->setObjectName(QStringLiteral("planUpdates"));
    m_checks = new CheckList(theme, controller, this);
    m_notes = new KeyValueList(theme, this);
    m_notes->setObjectName(QStringLiteral("planNotes"));
    m_lanes = new LaneChart(theme, this);
    m_lanes->setObjectName(QStringLiteral("planLanes"));
    m_packagesFold = addFold(theme, *layout(), context.settings, "planPackagesFold", {}, m_updates);
    m_checksFold =
        addFold(theme, *layout(), context.settings, "planChecksFold", tr("Checks"), m_checks);
    addFold(theme, *layout(), context.settings, "planNotesFold", tr("Simulation and notes"),
            m_notes);
    m_stepsFold = addFold(theme, *layout(), context.settings, "planStepsFold", {}, m_lanes);
    makeSteps();
}

void PlanDetails::makeSteps()
{
    m_model = makePlanTableModel(this);
    m_table = new TableView(m_context.theme, this);
    m_table->setObjectName(QStringLiteral("planTable"));
    m_table->setAccessibleName(tr("Plan steps"));
    m_table->setTable(m_model);
    m_table->setSortingEnabled(false);
    m_table->setRowsLeast(kPlanRowsShown);
    m_stepsFold->add(m_table);
    m_commands = new CodeView(m_context.theme, CodeView::Mode::Text, kCommandLines, this);
    m_commands->setObjectName(QStringLiteral("planCommands"));
    m_commands->setAccessibleName(tr("Commands"));
    m_commands->setToolTip(tr("Select a step to see only its commands"));
    m_stepsFold->add(m_commands);
    connect(m_table, &TableView::selectedIdsChanged, this, &PlanDetails::refreshCommands);
}

void PlanDetails::showChecks()
{
    m_checksFold->open();
    m_checks->findChild<TableView*>()->setFocus();
}

void PlanDetails::refreshCommands()
{
    const auto& plan = m_controller.plan();
    const QString text = plan ? commandsOf(*plan, StepId{m_table->chosenId()}) : QString();
    m_commands->showText(text);
    m_commands->setVisible(!text.isEmpty());
}

void PlanDetails::refresh()
{
    m_checks->refresh();
    const auto& plan = m_controller.plan();
    if (!plan) {
        return;
    }
    refreshCommands();
    const UpdateRows updates = updateRows(procedure::plannedUpdates(*plan));
    const auto packages = updates.size();
    m_updates->setRows(updates);
    m_packagesFold->setTitle(Text::tr("%n packages", "%n package", packages).translated());
    m_packagesFold->setVisible(packages > 0);
    m_notes->setItems(planNotes(*plan, m_controller.admission()));
    const LaneChartData lanes =
        lanesOf(*plan, m_controller.cluster().status()->assessment.leader, m_context.clock.now());
    if (m_lanes->data().lanes != lanes.lanes) {
        m_lanes->setData(lanes);
    }
    m_model->setRows(stepRows(*plan));
    m_stepsFold->setTitle(Text::tr("%n steps", "%n step", plan->steps.size()).translated());
}

} // namespace quorate::ui
