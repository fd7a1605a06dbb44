// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/upgrade/RunProgress.h"

#include "ui/common/table/TableView.h"
#include "ui/common/widget/Card.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/PageScroll.h"
#include "ui/upgrade/StepOutput.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QScopedValueRollback>
#include <QTabBar>

#include <algorithm>

namespace quorate::ui {
namespace {

constexpr int kBesidePhases = 860; ///< any narrower and the side goes below the phases
constexpr int kBesideSteps = 900;  ///< any narrower and the output goes below the steps
constexpr int kStepsHeightMin = 110;
constexpr int kFailedOutputHeight = 270;
constexpr int kDetailHeight = 56; ///< two lines

} // namespace

RunProgress::RunProgress(const UiContext& context, QWidget* side, QWidget* parent)
    : QWidget(parent)
    , m_context(context)
{
    auto* column = m_column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(context.theme.px(12));
    auto* row = new AdaptiveRow(context.theme, kBesidePhases, this);
    row->add(makeOverview(), 13);
    row->add(side, 7);
    column->addWidget(row);
    column->addWidget(makeSteps(), 1);
    connect(m_allSteps, &QCheckBox::toggled, this, &RunProgress::refresh);
    connect(m_lanes, &LaneChart::segmentChosen, this, &RunProgress::choose);
    connect(m_table, &TableView::selectedIdsChanged, this, [this] {
        if (!m_isRefreshing && !m_table->chosenId().isEmpty()) {
            choose(m_table->chosenId());
        }
    });
    connect(m_board, &PhaseBoard::phaseChosen, this, [this](const PhaseGroup& group) {
        const auto current = std::size_t(m_view->stepNumber - 1);
        choose(m_view->steps[group.contains(current) ? current : group.first].id.value);
    });
}

QWidget* RunProgress::makeOverview()
{
    const Theme& theme = m_context.theme;
    auto* card = new Card(theme, {}, this);
    auto* tabs = m_tabs = new QTabBar(card);
    tabs->setObjectName(QStringLiteral("runViews"));
    tabs->setAccessibleName(tr("Progress"));
    tabs->setDrawBase(false);
    tabs->setExpanding(false);
    tabs->addTab(tr("Phases"));
    tabs->addTab(tr("Timeline"));
    m_allSteps = new QCheckBox(tr("Show all steps"), card);
    m_allSteps->setObjectName(QStringLiteral("allStepsCheck"));
    auto* head = new QHBoxLayout;
    head->addWidget(tabs, 1);
    head->addWidget(m_allSteps);
    card->content()->addLayout(head);
    auto* stack = new PageStack(card);
    m_board = new PhaseBoard(theme, stack);
    m_lanes = new LaneChart(theme, stack);
    m_lanes->setObjectName(QStringLiteral("runLanes"));
    stack->addWidget(m_board);
    stack->addWidget(m_lanes);
    card->add(stack, 1);
    connect(tabs, &QTabBar::currentChanged, stack, &PageStack::setCurrentIndex);
    return card;
}

QWidget* RunProgress::makeSteps()
{
    const Theme& theme = m_context.theme;
    auto* card = new Card(theme, {}, this, Card::Padding::Flush);
    m_model = makeRunTableModel(this);
    m_table = new TableView(theme, card);
    m_table->setObjectName(QStringLiteral("stepTable"));
    m_table->setAccessibleName(tr("Steps"));
    m_table->setTable(m_model);
    m_table->setSortingEnabled(false);
    m_table->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    m_table->setMinimumHeight(theme.px(kStepsHeightMin));
    m_table->rememberLayout(m_context.settings, QStringLiteral("runSteps"));
    card->add(m_table, 1);
    m_detail = new TextLabel(theme, TextStyle::Body, {}, card, Tone::Muted);
    m_detail->setObjectName(QStringLiteral("stepDetail"));
    m_detail->setWordWrap(true);
    m_detail->setContentsMargins(theme.px(12), 0, theme.px(12), theme.px(4));
    card->add(m_detail);
    card->setMinimumHeight(theme.px(kStepsHeightMin + kDetailHeight)); // the table asks for none
    auto* row = m_stepsRow = new AdaptiveRow(theme, kBesideSteps, this);
    row->add(card, 3);
    m_output = new StepOutput(theme, this);
    row->add(m_output, 2);
    return row;
}

void RunProgress::showRun(service::RunViewPtr view)
{
    const service::RunViewPtr before = std::exchange(m_view, std::move(view));
    m_groups = phaseGroups(m_view->steps);
    const bool hasJustStopped = before != nullptr && m_view->attention && !before->attention;
    if (before == nullptr || before->id != m_view->id
        || m_chosen == run::currentStepId(*before).value || hasJustStopped) {
        m_chosen = run::currentStepId(*m_view).value;
    }
    if (hasJustStopped) {
        m_tabs->setCurrentIndex(0); // the timeline would push the step out of view
        revealChosen();
    }
    placeOutput();
    const auto* cluster = m_context.clusters.service(m_view->cluster.id);
    // Once leadership has moved, marking the leader would suggest that it did not go last.
    const auto leader = cluster != nullptr ? cluster->status()->assessment.leader : std::nullopt;
    const bool marksLeader =
        !run::isEnded(m_view->phase) && !m_view->order.empty() && leader == m_view->order.back();
    m_lanes->setData(
        lanesOf(*m_view, m_groups, marksLeader ? leader : std::nullopt, m_context.clock.now()));
    refresh();
}

/// When a command has failed, its output comes first, at full width.
void RunProgress::placeOutput()
{
    const run::StepView* step = run::currentStep(*m_view);
    const bool comesFirst = m_view->attention && m_view->attention->isFailure() && step != nullptr
                            && !step->output.isEmpty();
    if (comesFirst == (m_output->parentWidget() == this)) {
        return;
    }
    m_output->setMinimumHeight(comesFirst ? m_context.theme.px(kFailedOutputHeight) : 0);
    comesFirst ? m_column->insertWidget(0, m_output) : m_stepsRow->add(m_output, 2);
}

void RunProgress::focusSteps() { m_table->setFocus(); }

/// Waits for the new rows and the banner to be laid out.
void RunProgress::revealChosen()
{
    QTimer::singleShot(0, m_table, [table = m_table] {
        table->scrollTo(table->currentIndex().siblingAtColumn(0));
    });
}

void RunProgress::choose(const QString& step)
{
    m_chosen = step;
    refresh();
}

void RunProgress::refresh()
{
    if (m_view == nullptr) {
        return;
    }
    const QScopedValueRollback refreshing(m_isRefreshing, true);
    std::vector<StepRow> rows = stepRows(*m_view, m_context.clock.now());
    const auto found = std::ranges::find(rows, m_chosen, &StepRow::id);
    const auto chosen = std::size_t(found == rows.end() ? 0 : found - rows.begin());
    for (const PhaseGroup& group : m_groups) {
        if (group.contains(chosen) && !m_allSteps->isChecked()) {
            rows.resize(group.end);
            rows.erase(rows.begin(), rows.begin() + std::ptrdiff_t(group.first));
        }
    }
    const bool hasNewRows = int(rows.size()) != m_model->rowCount();
    m_model->setRows(std::move(rows));
    if (m_table->selectedIds().size() < 2 && (hasNewRows || m_table->chosenId() != m_chosen)) {
        m_table->selectId(m_chosen);
        revealChosen();
    }
    m_board->showRun(*m_view, m_groups, chosen);
    m_detail->setText(chosen < m_view->steps.size()
                          ? detailOf(*m_view, m_view->steps[chosen], m_context.clock.now())
                          : QString());
    m_output->showStep(*m_view, StepId{m_chosen});
}

} // namespace quorate::ui
