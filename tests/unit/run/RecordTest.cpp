// SPDX-License-Identifier: GPL-3.0-or-later
// What a run records of the jobs that it has started, however it ends.
#include "core/domain/RunRecord.h"
#include "core/run/Checkpoint.h"
#include "tests/support/Test.h"
#include "tests/unit/run/RunPlans.h"

namespace quorate::run {
namespace {

/// The jobs of primaryPlan, after a parallel one on node-3, node-2 and node-1.
procedure::Plan planThatFetches()
{
    procedure::Plan plan = test::primaryPlan(3);
    const procedure::PlanStep backup = plan.steps.front();
    auto next = plan.steps.begin();
    for (const NodeId& node : plan.order) {
        procedure::PlanStep fetch = backup;
        fetch.id = StepId{u"fetch-"_s + node.value};
        fetch.title = u"Fetch"_s;
        fetch.node = node;
        fetch.span = procedure::Span::Nodes;
        fetch.repeatable = true;
        fetch.retry.attemptsMax = 1;
        fetch.act = act::Command{.action = u"fetch"_s,
                                 .run = {u"fetch"_s},
                                 .takesNodeAway = false,
                                 .repeatable = true,
                                 .isParallel = true};
        next = plan.steps.insert(next, fetch) + 1;
    }
    return plan;
}

class JobRecord : public testing::Test {
protected:
    void begin(const char* title, EngineVersion engine = EngineVersion::Current)
    {
        m_bench.start();
        m_bench.state.engine = engine;
        m_bench.stepTo(QLatin1String(title));
        m_bench.lookOn();
        ASSERT_EQ(m_bench.state.stage, Stage::Sent);
        m_bench.feed(event::Performed{m_bench.state.serial, OperationId{u"job"_s}});
    }

    void endJob(OperationStatus::State outcome)
    {
        ASSERT_TRUE(
            m_bench
                .feed(event::Followed{m_bench.state.serial,
                                      OperationStatus{.state = outcome, .message = u"Said"_s}})
                .accepted);
    }

    void answerProbe(ProbeOutcome outcome)
    {
        ASSERT_TRUE(m_bench.feed(event::Probed{m_bench.state.serial, outcome}).accepted);
    }

    void give(RunCommand command)
    {
        ASSERT_TRUE(m_bench.feed(event::Commanded{command, u"ops"_s}).accepted);
    }

    void failFirstFetch(EngineVersion engine = EngineVersion::Current)
    {
        begin("Fetch", engine);
        endJob(OperationStatus::State::Failed);
        ASSERT_EQ(m_bench.attention(), u"operation-failed"_s);
    }

    /// The state and the attempts of each parallel step.
    [[nodiscard]] std::string fetches() const
    {
        QStringList steps;
        for (int index = 0; index < 3; ++index) {
            const StepProgress& step = m_bench.progress(index);
            steps.append(toString(step.state) + QString::number(step.attempts));
        }
        return steps.join(u' ').toStdString();
    }

    [[nodiscard]] std::string sentence() const
    {
        return viewOf(m_bench.plan, m_bench.state, m_bench.now).sentence.english().toStdString();
    }

    /// Makes every installation a patch of the operating system.
    void planPatches()
    {
        procedure::Plan plan = test::primaryPlan(3);
        for (procedure::PlanStep& step : plan.steps) {
            if (step.title == u"Install"_s) {
                step.when = procedure::When::Always;
                step.act = act::Command{.action = u"patch-os"_s, .run = {u"patch"_s}};
            }
        }
        m_bench = test::RunBench(plan);
    }

    test::RunBench m_bench{planThatFetches()};
};

TEST_F(JobRecord, AParallelJobIsCollectedWithoutAPollOrASecondRequest)
{
    begin("Fetch");
    EXPECT_EQ(fetches(), "running1 running1 running1");
    endJob(OperationStatus::State::Succeeded);
    ASSERT_EQ(m_bench.effects.size(), 1U);
    EXPECT_EQ(std::get<effect::Probe>(m_bench.effects.front()).key, m_bench.acts.at(1).key);
    answerProbe(ProbeOutcome::Done);
    endJob(OperationStatus::State::Succeeded);
    EXPECT_EQ(fetches(), "done1 done1 running1");
    EXPECT_EQ(m_bench.acts.size(), 3U);
}

TEST_F(JobRecord, AParallelJobThatNeverBeganIsSentAtItsTurn)
{
    begin("Fetch");
    endJob(OperationStatus::State::Succeeded);
    answerProbe(ProbeOutcome::NotDone);
    m_bench.lookOn();
    ASSERT_EQ(m_bench.acts.size(), 4U);
    EXPECT_EQ(m_bench.acts.back().key, m_bench.acts.at(1).key);
    EXPECT_EQ(fetches(), "done1 running1 running1");
}

TEST_F(JobRecord, NodesThatRespondLateStillWorkAtTheSameTime)
{
    m_bench.start();
    m_bench.stepTo(u"Fetch"_s);
    const NodeId first = m_bench.plan.steps.front().node.value_or(NodeId{});
    m_bench.lookWith([&first](NodeRecord& node) {
        if (node.id != first) {
            node.last.reset();
        }
    });
    ASSERT_EQ(fetches(), "running1 planned0 planned0");
    m_bench.feed(event::Performed{m_bench.state.serial, OperationId{u"job"_s}});
    endJob(OperationStatus::State::Succeeded);
    m_bench.lookOn();
    EXPECT_EQ(fetches(), "done1 running1 running1");
}

TEST_F(JobRecord, ACancelWaitsForTheParallelJobs)
{
    failFirstFetch();
    EXPECT_THAT(offersOf(m_bench.plan, m_bench.state).back().consequence.english().toStdString(),
                testing::HasSubstr("started on node-2 and node-1"));
    give(RunCommand::Cancel);
    answerProbe(ProbeOutcome::Running);
    EXPECT_EQ(m_bench.state.phase, RunPhase::Cancelling);
    endJob(OperationStatus::State::Succeeded);
    answerProbe(ProbeOutcome::NotDone);
    EXPECT_EQ(m_bench.state.phase, RunPhase::Failed);
    EXPECT_EQ(fetches(), "failed1 done1 skipped0");
    EXPECT_THAT(sentence(), testing::HasSubstr("No cleanup is needed"));
}

TEST_F(JobRecord, ACancelDoesNotRetryAParallelJob)
{
    m_bench.plan.steps.at(1).retry.attemptsMax = 3;
    failFirstFetch();
    give(RunCommand::Cancel);
    answerProbe(ProbeOutcome::Failed);
    endJob(OperationStatus::State::Failed);
    EXPECT_EQ(fetches(), "failed1 failed1 running1");
}

TEST_F(JobRecord, AnImmediateEndLeavesATaskForEachParallelJob)
{
    failFirstFetch();
    give(RunCommand::CancelNow);
    EXPECT_EQ(fetches(), "failed1 failed1 failed1");
    EXPECT_THAT(sentence(), testing::ContainsRegex("in progress on node-2.*in progress on node-1"));
}

TEST_F(JobRecord, ASilentHostStopsACancelAndThenLeavesATask)
{
    failFirstFetch();
    give(RunCommand::Cancel);
    m_bench.wait(Seconds(61));
    m_bench.feed(event::Woke{});
    ASSERT_EQ(m_bench.attention(), u"outcome-unknown"_s);
    give(RunCommand::Cancel);
    EXPECT_THAT(sentence(), testing::ContainsRegex("in progress on node-2.*in progress on node-1"));
}

TEST_F(JobRecord, ASuccessorKnowsTheParallelJobs)
{
    begin("Fetch");
    const Inheritance inherited{.lineage = {m_bench.state.id, 2, m_bench.state.id},
                                .checkpoint = checkpointOf(m_bench.plan, m_bench.state)};
    Error refusal = makeError(ErrorKind::Conflict, kTakenOver, {});
    refusal.requestId = u"second"_s;
    m_bench.feed(event::LeaseAnswered{true, fail(refusal)});
    EXPECT_EQ(m_bench.state.phase, RunPhase::TakenOver);
    EXPECT_EQ(fetches(), "running1 running1 running1");
    EXPECT_EQ(m_bench.progress(2).result.english(), u"Started here. Run second has the result"_s);

    m_bench.state =
        inheritedState(m_bench.plan, RunId{u"second"_s}, inherited, m_bench.now).value();
    EXPECT_EQ(fetches(), "running1 running1 running1");
}

// Its journal has no probes, so a replay that waited for one would be refused.
TEST_F(JobRecord, AnEarlierEngineEndsAsItDid)
{
    failFirstFetch(EngineVersion::Verifies);
    give(RunCommand::Cancel);
    EXPECT_EQ(m_bench.state.phase, RunPhase::Failed);
    EXPECT_EQ(fetches(), "failed1 skipped0 skipped0");
}

TEST_F(JobRecord, AJobThatAnOperatorPassesOverHasStillFailed)
{
    failFirstFetch();
    give(RunCommand::SkipStep);
    EXPECT_EQ(fetches(), "failed1 running1 running1");
    EXPECT_THAT(m_bench.progress(0).result.english().toStdString(),
                testing::ContainsRegex("^ops let the run continue without it.*Said"));
}

TEST_F(JobRecord, AJobOfAPostponedTurnStaysDoneIfItIsNotRepeated)
{
    m_bench = test::RunBench(test::primaryPlan(3));
    m_bench.start();
    m_bench.stepTo(u"Gate"_s);
    const StepId health = m_bench.plan.steps.at(1).id;
    m_bench.leader = m_bench.plan.order.front();
    m_bench.look();
    ASSERT_EQ(m_bench.state.postponed.size(), 1U);
    give(RunCommand::Cancel);
    const RunView view = viewOf(m_bench.plan, m_bench.state, m_bench.now);
    EXPECT_EQ(std::ranges::find(view.steps, health, &StepView::id)->state, StepState::Done);
}

TEST_F(JobRecord, AFailedPatchLeavesACleanupTask)
{
    planPatches();
    begin("Install");
    endJob(OperationStatus::State::Failed);
    give(RunCommand::CancelNow);
    EXPECT_THAT(sentence(), testing::HasSubstr("The installation on node-3 may be incomplete"));
}

TEST_F(JobRecord, APatchThatSucceededLeavesNoCleanupTask)
{
    planPatches();
    begin("Install");
    endJob(OperationStatus::State::Succeeded);
    give(RunCommand::CancelNow);
    EXPECT_THAT(m_bench.state.obligations, testing::IsEmpty());
}

} // namespace
} // namespace quorate::run
