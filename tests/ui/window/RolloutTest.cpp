// SPDX-License-Identifier: GPL-3.0-or-later
// A rollout from Updates to its end. The service is a stand-in around the real decisions.
#include "tests/ui/window/WindowFixture.h"

#include "tests/fixtures/FixtureRollouts.h"
#include "tests/fixtures/UnpatchedEstate.h"
#include "ui/common/table/TableView.h"
#include "ui/common/widget/HeadlineBar.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Lists.h"
#include "ui/shell/SideList.h"

#include <QAbstractItemView>
#include <QComboBox>
#include <QMouseEvent>
#include <QProgressBar>
#include <QSignalSpy>
#include <QTest>

namespace quorate::ui {
namespace {

using RolloutPhase = rollout::Rollout::Phase;
using MemberState = rollout::Member::State;

class RolloutWindow : public WindowFixture {
protected:
    void
    openEstate(const std::vector<service::ClusterStatus>& statuses = fixtures::unpatchedEstate())
    {
        atHome = true;
        openUnpainted(statuses.front(), {statuses.begin() + 1, statuses.end()});
        window.reset();
        watch = std::make_unique<service::UpdateWatch>(*clusters, upgrades, runs, clock);
        fixtures::offerEstateUpdates(*clusters, upgrades, *watch);
        rollouts = std::make_unique<fixtures::FixtureRollouts>(*clusters, upgrades, runs, clock);
        context->updates = watch.get();
        context->rollouts = rollouts.get();
        window = std::make_unique<MainWindow>(*context);
        window->show();
        window->activateWindow();
        ASSERT_TRUE(QTest::qWaitForWindowActive(window.get()));
    }
    void clickAt(QWidget* widget, const QPoint& at)
    {
        ASSERT_TRUE(widget->isVisible() && widget->isEnabled())
            << widget->objectName().toStdString();
        ++clicks;
        QTest::mouseClick(widget, Qt::LeftButton, {}, at);
        test::drainEvents();
    }
    /// Near its start, where a check box takes a click too.
    void click(const char* name)
    {
        auto* widget = window->shownPane()->findChild<QWidget*>(QLatin1String(name));
        ASSERT_NE(widget, nullptr) << name;
        clickAt(widget, {theme.px(8), widget->height() / 2});
    }
    void clickItem(QAbstractItemView& view, const QString& text)
    {
        const QAbstractItemModel& model = *view.model();
        const QModelIndex item = model.match(model.index(0, 0), Qt::DisplayRole, text).value(0);
        ASSERT_TRUE(item.isValid()) << text.toStdString();
        const QPoint at = view.visualRect(item).center();
        // A popup takes no click until the mouse has moved.
        QMouseEvent move(QEvent::MouseMove, at, view.viewport()->mapToGlobal(at), Qt::NoButton, {},
                         {});
        QCoreApplication::sendEvent(view.viewport(), &move);
        clickAt(view.viewport(), at);
    }
    void clickPage(const QString& title) { clickItem(*find<SideList>("pageList"), title); }
    QString runsItem()
    {
        const QAbstractItemModel& model = *find<SideList>("pageList")->model();
        const auto items = model.match(model.index(0, 0), Qt::DisplayRole, u"Runs"_s);
        return items.value(0).data(Qt::AccessibleTextRole).toString();
    }
    void planPatch()
    {
        clickPage(u"Updates"_s);
        click("patchRolloutButton");
    }
    bool canStart() { return find<QWidget>("startRolloutButton")->isEnabled(); }
    void confirmProduction() { find<QLineEdit>("rolloutConsentEdit")->setText(u"production"_s); }
    void startPatch()
    {
        planPatch();
        confirmProduction();
        click("startRolloutButton");
        drive();
    }
    void drive(Millis after = {})
    {
        clock.advance(after);
        rollouts->advance();
        test::drainEvents();
    }
    rollout::Rollout stored() { return *rollouts->list().value().at(0); }
    MemberState stateInWave(std::size_t wave) { return stored().waves.at(wave).members[0].state; }
    QString listed(const char* name)
    {
        QStringList lines;
        std::ranges::transform(find<AttentionList>(name)->items(), std::back_inserter(lines),
                               &AttentionItem::text);
        return lines.join(u'\n');
    }

    static constexpr Millis kDay = std::chrono::days(1);
    const ClusterId testCluster{u"kv-test"_s};
    const ClusterId ordersCluster{u"orders-kv"_s};
    int clicks = 0;
    std::unique_ptr<service::UpdateWatch> watch;
    std::unique_ptr<fixtures::FixtureRollouts> rollouts;
};

TEST_F(RolloutWindow, TestAndProductionTakeAtMostEightClicks)
{
    const auto all = fixtures::unpatchedEstate();
    openEstate({all[0], all[3], all[4]});
    rollouts->warnings[ordersCluster] = {{u"slot"_s, u"A slot is lost."_s}};
    clickPage(u"Updates"_s);
    EXPECT_EQ(find<QAbstractButton>("patchRolloutButton")->text(), u"Patch 2 clusters…");
    click("patchRolloutButton");
    click("accept-slot");
    click("soak-test");
    clickItem(*find<QComboBox>("soak-test")->view(), u"4 hours"_s);
    EXPECT_FALSE(canStart());
    click("rolloutConsentEdit");
    QTest::keyClicks(window->focusWidget(), u"production"_s);
    click("startRolloutButton");
    drive();
    EXPECT_EQ(stored().waves.at(0).soak, std::chrono::hours(4));
    EXPECT_EQ(stored().phase, RolloutPhase::Soaking);
    EXPECT_EQ(window->findChild<QWidget*>(u"approveRolloutButton"_s), nullptr);
    drive(std::chrono::hours(4));
    EXPECT_EQ(stateInWave(1), MemberState::Downloaded);
    EXPECT_EQ(find<QWidget>("figure-clusters")->accessibleName(), u"Clusters done: 1 of 2");
    EXPECT_TRUE(runsItem().contains(u"1 waits")) << runsItem().toStdString();
    click("approveRolloutButton");
    drive();
    EXPECT_EQ(stored().phase, RolloutPhase::Done);
    EXPECT_EQ(find<HeadlineBar>("rolloutHeadline")->content().tone, Tone::Ok);
    EXPECT_LE(clicks, 8);
}

TEST_F(RolloutWindow, ADoubtfulRunHasNoGreenTick)
{
    openEstate();
    rollouts->doubtful = {testCluster};
    startPatch();
    drive(kDay);
    const auto toneOf = [this](const QString& member) {
        const QWidget* line = window->shownPane()->findChild<QWidget*>(member)->parentWidget();
        return line->findChild<StatusPill*>()->tone();
    };
    ASSERT_EQ(stateInWave(0), MemberState::Done);
    EXPECT_EQ(toneOf(u"member-kv-test"_s), Tone::Warn);
    EXPECT_EQ(toneOf(u"member-kv-staging"_s), Tone::Ok);
}

TEST_F(RolloutWindow, TheKeyboardAloneStartsIt)
{
    openEstate();
    rollouts->warnings[ordersCluster] = {{u"slot"_s, u"A slot is lost."_s}};
    planPatch();
    QTest::keyClick(window->focusWidget(), Qt::Key_Space);
    for (int tab = 0; tab < 20 && !find<QWidget>("rolloutConsentEdit")->hasFocus(); ++tab) {
        QTest::keyClick(window->windowHandle(), Qt::Key_Tab);
    }
    QTest::keyClicks(window->focusWidget(), u"prod\r"_s);
    EXPECT_TRUE(rollouts->list()->empty());
    QTest::keyClicks(window->focusWidget(), u"uction\r"_s);
    EXPECT_EQ(stored().accepted, QStringList{u"slot"_s});
}

TEST_F(RolloutWindow, TakesThePagesChoiceOnceAndAsksAboutHiddenPackages)
{
    openEstate();
    clickPage(u"Updates"_s);
    auto* filter = find<Pane>("updatesPane")->findChild<QLineEdit*>(u"filterField"_s);
    filter->setText(u"openssl"_s);
    click("securityOnlyCheck");
    dialogs.chooseAnswers = {-1, 0, 1};
    click("patchRolloutButton");
    EXPECT_TRUE(rollouts->requests.empty());
    click("patchRolloutButton");
    ASSERT_EQ(rollouts->requests.size(), 1U);
    EXPECT_TRUE(rollouts->requests[0].securityOnly);
    EXPECT_EQ(rollouts->requests[0].excluded, QStringList{u"kernel"_s});
    click("rolloutBackButton");
    click("patchRolloutButton");
    EXPECT_EQ(dialogs.choices.back().title, u"The filter hides 3 ticked packages");
    EXPECT_TRUE(!rollouts->requests.back().securityOnly
                && rollouts->requests.back().excluded.isEmpty());
}

TEST_F(RolloutWindow, TheTableOfClustersChoosesThemAndOneCanBePatchedAlone)
{
    openEstate();
    clickPage(u"Updates"_s);
    ASSERT_TRUE(press("patchClusterButton"));
    ASSERT_NE(QApplication::activePopupWidget(), nullptr);
    EXPECT_EQ(QApplication::activePopupWidget()->actions().size(), 4);
    QApplication::activePopupWidget()->close();
    find<QComboBox>("updatesViewBox")->setCurrentIndex(1);
    find<Pane>("updatesPane")->findChild<QLineEdit*>(u"filterField"_s)->setText(u"kv-"_s);
    EXPECT_EQ(find<QAbstractButton>("patchRolloutButton")->text(), u"Patch 2 clusters…");
    ASSERT_TRUE(press("patchRolloutButton"));
    EXPECT_FALSE(find<QWidget>("rolloutConsentEdit")->isVisible());
    click("startRolloutButton");
    EXPECT_EQ(stored().waves.back().environment, Environment::Staging);
}

TEST_F(RolloutWindow, AProductsRowUpgradesAllItsClusters)
{
    openEstate();
    clickPage(u"Updates"_s);
    auto* table = find<TableView>("newVersionTable");
    table->selectRow(0);
    EXPECT_TRUE(table->selectionAsText().contains(u"Upgrade 3 clusters…"));
    QTest::keyClick(table, Qt::Key_Return);
    ASSERT_EQ(rollouts->requests.size(), 1U);
    const rollout::Request& asked = rollouts->requests[0];
    EXPECT_EQ(asked.kind, rollout::Request::Kind::Upgrade);
    EXPECT_EQ((QStringList{asked.system, asked.component, asked.to}),
              (QStringList{u"etcd"_s, u"etcd"_s, u"3.5.21-1.el9"_s}));
}

TEST_F(RolloutWindow, LeavingOutPlansAgainAndAConsentCoversOnlyWhatItShowed)
{
    openEstate();
    rollouts->warnings[ordersCluster] = {{u"slot"_s, u"A slot is lost."_s}};
    planPatch();
    EXPECT_TRUE(listed("absentClusters").contains(u"no package manager"));
    click("accept-slot");
    confirmProduction();
    EXPECT_TRUE(canStart());
    click("member-kv-test");
    EXPECT_TRUE(find<QAbstractButton>("accept-slot")->isChecked());
    EXPECT_FALSE(canStart()) << "production was confirmed for another plan";
    rollouts->warnings[ClusterId{u"shop-kv"_s}] = rollouts->warnings[ordersCluster];
    click("member-kv-staging");
    EXPECT_FALSE(find<QAbstractButton>("accept-slot")->isChecked());
    click("accept-slot");
    confirmProduction();
    EXPECT_FALSE(canStart());
    click("accept-untested");
    EXPECT_TRUE(canStart());
    ASSERT_TRUE(press("kv-testAttentionButton"));
    EXPECT_EQ(rollouts->requests.back().leftOut, std::vector{ClusterId{u"kv-staging"_s}});
}

TEST_F(RolloutWindow, ABlockerHasItsRemedy)
{
    openEstate();
    rollouts->blockers = {
        makeError(ErrorKind::Precondition, u"disk"_s, u"The disk is full"_s, u"Free some space"_s)};
    planPatch();
    confirmProduction();
    EXPECT_EQ(listed("rolloutBlockers"), u"The disk is full. Free some space.");
    EXPECT_FALSE(canStart());
    rollouts->blockers.clear();
    click("replanButton");
    confirmProduction();
    EXPECT_TRUE(canStart());
}

TEST_F(RolloutWindow, ADraftSurvivesOtherPagesAndBackCancelsThePlanning)
{
    openEstate();
    planPatch();
    find<QLineEdit>("rolloutTicketEdit")->setText(u"CHG-101"_s);
    click("approval-production");
    window->showCluster(testCluster);
    clickPage(u"Updates"_s);
    confirmProduction();
    click("startRolloutButton");
    EXPECT_EQ(stored().request.ticket, u"CHG-101");
    EXPECT_FALSE(stored().waves.back().needsApproval);

    const Resolver<service::RolloutPlan> late;
    rollouts->planOutcome = late.future();
    planPatch();
    EXPECT_TRUE(find<HeadlineBar>("rolloutPlanHeadline")->text().contains(u"Refreshing"));
    EXPECT_FALSE(canStart() || rollouts->lastStop.stop_requested());
    click("rolloutBackButton");
    EXPECT_TRUE(rollouts->lastStop.stop_requested());
    EXPECT_EQ(window->shownPane()->objectName(), u"updatesPane");
}

TEST_F(RolloutWindow, ResumingPastAFindingIsAConsent)
{
    openEstate();
    startPatch();
    rollouts->restarted = {testCluster};
    drive(kDay);
    EXPECT_TRUE(listed("rolloutFindings").contains(u"kv-test"));
    dialogs.confirmAnswers = {false, true};
    click("resumeRolloutButton");
    EXPECT_EQ(dialogs.confirmations.back().risks, QStringList{listed("rolloutFindings")});
    EXPECT_TRUE(dialogs.confirmations.back().consequence.contains(u"soak time starts again"));
    EXPECT_EQ(stored().phase, RolloutPhase::Halted);
    click("resumeRolloutButton");
    EXPECT_EQ(stored().findings.at(0).acceptedBy, u"ops1");
    EXPECT_FALSE(find<QWidget>("rolloutFindings")->isVisible());
}

TEST_F(RolloutWindow, ACardKeepsItsBrokenSoakTimeAndSaysThatItWasLeftOut)
{
    openEstate();
    startPatch();
    rollouts->restarted = {testCluster};
    drive(kDay);
    dialogs.confirmAnswers = {true};
    click("skipClustersButton");
    const QString said =
        window->shownPane()->findChild<QWidget*>(u"member-kv-test"_s)->accessibleDescription();
    EXPECT_TRUE(said.startsWith(u"Soak time broken · Left out after its run"))
        << said.toStdString();
}

TEST_F(RolloutWindow, EachClustersPlanHasItsLabels)
{
    openEstate();
    upgrades.nextPlan->warnings = {{u"note"_s, Severity::Info, u"A slot is lost"_s}};
    planPatch();
    const QString said = find<KeyValueList>("memberPlans")->items().at(0).value;
    EXPECT_TRUE(said.contains(u"\nRisks: ") && said.contains(u"A slot is lost"))
        << said.toStdString();
}

TEST_F(RolloutWindow, AStoppedClusterIsTriedAgainOrLeftBehind)
{
    openEstate();
    rollouts->failing = {testCluster};
    startPatch();
    dialogs.immediate = false;
    dialogs.confirmAnswers = {true, true};
    click("resumeRolloutButton");
    ASSERT_TRUE(
        rollouts->command(stored().id, {.by = u"ann"_s, .accepted = {rollout::kRunStopped}}));
    drive(); // it stops again, with the same ID
    dialogs.answerNext();
    EXPECT_EQ(stored().phase, RolloutPhase::Halted);
    EXPECT_EQ(dialogs.messages.size(), 1U);
    dialogs.immediate = true;
    click("skipClustersButton");
    EXPECT_EQ(stateInWave(0), MemberState::Skipped);
}

TEST_F(RolloutWindow, FollowsAnotherProcessAndPassesOnCommands)
{
    openEstate();
    rollouts->drivesHere = false;
    rollouts->driver = u"the monitor on ops-1"_s;
    rollouts->slow = {testCluster};
    startPatch();
    EXPECT_TRUE(find<HeadlineBar>("rolloutSummary")->text().contains(u"the monitor on ops-1"));
    EXPECT_TRUE(std::ranges::any_of(window->shownPane()->findChildren<QProgressBar*>(),
                                    &QWidget::isVisible));
    click("pauseRolloutButton");
    EXPECT_EQ(stored().phase, RolloutPhase::Paused);
    click("resumeRolloutButton");
    EXPECT_EQ(stored().phase, RolloutPhase::Working);
    click("member-kv-test");
    EXPECT_EQ(window->currentCluster(), testCluster);
    window->links().followLink(u"rollout:1"_s);
    dialogs.confirmAnswers = {true};
    ASSERT_TRUE(press("cancelRolloutItem"));
    EXPECT_EQ(stored().phase, RolloutPhase::Cancelled);
    window->links().followLink(u"rollout:2"_s);
    EXPECT_EQ(dialogs.errors.at(0).code, u"rollout-unknown");
}

TEST_F(RolloutWindow, RunsHasOneRowWithItsRunsBelow)
{
    openEstate();
    startPatch();
    drive(kDay);
    EXPECT_TRUE(runsItem().contains(u"1 active")) << runsItem().toStdString();
    clickPage(u"Runs"_s);
    EXPECT_TRUE(find<HeadlineBar>("runsHeadline")->text().startsWith(u"1 rollout is under way"));
    auto* table = find<TableView>("allRunsTable");
    table->selectAll();
    EXPECT_EQ(table->selectedIds(),
              (QStringList{u"rollout:1"_s, u"1-kv-test"_s, u"1-kv-staging"_s}));
    drive(kDay);
    EXPECT_TRUE(find<HeadlineBar>("runsHeadline")->text().startsWith(u"1 rollout needs you"));
    table->selectId(u"rollout:1"_s);
    QTest::keyClick(table, Qt::Key_Return);
    EXPECT_EQ(window->shownPane()->objectName(), u"rolloutPane");
}

TEST_F(RolloutWindow, QuittingSaysWhatHappensAndWaitsForTheNodes)
{
    openEstate();
    startPatch();
    rollouts->drivesHere = false;
    EXPECT_FALSE(window->work().objectsToQuitting());
    rollouts->drivesHere = true;
    EXPECT_TRUE(window->work().isAnythingUnderWay());
    const QSignalSpy quits(&window->work(), &WorkWatch::quitWanted);
    dialogs.confirmAnswers = {true};
    window->work().quit();
    EXPECT_TRUE(dialogs.confirmations.at(0).consequence.contains(u"The rollout goes on when"));
    test::drainEvents();
    EXPECT_TRUE(quits.isEmpty());
    ASSERT_TRUE(rollouts->stopped);
    rollouts->stopped->resolve(true);
    EXPECT_TRUE(test::waitUntil([&] { return !quits.isEmpty(); }));
}

} // namespace
} // namespace quorate::ui
