// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/cluster/MergedChecks.h"
#include "tests/ui/window/WindowFixture.h"

#include "tests/fixtures/ManyWorkers.h"
#include "ui/cluster/OverviewFacts.h"
#include "ui/common/chart/LaneChart.h"
#include "ui/common/table/TableView.h"
#include "ui/upgrade/plan/PlanFacts.h"

namespace quorate::ui {
namespace {

class ManyNodesPage : public WindowFixture {
protected:
    void openRun()
    {
        runs.add(view);
        open(fixtures::manyWorkers(300));
        window->resize(1366, 768);
        window->showPane(u"upgradePane"_s);
        test::drainEvents();
    }
    QStringList shownNodes()
    {
        const QAbstractItemModel* model = find<TableView>("progressTable")->model();
        QStringList names;
        for (int row = 0; row < model->rowCount(); ++row) {
            names.append(model->index(row, 0).data().toString());
        }
        return names;
    }
    run::StepView& stepOf(int worker, run::StepState state)
    {
        return *std::ranges::find_if(view.steps, [&](const run::StepView& step) {
            return step.node == fixtures::workerId(worker) && step.state == state;
        });
    }

    run::RunView view = fixtures::runInBatches(300, 121, 3);
};

TEST_F(ManyNodesPage, ItNamesTheNodesInWorkAndCountsTheOthersWithinASmallScreen)
{
    openRun();
    EXPECT_EQ(shownNodes().join(u' '), u"worker-122 worker-123 worker-124"_s);
    EXPECT_EQ(find<QLabel>("runCounts")->text(), u"In progress: 3 · Done: 121 · To do: 176"_s);
    const QAbstractItemModel* model = find<TableView>("progressTable")->model();
    EXPECT_EQ(model->index(2, model->columnCount() - 1).data(), u"Drain the node"_s);
    for (const char* name : {"runCounts", "progressTable", "runDetailsFold"}) {
        const auto* part = find<QWidget>(name);
        const QRect place(part->mapTo(window.get(), QPoint()), part->size());
        EXPECT_TRUE(part->isVisible() && window->rect().contains(place)) << name;
    }
    EXPECT_EQ(window->size(), QSize(1366, 768));
}

TEST_F(ManyNodesPage, AFailedNodeComesFirstAndOneBetweenTwoStepsStays)
{
    stepOf(123, run::StepState::Running).state = run::StepState::Failed;
    stepOf(124, run::StepState::Running).state = run::StepState::Done;
    stepOf(7, run::StepState::Done).state = run::StepState::Failed;
    openRun();
    EXPECT_EQ(shownNodes().join(u' '), u"worker-7 worker-123 worker-122 worker-124"_s);
    EXPECT_EQ(find<QLabel>("runCounts")->text(),
              u"Failed: 2 · In progress: 2 · Done: 120 · To do: 176"_s);
}

TEST_F(ManyNodesPage, AFoldedSectionIsFilledWhenItIsOpened)
{
    openRun();
    const QAbstractItemModel* steps = find<TableView>("stepTable")->model();
    EXPECT_EQ(steps->rowCount(), 0);
    EXPECT_LT(find<KeyValueList>("runDetails")->items().size(), 10U);
    ASSERT_TRUE(press("runStepsFold") && press("runTimelineFold"));
    EXPECT_EQ(steps->rowCount(), std::ssize(view.steps));
    EXPECT_EQ(find<TableView>("stepTable")->chosenId(), run::currentStepId(view).value);
    EXPECT_EQ(find<LaneChart>("runLanes")->data().lanes.size(), 4U);
}

TEST_F(ManyNodesPage, ASmallClusterKeepsARowForEachPhase)
{
    view = fixtures::runInBatches(5, 1, 2);
    openRun();
    EXPECT_EQ(shownNodes().size(), 6);
    EXPECT_TRUE(find<QLabel>("runCounts")->isHidden());
}

TEST(ManyNodesOverview, TheRingHasOnlyTheVoters)
{
    EXPECT_EQ(ringOf(fixtures::manyWorkers(300), {}).nodes.size(), 3U);
    EXPECT_EQ(ringOf(fixtures::manyWorkers(4), {}).nodes.size(), 7U);
}

TEST(ManyNodesChecks, PassesShareARowAndEachFailureKeepsItsOwn)
{
    std::vector<procedure::CheckResult> results;
    for (int worker = 1; worker <= 300; ++worker) {
        results.push_back(
            {u"drain"_s, u"Drain"_s, Severity::Error,
             worker > 298 ? procedure::CheckOutcome::Failed : procedure::CheckOutcome::Passed,
             fixtures::workerId(worker), Text(QString::number(worker)), Text()});
    }
    const std::vector<CheckRow> rows = checkRows(results);
    ASSERT_EQ(rows.size(), 3U);
    EXPECT_EQ(rows[1].node, u"worker-300"_s);
    EXPECT_TRUE(rows[2].node.endsWith(u"worker-5 and 293 more"));
    EXPECT_EQ(rows[2].found, QString());
}

TEST(ManyNodesChecks, APlanGetsTheFirstFindingsOfACheckAndACountOfTheRest)
{
    std::vector<procedure::CheckResult> findings;
    for (int worker = 1; worker <= 300; ++worker) {
        procedure::CheckResult& finding = findings.emplace_back();
        finding.id = worker > 295 ? u"rare"_s : u"common"_s;
        finding.node = fixtures::workerId(worker);
    }
    const auto kept = service::withManyFindingsCounted(findings);
    ASSERT_EQ(kept.size(), 3U + 1 + 5);
    EXPECT_TRUE(kept[3].text.english().contains(u"worker-8 and 287 more"));
    EXPECT_EQ(kept.back().node, fixtures::workerId(300));
}

} // namespace
} // namespace quorate::ui
