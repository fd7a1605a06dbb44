// SPDX-License-Identifier: GPL-3.0-or-later
// What a run says about itself, and that its texts stay translatable in the journal.
#include "core/run/SnapshotJson.h"
#include "tests/support/Test.h"
#include "tests/unit/run/RunPlans.h"

namespace quorate::run {
namespace {

RunView viewOfBench(const test::RunBench& bench)
{
    return viewOf(bench.plan, bench.state, bench.now);
}

test::RunBench benchBefore(const char* step, procedure::Plan plan = test::cmPlan(3))
{
    test::RunBench bench(std::move(plan));
    bench.start();
    bench.stepTo(QLatin1String(step));
    return bench;
}

TEST(RunTexts, APauseWaitsOnlyForTheNodeAtWork)
{
    const auto pause = [](const char* step) {
        return viewOfBench(benchBefore(step, test::mssPlan(3))).offers.front().title.english();
    };
    EXPECT_EQ(pause("Gate"), u"Pause before the next step");
    EXPECT_EQ(pause("Drain"), u"Pause when node-3 is back");
    EXPECT_EQ(pause("Restart"), u"Pause when node-3 is back");
}

TEST(RunTexts, ACancelReturnsOnlyANodeThatIsOutOfService)
{
    const auto cancel = [](const char* step) {
        test::RunBench bench = benchBefore(step);
        bench.look();
        return viewOfBench(bench).offers.back().consequence.english();
    };
    EXPECT_TRUE(cancel("Restart").startsWith(u"Quorate will return node-3 to service, then stop"));
    EXPECT_EQ(cancel("Wait"), u"Quorate will verify that node-3 is in service, then stop. The "
                              u"cluster will be left on mixed versions (1 of 3 nodes upgraded)");
}

TEST(RunTexts, ANodeThatHasNotReturnedIsNotCountedAsUpgraded)
{
    test::RunBench bench = benchBefore("Wait");
    bench.node(3).answers = false;
    bench.look();
    const QString cancel = viewOfBench(bench).offers.back().consequence.english();
    EXPECT_TRUE(cancel.endsWith(u"(0 of 3 nodes upgraded; the upgrade of node-3 is not verified)"))
        << cancel.toStdString();
}

TEST(RunTexts, AWrongVersionIsNamedAndQuorumIsClaimedOnlyIfItWasSeen)
{
    for (const bool hasQuorum : {true, false}) {
        test::RunBench bench = benchBefore("Wait");
        bench.node(3).version = Version{14, 1, 0, 0};
        bench.node(1).answers = bench.node(2).answers = hasQuorum;
        bench.lookOn();
        const RunView view = viewOfBench(bench);
        EXPECT_EQ(view.sentence.english(),
                  u"The upgrade failed on node-3: it restarted on 14.1.0 instead of 14.2.0");
        EXPECT_EQ(view.attention.value().unharmed.english().contains(u"had quorum"), hasQuorum);
        EXPECT_EQ(view.offers.front().title.english(), u"Check again");
    }
}

TEST(RunTexts, AFailedStepOffersARetryOnItsNode)
{
    test::RunBench bench = benchBefore("Install");
    bench.lookOn();
    bench.feed(event::Performed{bench.state.serial, fail(makeError(ErrorKind::Conflict, {}, {}))});
    EXPECT_EQ(viewOfBench(bench).offers.front().title.english(), u"Retry on node-3");
}

TEST(RunTexts, ANodeThatHasNotBeenPolledAgainIsNotCalledSilent)
{
    test::RunBench bench = benchBefore("Restart");
    const auto shown = [&bench] { return *currentStep(viewOfBench(bench)); };
    bench.state.stageSince = bench.now + Seconds(1);
    bench.feed(event::Observed{bench.snapshot()});
    EXPECT_TRUE(shown().isUndecided);
    EXPECT_EQ(shown().waitingFor.english(), u"Checking whether this step is needed");
    bench.node(3).answers = false;
    bench.look();
    EXPECT_EQ(shown().waitingFor.english(), u"node-3 has not responded");
}

TEST(RunTexts, ARefusedConnectionIsExpectedOnlyDuringARestart)
{
    const auto waitsFor = [](const char* step) {
        test::RunBench bench = benchBefore(step);
        bench.lookOn();
        bench.feed(event::Performed{bench.state.serial, OperationId{QStringLiteral("op")}});
        bench.feed(event::Followed{bench.state.serial, fail(makeError(ErrorKind::Transport, {},
                                                                      QStringLiteral("Refused")))});
        return currentStep(viewOfBench(bench))->waitingFor.english();
    };
    EXPECT_EQ(waitsFor("Restart"), u"Waiting for node-3 to restart");
    EXPECT_TRUE(waitsFor("Install").contains(u"Refused"));
}

test::RunBench cancelledOnOldVersion(bool isOldJournal, NodeState state)
{
    test::RunBench bench = benchBefore("Wait");
    QJsonObject started = toJson(bench.journal.front());
    if (isOldJournal) {
        started.remove(QLatin1String("engine"));
        started.insert(QLatin1String("checksDrain"), true);
    }
    bench.state.engine = std::get<event::Started>(eventFromJson(started)->body).engine;
    bench.node(3).version = Version{14, 1, 0, 0};
    bench.node(3).state = state;
    bench.lookOn();
    bench.feed(event::Commanded{RunCommand::Cancel, QStringLiteral("ops")});
    bench.lookOn();
    return bench;
}

TEST(RunEnd, OneCancelEndsARunWhoseNodeIsInServiceOnItsOldVersion)
{
    const test::RunBench bench = cancelledOnOldVersion(false, NodeState::Ready);
    EXPECT_EQ(bench.state.phase, RunPhase::Failed);
    EXPECT_FALSE(bench.state.attention) << "the report would list a second stop";
    EXPECT_EQ(bench.progress(bench.state.current).state, StepState::Failed);
    EXPECT_TRUE(bench.progress(bench.state.current).result.english().contains(u"instead of"));
}

TEST(RunEnd, ADrainedNodeOrAnOlderJournalStopsAgainAndTheStepKeepsItsCause)
{
    for (test::RunBench bench : {cancelledOnOldVersion(true, NodeState::Ready),
                                 cancelledOnOldVersion(false, NodeState::Drained)}) {
        EXPECT_TRUE(viewOfBench(bench).isEnding);
        bench.feed(event::Commanded{RunCommand::Cancel, QStringLiteral("ops")});
        EXPECT_EQ(bench.state.phase, RunPhase::Failed);
        EXPECT_TRUE(bench.progress(bench.state.current).result.english().contains(u"instead of"));
    }
}

TEST(RunTexts, ACancelledRunHasNoForecast)
{
    test::RunBench bench = benchBefore("Restart");
    ASSERT_TRUE(viewOfBench(bench).expectedEnd);
    bench.feed(event::Commanded{RunCommand::Cancel, QStringLiteral("ops")});
    ASSERT_EQ(bench.state.phase, RunPhase::Cancelling);
    EXPECT_FALSE(viewOfBench(bench).expectedEnd);
    EXPECT_TRUE(viewOfBench(bench).votersForecast.empty());
}

TEST(RunTexts, TheJournalKeepsTheirSourcesAndReadsOlderRecords)
{
    const Text said = Text::tr("%1 has not responded").arg(QStringLiteral("node-1"));
    const Error error = makeError(ErrorKind::Server, {}, said, said).withContext(said);
    const RunEvent followed{{},
                            event::Followed{1, OperationStatus{.message = said, .error = error}},
                            Memory{.missing = said}};
    const RunEvent read = eventFromJson(toJson(followed)).value();
    const OperationStatus status = std::get<event::Followed>(read.body).answer.value();
    for (const Text& each : {status.message, status.error->message, status.error->cure,
                             status.error->context.at(0), read.memory->missing}) {
        EXPECT_EQ(each.toJson(), said.toJson());
    }
    const Error older = errorFromJson({{QStringLiteral("message"), QStringLiteral("As stored")}});
    EXPECT_EQ(older.message.translated(), u"As stored");
}

TEST(RunTexts, TheLeaseOwnerIsTheSameInEveryVersion)
{
    EXPECT_EQ(leaseOwner(benchBefore("Gate").state), u"ops, run r1");
}

TEST(RunTexts, ACancelCountsTheNodesThatAnEarlierRunUpgraded)
{
    test::RunBench bench = benchBefore("Wait");
    bench.look();
    bench.plan.sourceVersions[NodeId{QStringLiteral("node-4")}] = bench.plan.targetVersion;
    EXPECT_TRUE(viewOfBench(bench).offers.back().consequence.english().endsWith(
        u"(2 of 4 nodes upgraded)"));
}

} // namespace
} // namespace quorate::run
