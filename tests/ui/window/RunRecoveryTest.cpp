// SPDX-License-Identifier: GPL-3.0-or-later
// The phases of a run, and the ways on from a stopped one.
#include "tests/ui/window/WindowFixture.h"

#include "core/run/SnapshotJson.h"
#include "ui/common/table/TableView.h"
#include "ui/common/widget/Notices.h"
#include "ui/common/widget/QuorumBanner.h"
#include "ui/upgrade/PlanFacts.h"
#include "ui/upgrade/UpgradePane.h"
#include "ui/upgrade/UpgradeWizard.h"

#include <QAction>
#include <QLabel>
#include <QListWidget>
#include <QPushButton>

namespace quorate::ui {
namespace {

class RunRecovery : public WindowFixture {
protected:
    void show(const run::RunView& view)
    {
        runs.add(view);
        open(fixtures::gatewayProdUpgrading());
        window->showRun(view.id);
    }
    QString phaseState(const char* name)
    {
        return find<QWidget>(name)->accessibleName().section(u' ', -1);
    }
    TableView& steps() { return *find<TableView>("stepTable"); }
};

TEST_F(RunRecovery, EarlierRunsCanBeListedDuringARun)
{
    show(fixtures::runAtNodeTwo());
    find<QPushButton>("allRunsButton")->click();
    Q_EMIT runs.runsChanged();
    EXPECT_FALSE(steps().isVisible());
}

TEST_F(RunRecovery, AnOverrideIsConfirmedFirst)
{
    run::RunView view = fixtures::runAtNodeTwo();
    view.offers = {{.command = run::RunCommand::Override,
                    .title = QStringLiteral("Override"),
                    .consequence = {},
                    .check = QStringLiteral("space")}};
    view.inspections = fixtures::runWithFailedCommand().inspections;
    show(view);
    EXPECT_TRUE(find<QWidget>("runChecks")->isVisible());
    dialogs.confirmAnswers = {false, true};
    find<QPushButton>("offer-override")->click();
    test::drainEvents();
    EXPECT_TRUE(runs.commands.empty());
    find<QPushButton>("offer-override")->click();
    test::drainEvents();
    ASSERT_EQ(runs.commands.size(), 1U);
    EXPECT_EQ(runs.commands[0].second, run::RunCommand::Override);
}

TEST_F(RunRecovery, TheRunsLinkListsTheRunsEvenDuringARun)
{
    show(fixtures::runAtNodeTwo());
    find<QAction>("runsAction")->trigger();
    test::drainEvents();
    EXPECT_TRUE(window->upgradePane().isVisible());
    EXPECT_FALSE(window->upgradePane().isRunShown());
}

TEST_F(RunRecovery, TheButtonsStayInPlaceWhenTheTextsAroundThemGrow)
{
    run::RunView view = fixtures::runAtNodeTwo();
    show(view);
    auto* banner = find<QuorumBanner>("quorumBanner");
    const auto cancelAt = [this] {
        test::drainEvents();
        return find<QWidget>("offer-cancel")->mapTo(window.get(), QPoint());
    };
    view.offers.front().title = QStringLiteral("Pause before a");
    runs.update(view);
    banner->setText({.head = QStringLiteral("Short")});
    const QPoint before = cancelAt();
    view.offers.front().title = QStringLiteral("Pause before the next step");
    runs.update(view);
    banner->setText({.head = QStringLiteral("Two")});
    QuorumBannerText text = banner->text();
    while (banner->sizeHint().width() < banner->width() * 3 / 2) {
        text.rest += QStringLiteral(" lines");
        banner->setText(text);
    }
    EXPECT_EQ(cancelAt(), before);
}

TEST_F(RunRecovery, AStepThatMayBeSkippedIsNotShownAsRunning)
{
    run::RunView view = fixtures::runAtNodeTwo();
    const auto current = std::size_t(view.stepNumber - 1);
    view.steps[current].isUndecided = true;
    EXPECT_EQ(stepRows(view, fixtures::sceneTime())[current].state.word, u"Waiting");
}

TEST_F(RunRecovery, AFailedQuorumCheckReplacesWhatItsStepWasWaitingFor)
{
    run::RunView view = fixtures::runAtNodeTwo();
    view.phase = run::RunPhase::Paused;
    view.attention.emplace().code = QStringLiteral("gate-refused");
    const auto current = std::size_t(view.stepNumber - 1);
    EXPECT_EQ(stepRows(view, fixtures::sceneTime())[current].waitingFor,
              u"The latest quorum check failed");
}

TEST_F(RunRecovery, ASuccessfulRunStillSaysThatQuorumWasLost)
{
    run::RunView view = fixtures::runAtNodeTwo();
    view.phase = run::RunPhase::Succeeded;
    view.majority = 2;
    view.votersSeen = {{.at = fixtures::sceneTime(), .ready = 1, .voters = 3}};
    view.quorumNotice = run::quorumNoticeOf(view);
    show(view);
    EXPECT_TRUE(find<NoticeBar>("runAttention")->text().contains(u"Quorum was lost"));
    find<QPushButton>("allRunsButton")->click();
    auto* list = find<TableView>("runTable");
    list->selectId(view.id.value);
    EXPECT_TRUE(list->selectionAsText().contains(u"Quorum was lost"));
    EXPECT_EQ(run::summaryFromJson(run::summaryToJson(view)).value().quorumNotice,
              view.quorumNotice);
}

TEST_F(RunRecovery, AStoppedRunSaysWhetherItsNodeIsResponding)
{
    const run::RunView view = fixtures::runPausedWrongVersion();
    show(view);
    const auto bannerWith = [this](const std::optional<Error>& error,
                                   NodeState state = NodeState::Ready) {
        auto status = *clusters->at(0).status();
        auto snapshot = *status.snapshot;
        for (NodeRecord& node : snapshot.nodes) {
            node.attemptedAt = fixtures::sceneTime();
            node.last = node.last.value_or(Observation{});
            node.last->self.state = state;
            node.error = error;
        }
        status.snapshot = std::make_shared<const ClusterSnapshot>(snapshot);
        clusters->at(0).setStatus(status);
        return find<NoticeBar>("runAttention")->text();
    };
    EXPECT_TRUE(bannerWith(Error{}).contains(u"node-2 is currently not responding."));
    EXPECT_TRUE(bannerWith(std::nullopt).contains(u"node-2 is currently responding"));
    EXPECT_TRUE(bannerWith(std::nullopt, NodeState::NotReady).contains(u"but not ready"));
    run::RunView refused = view;
    refused.attention.emplace().code = QStringLiteral("gate-refused");
    runs.update(refused);
    EXPECT_FALSE(bannerWith(Error{}).contains(u"currently report ready"));
    EXPECT_TRUE(bannerWith(std::nullopt).contains(u"currently report ready"));
}

TEST_F(RunRecovery, OnlyTheStepsOfOnePhaseAreListed)
{
    run::RunView view = fixtures::runAtNodeTwo();
    show(view);
    EXPECT_EQ(phaseState("phase-0008"), u"Done");
    EXPECT_EQ(phaseState("phase-0012"), u"Running");
    EXPECT_EQ(phaseState("phase-0013"), u"Planned");
    EXPECT_EQ(steps().model()->rowCount(), 1);
    ASSERT_TRUE(press("phase-0001"));
    EXPECT_EQ(steps().model()->rowCount(), 2);
    ++view.stepNumber;
    runs.update(view);
    EXPECT_EQ(steps().chosenId(), u"0001") << "somebody is reading it";
    runs.update(fixtures::runPausedWrongVersion());
    EXPECT_EQ(steps().chosenId(), u"0013");
    EXPECT_EQ(phaseState("phase-0013"), u"Stopped");
    ASSERT_TRUE(press("allStepsCheck"));
    EXPECT_EQ(steps().model()->rowCount(), int(view.steps.size()));
}

TEST_F(RunRecovery, AFailedStepIsRetriedWithOneClick)
{
    run::RunView view = fixtures::runPausedWrongVersion();
    view.attention = run::Attention{};
    view.attention->code = QStringLiteral("operation-failed");
    view.offers = fixtures::runWithFailedCommand().offers;
    show(view);

    ASSERT_TRUE(press("offer-retry-step"));
    EXPECT_TRUE(dialogs.confirmations.empty());
    EXPECT_EQ(runs.commands.size(), 1U);
}

TEST_F(RunRecovery, EndAndPlanAgainKeepsTheChoicesAndLeavesNothingOpen)
{
    run::RunView view = fixtures::runPausedWrongVersion();
    view.packagePath = QStringLiteral("new.qpkg");
    view.window.latestEnd = fixtures::sceneTime() + std::chrono::hours(2);
    show(view);
    dialogs.confirmAnswers = {true};
    ASSERT_TRUE(press("planAgainButton"));
    view.isEnding = true;
    runs.update(view);
    view.obligations.clear();
    runs.update(view);
    ASSERT_EQ(runs.commands.size(), 1U) << "one click is one command";
    EXPECT_EQ(runs.commands[0].second, run::RunCommand::Cancel);
    EXPECT_EQ(window->upgradePane().wizard(), nullptr);

    view.phase = run::RunPhase::Failed;
    view.cause = QStringLiteral("It broke.");
    view.attention.reset();
    runs.update(view);
    EXPECT_TRUE(find<NoticeBar>("runAttention")->text().startsWith(view.cause.english()));
    ASSERT_TRUE(test::waitUntil([this] { return window->upgradePane().wizard() != nullptr; }));
    const UpgradeController& again = window->upgradePane().wizard()->controller();
    EXPECT_EQ(again.packagePath(), view.packagePath);
    EXPECT_EQ(again.window(), view.window);
    EXPECT_TRUE(find<QAbstractButton>("windowEndCheck")->isChecked());
}

TEST_F(RunRecovery, PlanningAgainLeadsStraightToThePlanButGivesNoConsent)
{
    prepareUpgrade();
    run::RunView view = fixtures::runSucceeded();
    view.phase = run::RunPhase::Failed;
    view.method = upgrades.nextPlan->procedure;
    view.packagePath = upgrades.nextPackage->path;
    show(view);
    ASSERT_TRUE(press("planAgainButton"));
    UpgradeController& again = window->upgradePane().wizard()->controller();
    ASSERT_TRUE(test::waitUntil([&] { return again.simulation().has_value(); }));
    test::drainEvents();
    EXPECT_EQ(again.page(), UpgradeController::Page::Plan);
    EXPECT_FALSE(again.canGoOn());
    again.goBack();
    test::drainEvents();
    EXPECT_EQ(again.page(), UpgradeController::Page::Checks);
}

TEST_F(RunRecovery, TheRecommendedWayOnIsTheFirstOfTheNextSteps)
{
    show(fixtures::runPausedWrongVersion());
    EXPECT_TRUE(find<QLabel>("runChoices")->text().startsWith(u"End and plan again"));
}

TEST_F(RunRecovery, AFailedRunIsNotPlannedAgainDuringANewerOne)
{
    run::RunView failed = fixtures::runSucceeded();
    failed.id = RunId{QStringLiteral("older")};
    failed.phase = run::RunPhase::Failed;
    runs.add(fixtures::runAtNodeTwo());
    show(failed);
    EXPECT_FALSE(find<QWidget>("planAgainButton")->isVisible());
    EXPECT_TRUE(find<QLabel>("runChoices")->text().startsWith(u"A newer run"));
}

TEST_F(RunRecovery, TheHeaderOffersNoToleranceThatTheRunIsUsing)
{
    run::RunView view = fixtures::runAtNodeTwo();
    show(view);
    clusters->at(0).setStatus(fixtures::gatewayProd());
    const auto* banner = find<QuorumBanner>("quorumBanner");
    EXPECT_TRUE(banner->sentence().contains(u"A run is working on node-2"));
    EXPECT_FALSE(banner->sentence().contains(u"tolerates"));
    EXPECT_EQ(banner->text().tone, Tone::Warn);
    EXPECT_TRUE(find<QListWidget>("clusterList")
                    ->item(0)
                    ->data(Qt::AccessibleTextRole)
                    .toString()
                    .endsWith(u"run active"));
    view.nodeOut.reset();
    run::StepView& before = view.steps[std::size_t(view.stepNumber) - 2];
    before.kind = procedure::StepKind::Gate;
    runs.update(view);
    EXPECT_TRUE(banner->sentence().contains(u"A run is working on node-2"));
    before.kind = procedure::StepKind::WaitBack;
    runs.update(view);
    EXPECT_TRUE(banner->sentence().contains(u"tolerates 1 failure"));
}

TEST_F(RunRecovery, TheHeaderCallsAnOutagePlannedUntilTheRunStops)
{
    run::RunView view = fixtures::runAtNodeTwo();
    show(view);
    service::ClusterStatus status = fixtures::gatewayProdUpgrading();
    status.assessment = quorum::assess(*status.snapshot, status.assessedAt);
    clusters->at(0).setStatus(status);
    const auto* banner = find<QuorumBanner>("quorumBanner");
    EXPECT_TRUE(banner->sentence().contains(u"(planned)"));
    view.phase = run::RunPhase::Paused;
    runs.update(view);
    EXPECT_FALSE(banner->sentence().contains(u"(planned)"));
    view.phase = run::RunPhase::Running;
    view.isNodeOverdue = true;
    runs.update(view);
    EXPECT_FALSE(banner->sentence().contains(u"(planned)")) << "the node has not returned";
}

} // namespace
} // namespace quorate::ui
