// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/ui/window/WindowFixture.h"

#include "app/quorate/Background.h"
#include "app/quorate/Instance.h"
#include "tests/support/TempDir.h"

#include <QAction>
#include <QThread>

namespace quorate::ui {
namespace {

class ProgramTest : public WindowFixture {
protected:
    void openWith(const run::RunView& view)
    {
        runs.add(view);
        openProgram(fixtures::gatewayProdUpgrading());
    }
    void openProgram(service::ClusterStatus status)
    {
        openUnpainted(std::move(status));
        background = std::make_unique<app::Background>(*window, *context);
        finished.emplace(background.get(), &app::Background::finished);
    }
    void TearDown() override
    {
        finished.reset();
        background.reset();
        QApplication::setQuitOnLastWindowClosed(true);
        WindowFixture::TearDown();
    }

    std::unique_ptr<app::Background> background;
    std::optional<test::ValueSpy<>> finished; ///< the program would end
};

TEST_F(ProgramTest, WithoutItsWindowItLastsAsLongAsTheRun)
{
    auto view = fixtures::runAtNodeTwo();
    openWith(view);
    EXPECT_TRUE(QApplication::quitOnLastWindowClosed());
    window->close();
    EXPECT_FALSE(QApplication::quitOnLastWindowClosed());
    EXPECT_EQ(finished->count(), 0);
    view.phase = run::RunPhase::Succeeded;
    runs.update(view);
    EXPECT_EQ(finished->count(), 1);
}

TEST_F(ProgramTest, AWindowThatIsOpenIsNotEndedWithTheRun)
{
    auto view = fixtures::runAtNodeTwo();
    openWith(view);
    window->close();
    background->showWindow();
    EXPECT_TRUE(window->isVisible());
    EXPECT_TRUE(QApplication::quitOnLastWindowClosed());
    view.phase = run::RunPhase::Succeeded;
    runs.update(view);
    EXPECT_EQ(finished->count(), 0);
}

TEST_F(ProgramTest, TheTrayTellsWhatItWaitsForNow)
{
    auto view = fixtures::runAtNodeTwo();
    openWith(view);
    beginAct(0, act::Drain{});
    window->close();
    EXPECT_EQ(background->toolTip(), QStringLiteral("Quorate: a run is in progress"));
    view.phase = run::RunPhase::Succeeded;
    runs.update(view);
    EXPECT_EQ(background->toolTip(), QStringLiteral("Quorate: an action is in progress"));
}

TEST_F(ProgramTest, ARunThatWaitsKeepsTheProgramAndSaysSo)
{
    auto view = fixtures::runAtNodeTwo();
    openWith(view);
    window->close();
    view.phase = run::RunPhase::Paused;
    runs.update(view);
    EXPECT_EQ(finished->count(), 0);
    EXPECT_EQ(background->toolTip(), QStringLiteral("Quorate: a run needs attention"));
}

TEST_F(ProgramTest, TheDocksQuitIsRefusedAndAskedAboutOnce)
{
    openWith(fixtures::runAtNodeTwo());
    test::ValueSpy notified(background.get(), &app::Background::notified);
    window->hide();
    dialogs.immediate = false;
    dialogs.confirmAnswers = {true};
    for (int request = 0; request < 2; ++request) {
        QEvent quit(QEvent::Quit);
        QCoreApplication::sendEvent(qApp, &quit);
        EXPECT_FALSE(quit.isAccepted());
    }
    EXPECT_TRUE(window->isVisible());
    ASSERT_EQ(dialogs.confirmations.size(), 1U);
    EXPECT_TRUE(dialogs.confirmations[0].consents.empty());
    EXPECT_TRUE(dialogs.confirmations[0].destructive) << "Enter alone must not interrupt a run";
    EXPECT_EQ(finished->count(), 0);
    dialogs.answerNext();
    EXPECT_EQ(finished->count(), 1);
    EXPECT_TRUE(window->close());
    EXPECT_TRUE(dialogs.messages.empty() && notified.count() == 0) << "the run does not continue";
}

TEST_F(ProgramTest, LeavingAStoppedRunOffersAHandOverAndWaitsForIt)
{
    openWith(fixtures::runPausedWrongVersion());
    runs.handedOver.emplace().resolve(fail(cancelledError()));
    dialogs.confirmAnswers = {true, true};
    dialogs.consents = {u"hand-over"_s};
    EXPECT_FALSE(window->close());
    EXPECT_EQ(dialogs.confirmations.at(0).consents.at(0).id, u"hand-over"_s);
    test::waitUntil([this] { return dialogs.errors.size() == 1; });
    runs.handedOver.emplace();
    find<QAction>("quitAction")->trigger();
    test::drainEvents();
    EXPECT_EQ(finished->count(), 0);
    runs.handedOver->resolve(true);
    finished->waitForCount(1);
}

TEST_F(ProgramTest, TheRunOfAnotherProcessIsNoReasonToAsk)
{
    runs.drivesHere = false;
    openWith(fixtures::runAtNodeTwo());
    find<QAction>("quitAction")->trigger();
    EXPECT_TRUE(dialogs.confirmations.empty());
    EXPECT_EQ(finished->count(), 1);
}

TEST_F(ProgramTest, AScheduledRunIsAskedAboutAndOutlastsTheWindow)
{
    auto view = fixtures::runAtNodeTwo();
    view.phase = run::RunPhase::Scheduled;
    view.scheduledFor = fixtures::sceneTime() + std::chrono::hours(4);
    openWith(view);
    dialogs.confirmAnswers = {false};
    find<QAction>("quitAction")->trigger();
    EXPECT_EQ(dialogs.confirmations.at(0).title, u"A run is scheduled"_s);
    EXPECT_TRUE(dialogs.confirmations.at(0).consequence.startsWith(u"The run on "));
    window->close();
    EXPECT_FALSE(QApplication::quitOnLastWindowClosed());
    EXPECT_EQ(background->toolTip(), u"Quorate: a run is scheduled"_s);
}

TEST_F(ProgramTest, WithoutATrayClosingExplainsAndThenMinimises)
{
    openWith(fixtures::runAtNodeTwo());
    dialogs.immediate = false;
    window->close();
    EXPECT_EQ(dialogs.messages.at(0).title, u"The run continues in the background"_s);
    EXPECT_TRUE(window->isVisible() && !window->isMinimized());
    dialogs.answerNext();
    test::drainEvents();
    EXPECT_TRUE(window->isVisible() && window->isMinimized());
}

/// On Kubernetes, where a drain can be stopped.
TEST_F(ProgramTest, WhoQuitsStopsADrainAndWaitsUntilItsLeaseIsGivenBack)
{
    openProgram(fixtures::shopKube());
    auto& cluster = clusters->at(0);
    cluster.offline().able = fixtures::kubeCapabilities();
    auto drained = cluster.perform(cluster.status()->snapshot->nodes.front().id, act::Drain{});
    ASSERT_EQ(cluster.underWay.size(), 1U);
    cluster.releasesLate = true;
    dialogs.confirmAnswers = {true};
    find<QAction>("quitAction")->trigger();
    test::drainEvents();
    ASSERT_EQ(dialogs.confirmations.size(), 1U);
    EXPECT_TRUE(dialogs.confirmations[0].consequence.contains(QStringLiteral("A drain stops")));
    EXPECT_FALSE(dialogs.confirmations[0].consequence.contains(QStringLiteral("3 minutes")));
    EXPECT_FALSE(test::waitFor(std::move(drained)).has_value());
    EXPECT_EQ(finished->count(), 0) << "the lease is not given back yet";
    cluster.endReleased();
    EXPECT_EQ(finished->count(), 1);
}

TEST_F(ProgramTest, WhoQuitsDoesNotWaitForWhatCannotBeStopped)
{
    openProgram(fixtures::gatewayProd());
    beginAct(0, act::Reboot{});
    dialogs.confirmAnswers = {true};
    find<QAction>("quitAction")->trigger();
    test::drainEvents();
    EXPECT_TRUE(dialogs.confirmations.at(0).consequence.contains(QStringLiteral("3 minutes")));
    EXPECT_EQ(finished->count(), 1);
    EXPECT_EQ(clusters->at(0).underWay.size(), 1U) << "it is not stopped";
}

TEST_F(ProgramTest, QuittingOrClosingAsksAboutARunningPracticeCluster)
{
    const test::TempDir folder;
    auto status = fixtures::gatewayProd();
    status.practice = true;
    openProgram(status);
    clusters->at(0).practice =
        PracticeSettings{.credentialsFile = folder.path(QStringLiteral("operator.json"))};
    dialogs.chooseAnswers = {-1, -1, 0};
    find<QAction>("quitAction")->trigger();
    EXPECT_FALSE(window->close());
    EXPECT_EQ(finished->count(), 0);
    find<QAction>("quitAction")->trigger();
    EXPECT_EQ(finished->count(), 1);
    EXPECT_TRUE(window->close());
    EXPECT_EQ(dialogs.choices.size(), 3U);
}

/// What a second start does: it waits for the answer, so the first one must go on meanwhile.
bool handsOver(const QString& home, const QString& file)
{
    bool taken = false;
    const std::unique_ptr<QThread> second(QThread::create([&taken, home, file] {
        app::Instance instance(home);
        taken = instance.handOver(file);
    }));
    second->start();
    EXPECT_TRUE(test::waitUntil([&second] { return second->isFinished(); }));
    return taken;
}

TEST(InstanceTest, ASecondStartHandsItsFileToTheFirst)
{
    const test::TempDir home;
    app::Instance first(home.path());
    test::ValueSpy<QString> requested(&first, &app::Instance::requested);
    EXPECT_FALSE(handsOver(home.path(), QString())) << "nobody is there yet";
    first.listen();
    EXPECT_TRUE(handsOver(home.path(), QStringLiteral("/a b/cluster.json")));
    EXPECT_TRUE(handsOver(home.path(), QString()));
    ASSERT_EQ(requested.count(), 2);
    EXPECT_EQ(std::get<0>(requested.values()[0]), QStringLiteral("/a b/cluster.json"));
    EXPECT_EQ(requested.last(), QString());
}

TEST(InstanceTest, AnotherHomeIsAnotherProgram)
{
    const test::TempDir home;
    app::Instance first(home.path(QStringLiteral("a")));
    first.listen();
    EXPECT_FALSE(handsOver(home.path(QStringLiteral("b")), QString()));
}

} // namespace
} // namespace quorate::ui
