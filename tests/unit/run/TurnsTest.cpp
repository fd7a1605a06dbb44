// SPDX-License-Identifier: GPL-3.0-or-later
// The turns of a batch: which one takes an event, which one is shown, and what a command covers.
#include "core/run/Checkpoint.h"
#include "core/run/Queries.h"
#include "tests/support/Test.h"
#include "tests/unit/run/RunPlans.h"

#include <span>

namespace quorate::run {
namespace {

/// After a backup, node-5 and node-4 are upgraded together.
class BatchTurns : public testing::Test, protected test::RunBench {
protected:
    BatchTurns()
        : RunBench(test::primaryPlan(5))
    {
        std::erase_if(plan.steps,
                      [](const procedure::PlanStep& each) { return each.title == u"Health"_s; });
        for (procedure::PlanStep& each : std::span(plan.steps).subspan(1)) {
            each.batch = each.node == first || each.node == second ? 1 : 0;
        }
        state = initialState(plan, state.id);
    }
    void reachBatch(Millis leaseLife = std::chrono::hours(8))
    {
        feed(started);
        grantLease(leaseLife);
        step();
        ASSERT_TRUE(state.batch.isOpen);
    }
    void grantLease(Millis life = std::chrono::hours(8))
    {
        feed(event::LeaseAnswered{false, std::optional(now + life)});
    }
    [[nodiscard]] bool isBeingChecked(const NodeId& node) const
    {
        const Turn& turn = turnOfNode(state, node);
        return turn.stage == Stage::Preflight && turn.phase != RunPhase::Paused;
    }
    void answerChecks(const NodeId& node, const procedure::Inspection& found = {})
    {
        feed(event::Inspected{turnOfNode(state, node).serial, found});
    }
    /// Polls and lets the checks pass, until the run needs something else.
    void goOn()
    {
        for (int times = 0; times < 12; ++times) {
            look();
            for (const NodeId& node : {first, second}) {
                if (isBeingChecked(node)) {
                    answerChecks(node);
                }
            }
        }
    }
    bool give(RunCommand command) { return feed(event::Commanded{command, u"ops"_s}).accepted; }
    [[nodiscard]] std::vector<NodeId> installing() const
    {
        std::vector<NodeId> nodes;
        for (const effect::Perform& each : acts) {
            if (std::get<act::Command>(each.act).installs) {
                nodes.push_back(each.target.node.value());
            }
        }
        return nodes;
    }

    NodeId first{u"node-5"_s};
    NodeId second{u"node-4"_s};
    event::Started started{
        .run = state.id, .startedBy = u"ops"_s, .acceptedWarnings = {}, .inspects = true};
};

TEST_F(BatchTurns, ALeaseGoesToTheTurnsInTheOrderInWhichTheyAskedForIt)
{
    reachBatch(Seconds(20));
    wait(Seconds(20));
    goOn();
    ASSERT_TRUE(installing().empty());
    grantLease();
    goOn();
    EXPECT_EQ(installing(), std::vector{first});
    grantLease();
    goOn();
    EXPECT_EQ(installing(), (std::vector{first, second}));
}

TEST_F(BatchTurns, ARunThatIsCancelledWhileItResumesFirstTakesTheLeaseAndPolls)
{
    reachBatch();
    goOn();
    ASSERT_EQ(installing(), (std::vector{first, second}));
    feed(event::Performed{turnOfNode(state, first).serial, OperationId{u"op"_s}});
    feed(event::Followed{turnOfNode(state, first).serial,
                         OperationStatus{.state = OperationStatus::State::Failed}});
    ASSERT_EQ(turnOfNode(state, first).phase, RunPhase::Paused);
    feed(event::Resumed{u"ops"_s});
    ASSERT_TRUE(give(RunCommand::Cancel));
    EXPECT_EQ(viewOf(plan, state, now).phase, RunPhase::Resuming);
    grantLease();
    look();
    EXPECT_EQ(viewOf(plan, state, now).phase, RunPhase::Cancelling);
}

/// The first node fails its checks, and an interruption of the service stops the second.
class InterruptedBatch : public BatchTurns {
protected:
    void stopTwice()
    {
        plan.interruptionMax = Seconds(5);
        reachBatch();
        for (int times = 0; times < 12 && !isBeingChecked(second); ++times) {
            look();
        }
        wait(Seconds(6));
        feed(event::Sampled{{u"Reads"_s, {{now - Seconds(6), now, false, {}}}}});
        procedure::CheckResult failed;
        failed.id = u"disk"_s;
        failed.severity = Severity::Error;
        failed.outcome = procedure::CheckOutcome::Failed;
        answerChecks(first, {.checks = {failed}});
        goOn();
        ASSERT_EQ(attention(), u"preflight-failed");
        ASSERT_EQ(turnOfNode(state, second).attention.value_or(Attention()).code,
                  u"service-interrupted");
    }
    void expectWaitAtInterruption()
    {
        goOn();
        EXPECT_EQ(attention(), u"service-interrupted");
        EXPECT_TRUE(installing().empty());
        EXPECT_TRUE(give(RunCommand::Resume));
        goOn();
        EXPECT_EQ(installing(), (std::vector{first, second}));
    }
};

TEST_F(InterruptedBatch, ResumingAnotherStopDoesNotDismissTheInterruption)
{
    stopTwice();
    ASSERT_TRUE(give(RunCommand::Resume));
    expectWaitAtInterruption();
}

TEST_F(InterruptedBatch, NorDoesOverridingACheck)
{
    stopTwice();
    ASSERT_TRUE(feed(event::Commanded{RunCommand::Override, u"ops"_s, u"disk"_s}).accepted);
    expectWaitAtInterruption();
}

TEST_F(InterruptedBatch, NorDoesATakeOver)
{
    stopTwice();
    started.run = RunId{u"r2"_s};
    started.inherited = {.lineage = {.origin = state.id, .epoch = 2},
                         .checkpoint = checkpointOf(plan, state)};
    state = initialState(plan, started.run);
    ASSERT_TRUE(feed(started).accepted);
    grantLease();
    expectWaitAtInterruption();
}

TEST_F(InterruptedBatch, ARunOfAnEarlierEngineReplaysAsItRan)
{
    started.engine = EngineVersion::ChecksEarly;
    stopTwice();
    ASSERT_TRUE(give(RunCommand::Resume));
    goOn();
    EXPECT_EQ(installing(), (std::vector{first, second}));
}

} // namespace
} // namespace quorate::run
