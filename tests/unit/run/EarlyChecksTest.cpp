// SPDX-License-Identifier: GPL-3.0-or-later
// The checks of the next host that begin during a stabilisation.
#include "core/run/Queries.h"
#include "tests/support/Test.h"
#include "tests/unit/run/RunPlans.h"

namespace quorate::run {
namespace {

/// node-3 has been upgraded and stabilises for 30 s; node-2 is next.
class EarlyChecks : public testing::Test {
protected:
    void SetUp() override
    {
        std::erase_if(bench.plan.steps, [](const procedure::PlanStep& step) {
            return step.title.english() == u"Health";
        });
    }

    void TearDown() override
    {
        RunState replayed = initialState(bench.plan, bench.state.id);
        for (const RunEvent& each : bench.journal) {
            replayed = step(bench.plan, replayed, eventFromJson(toJson(each)).value()).state;
        }
        EXPECT_TRUE(sameProgress(replayed, bench.state));
    }

    /// The inspection that the last event has asked for.
    [[nodiscard]] std::optional<effect::Inspect> asked() const
    {
        for (const Effect& each : bench.effects) {
            if (const auto* inspect = std::get_if<effect::Inspect>(&each)) {
                return *inspect;
            }
        }
        return std::nullopt;
    }

    /// Polls every second and lets everything succeed, until node-2 is inspected or acted on.
    void goOn()
    {
        for (int times = 0; times < 200 && bench.state.phase != RunPhase::Paused; ++times) {
            const effect::Inspect inspect = asked().value_or(effect::Inspect{});
            const bool isSent = bench.state.stage == Stage::Sent;
            if (inspect.request.node == next || (isSent && bench.current().node == next)) {
                return;
            }
            if (asked()) {
                bench.feed(event::Inspected{inspect.serial, passed});
            } else if (isSent) {
                bench.succeed();
            } else {
                bench.look();
            }
        }
    }

    void reachFirstInspection(EngineVersion engine = EngineVersion::Current)
    {
        bench.state = initialState(bench.plan, bench.state.id);
        bench.feed(event::Started{
            .run = bench.state.id, .startedBy = u"ops"_s, .engine = engine, .inspects = true});
        bench.feed(event::LeaseAnswered{false, std::optional<TimePoint>()});
        goOn();
        serial = asked().value_or(effect::Inspect{}).serial;
    }

    void answer(const Result<procedure::Inspection>& found)
    {
        EXPECT_TRUE(bench.feed(event::Inspected{serial, found}).accepted);
    }

    void passEarly()
    {
        reachFirstInspection();
        ASSERT_EQ(bench.state.stage, Stage::WaitBack);
        answer(passed);
    }

    /// Whether the run inspects node-2 again before it touches it.
    [[nodiscard]] bool checksAgain()
    {
        goOn();
        EXPECT_TRUE(asked() || bench.state.stage == Stage::Sent);
        return asked().has_value();
    }

    /// Ends the stabilisation, so that the quorum check of node-2 comes next.
    void reachGate()
    {
        while (bench.state.stage == Stage::WaitBack) {
            bench.look();
        }
        bench.feed(event::Inspected{asked().value_or(effect::Inspect{}).serial, passed});
        ASSERT_EQ(bench.current().kind, procedure::StepKind::Gate);
    }

    /// Polls for the quorum check and the steps after it, without letting time pass.
    void passGate()
    {
        while (bench.state.stage == Stage::Look && !bench.state.attention) {
            bench.feed(event::Observed{bench.snapshot()});
        }
    }

    void shortenStabilisation()
    {
        bench.plan.stabilisation = Seconds(1);
        bench.plan.greenInterval = Seconds(1);
    }

    void insertBeforeNext(const act::Command& command)
    {
        const auto gate = std::ranges::find(bench.plan.steps, next, &procedure::PlanStep::node);
        procedure::PlanStep added = bench.plan.steps.front();
        added.id = StepId{u"added"_s};
        added.act = command;
        bench.plan.steps.insert(gate, added);
    }

    test::RunBench bench{test::primaryPlan(3)};
    NodeId next{u"node-2"_s};
    procedure::Inspection passed{.inventory = QStringList{u"pool.service"_s}};
    int serial = 0;
};

TEST_F(EarlyChecks, BeginFourSecondsBeforeTheEndAndReplaceTheChecksAtTheNodesTurn)
{
    reachFirstInspection();
    EXPECT_EQ(bench.state.live.memory.back.greenSince, bench.now - Seconds(26));
    answer(passed);
    reachGate();
    passGate();
    EXPECT_EQ(bench.state.stage, Stage::Sent);
    EXPECT_EQ(bench.current().node, next);
    EXPECT_EQ(bench.state.watch.hosts.at(next).inventory, passed.inventory);
    EXPECT_EQ(bench.state.watch.inspections.back().node, next);
}

TEST_F(EarlyChecks, CountForSixSeconds)
{
    passEarly();
    reachGate();
    bench.wait(Seconds(2));
    passGate();
    EXPECT_EQ(bench.state.stage, Stage::Sent);
}

TEST_F(EarlyChecks, DoNotCountAnyLonger)
{
    passEarly();
    reachGate();
    bench.wait(Millis(2001));
    passGate();
    EXPECT_TRUE(asked());
}

TEST_F(EarlyChecks, DoNotReplaceTheQuorumCheck)
{
    passEarly();
    reachGate();
    bench.node(1).state = NodeState::NotReady;
    const std::size_t sent = bench.acts.size();
    bench.look();
    EXPECT_EQ(bench.attention(), u"gate-refused"_s);
    EXPECT_EQ(bench.acts.size(), sent);
}

TEST_F(EarlyChecks, AreRepeatedUnlessTheyPassed)
{
    for (const auto outcome : {procedure::CheckOutcome::Failed, procedure::CheckOutcome::Unknown}) {
        bench = test::RunBench(bench.plan);
        reachFirstInspection();
        answer(procedure::Inspection{
            .checks = {{u"data"_s, {}, Severity::Error, outcome, next, {}, {}}}});
        EXPECT_FALSE(bench.state.attention);
        reachGate();
        passGate();
        EXPECT_TRUE(asked());
    }
}

TEST_F(EarlyChecks, AreRepeatedIfTheHostDidNotAnswer)
{
    reachFirstInspection();
    answer(fail(cancelledError()));
    reachGate();
    passGate();
    EXPECT_TRUE(asked());
}

TEST_F(EarlyChecks, AreRepeatedAfterAnyNodeWasUnhealthy)
{
    for (const int node : {1, 2, 3}) {
        bench = test::RunBench(bench.plan);
        shortenStabilisation();
        passEarly();
        bench.node(node).answers = false;
        bench.look();
        bench.node(node).answers = true;
        EXPECT_TRUE(checksAgain()) << node;
    }
}

TEST_F(EarlyChecks, AreNotRepeatedWithoutSuchACause)
{
    shortenStabilisation();
    passEarly();
    bench.look();
    EXPECT_FALSE(checksAgain());
}

TEST_F(EarlyChecks, AreRepeatedAfterTheServiceRestartedBetweenTwoPolls)
{
    shortenStabilisation();
    passEarly();
    ++bench.node(2).boot;
    EXPECT_TRUE(checksAgain());
}

TEST_F(EarlyChecks, AreRepeatedAfterAPause)
{
    shortenStabilisation();
    passEarly();
    bench.feed(event::Commanded{RunCommand::Pause, u"anna"_s});
    goOn();
    ASSERT_EQ(bench.attention(), u"paused"_s);
    bench.feed(event::Commanded{RunCommand::Resume, u"anna"_s});
    EXPECT_TRUE(checksAgain());
}

TEST_F(EarlyChecks, AreRepeatedAfterASleepOrAnInterruption)
{
    shortenStabilisation();
    passEarly();
    bench.look();
    bench.feed(event::Resumed{u"ops"_s});
    bench.feed(event::LeaseAnswered{false, std::optional<TimePoint>()});
    EXPECT_TRUE(checksAgain());
}

TEST_F(EarlyChecks, DoNotBeginIfAnActionComesBetween)
{
    insertBeforeNext({.takesNodeAway = false});
    reachFirstInspection();
    EXPECT_EQ(bench.state.stage, Stage::Preflight);
}

TEST_F(EarlyChecks, DoNotBeginBeforeAReboot)
{
    for (procedure::PlanStep& step : bench.plan.steps) {
        if (step.node == next && step.title.english() == u"Install") {
            step.act = act::Command{.restarts = act::Command::Restarts::Host};
        }
    }
    reachFirstInspection();
    EXPECT_EQ(bench.state.stage, Stage::Preflight);
}

TEST_F(EarlyChecks, DoNotBeginInARunOfAnEarlierRelease)
{
    reachFirstInspection(EngineVersion::Verifies);
    EXPECT_EQ(bench.state.stage, Stage::Preflight);
}

// Its plan had no such warning, so nobody could accept it.
TEST_F(EarlyChecks, AResumedRunOfAnEarlierReleaseIsNotAskedAboutAWarningOfAHost)
{
    passed.checks = {{u"logical-slots"_s, u"The slots are carried over"_s, Severity::Warning,
                      procedure::CheckOutcome::Failed, next, u"capture would be lost"_s, Text()}};
    reachFirstInspection(EngineVersion::Verifies);
    ASSERT_TRUE(bench.feed(event::Resumed{u"ops"_s}).accepted);
    bench.feed(event::LeaseAnswered{false, std::optional<TimePoint>()});
    ASSERT_TRUE(checksAgain());
    serial = asked().value_or(effect::Inspect{}).serial;
    answer(passed);
    EXPECT_FALSE(checksAgain());
    EXPECT_EQ(bench.current().node, next);
    EXPECT_FALSE(bench.state.attention);
}

TEST_F(EarlyChecks, ALateAnswerIsAwaitedAndFollowedByAPoll)
{
    reachFirstInspection();
    reachGate();
    passGate();
    EXPECT_EQ(bench.state.stage, Stage::Preflight);
    EXPECT_FALSE(asked());
    const SnapshotPtr earlier = bench.snapshot();
    bench.wait(Seconds(1));
    answer(passed);
    bench.feed(event::Observed{earlier});
    EXPECT_EQ(bench.state.stage, Stage::Look);
    EXPECT_FALSE(checksAgain());
}

TEST_F(EarlyChecks, AnAnswerThatIsTooLateStartsThemAgain)
{
    reachFirstInspection();
    reachGate();
    passGate();
    bench.wait(Seconds(3));
    answer(passed);
    EXPECT_TRUE(asked());
}

} // namespace
} // namespace quorate::run
