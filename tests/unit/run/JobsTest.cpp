// SPDX-License-Identifier: GPL-3.0-or-later
// Runs whose steps are the actions of a system definition.
#include "core/run/Replay.h"
#include "tests/support/Test.h"
#include "tests/unit/run/RunPlans.h"

namespace quorate::run {
namespace {

using test::RunBench;

/// A run that has just sent the first action with this title, and was told that it is accepted.
RunBench benchAtJob(const char* title, procedure::Plan plan = test::primaryPlan(3))
{
    RunBench bench(std::move(plan));
    bench.start();
    bench.stepTo(QLatin1String(title));
    bench.lookOn();
    EXPECT_TRUE(bench.feed(event::Performed{bench.state.serial, OperationId{bench.acts.back().key}})
                    .accepted);
    return bench;
}

void failJob(RunBench& bench, const char* code)
{
    const OperationStatus status{
        .state = OperationStatus::State::Failed,
        .error = makeError(ErrorKind::Server, QLatin1String(code), QStringLiteral("It broke")),
        .output = QStringLiteral("last words")};
    EXPECT_TRUE(bench.feed(event::Followed{bench.state.serial, status}).accepted);
}

bool decide(RunBench& bench, RunCommand given)
{
    return bench.feed(event::Commanded{given, QStringLiteral("ops")}).accepted;
}

void runToEnd(RunBench& bench) { bench.stepTo(QStringLiteral("no such step")); }

void resumeAfterCrash(RunBench& bench)
{
    bench.feed(event::Resumed{QStringLiteral("ops")});
    bench.feed(event::LeaseAnswered{false, std::optional(bench.now + std::chrono::hours(8))});
    bench.look();
}

QString jobsOf(const RunBench& bench)
{
    QStringList jobs;
    for (const effect::Perform& each : bench.acts) {
        jobs.append(std::get<act::Command>(each.act).action + each.target.node->value.back());
    }
    return jobs.join(u' ');
}

TEST(Jobs, OnlyTheLeaderHandsOver)
{
    RunBench bench(test::primaryPlan(3));
    bench.start();
    runToEnd(bench);
    EXPECT_EQ(bench.state.phase, RunPhase::Succeeded);
    EXPECT_EQ(jobsOf(bench),
              QStringLiteral("backup3 health3 install3 health2 install2 health1 switch1 install1"));
}

/// The leader has just handed over, and the two other nodes have yet to follow the new one.
RunBench benchAfterHandover(EngineVersion engine = EngineVersion::Current)
{
    procedure::Plan plan = test::primaryPlan(3);
    plan.cluster.rules.push_back({AvailabilityRule::Kind::AtLeast, {}, 2});
    RunBench bench(plan);
    bench.start();
    bench.state.engine = engine;
    while (!jobsOf(bench).endsWith(QLatin1String("switch1"))
           && bench.state.phase == RunPhase::Running) {
        bench.step();
    }
    bench.leader = NodeId{QStringLiteral("node-2")};
    bench.node(1).state = bench.node(3).state = NodeState::NotReady;
    bench.look();
    return bench;
}

TEST(Jobs, TheClusterMaySettleAfterAHandover)
{
    RunBench bench = benchAfterHandover();
    bench.wait(Seconds(10));
    bench.look();
    EXPECT_TRUE(jobsOf(bench).endsWith(QLatin1String("switch1")));
    bench.node(1).state = bench.node(3).state = NodeState::Ready;
    runToEnd(bench);
    EXPECT_EQ(bench.state.phase, RunPhase::Succeeded);
    EXPECT_EQ(quorumNoticeOf(viewOf(bench.plan, bench.state, bench.now)).english(), QString());
    EXPECT_EQ(benchAfterHandover(EngineVersion::NeedsFacts).attention(),
              QStringLiteral("gate-refused"));
}

TEST(Jobs, AClusterThatDoesNotSettleStopsTheRunAndIsReported)
{
    RunBench bench = benchAfterHandover();
    bench.lookOn();
    EXPECT_EQ(bench.attention(), QStringLiteral("gate-refused"));
    EXPECT_THAT(quorumNoticeOf(viewOf(bench.plan, bench.state, bench.now)).english().toStdString(),
                testing::HasSubstr("were not met"));
}

TEST(Jobs, ARepairIsNotBlamedForTheShortfallThatItBeganWith)
{
    RunView view;
    view.repairs = QStringList{QStringLiteral("not-ready")};
    view.majority = 2;
    view.votersSeen = {{TimePoint(Seconds(1)), 0, 3}, {TimePoint(Seconds(5)), 3, 3}};
    EXPECT_TRUE(quorumNoticeOf(view).isEmpty());
    view.votersSeen.push_back({TimePoint(Seconds(9)), 1, 3});
    EXPECT_THAT(quorumNoticeOf(view).english().toStdString(), testing::HasSubstr("fell to 1 of 3"));
}

TEST(Jobs, AMemberThatReturnsAsAWitnessIsNotBack)
{
    RunBench bench(test::primaryPlan(3));
    bench.start();
    bench.stepTo(QStringLiteral("Wait"));
    const int waiting = bench.state.current;
    bench.kinds[*bench.current().node] = {.id = QStringLiteral("witness"), .isUpgraded = false};
    bench.lookOn();
    EXPECT_EQ(bench.state.current, waiting);
    EXPECT_THAT(bench.state.live.memory.missing.english().toStdString(),
                testing::HasSubstr("witness"));
    bench.kinds.clear();
    runToEnd(bench);
    EXPECT_EQ(bench.state.phase, RunPhase::Succeeded);
}

TEST(Jobs, ANodeThatStillLeadsAfterItsHandoverStays)
{
    RunBench bench(test::primaryPlan(2));
    bench.start();
    while (!jobsOf(bench).endsWith(QLatin1String("switch1"))
           && bench.state.phase == RunPhase::Running) {
        bench.step();
    }
    bench.leader = NodeId{QStringLiteral("node-1")};
    bench.lookOn();
    ASSERT_EQ(bench.attention(), QStringLiteral("still-leader"));
    EXPECT_FALSE(bench.state.nodeOut);
    bench.leader = NodeId{QStringLiteral("node-2")};
    EXPECT_TRUE(decide(bench, RunCommand::Resume));
    runToEnd(bench);
    EXPECT_EQ(jobsOf(bench), QStringLiteral("backup2 health2 install2 health1 switch1 install1"));
}

TEST(Jobs, ARunThatStoppedAtTheLeaderCanHandOverAgain)
{
    RunBench bench(test::primaryPlan(2));
    bench.start();
    while (!jobsOf(bench).endsWith(QLatin1String("switch1"))
           && bench.state.phase == RunPhase::Running) {
        bench.step();
    }
    bench.leader = NodeId{QStringLiteral("node-1")};
    bench.lookOn();
    ASSERT_EQ(bench.attention(), QStringLiteral("still-leader"));
    ASSERT_TRUE(decide(bench, RunCommand::RetryStep));
    EXPECT_EQ(bench.state.generation, 1) << "under its first key, the job would not run again";
    runToEnd(bench);
    EXPECT_EQ(bench.state.phase, RunPhase::Succeeded);
    EXPECT_EQ(jobsOf(bench),
              QStringLiteral("backup2 health2 install2 health1 switch1 switch1 install1"));
}

TEST(Jobs, APostponedNodeLeavesTheBackupFirstAndRepeatsItsHealthGate)
{
    RunBench bench(test::primaryPlan(3));
    bench.start();
    bench.stepTo(QStringLiteral("Gate"));
    bench.leader = NodeId{QStringLiteral("node-3")};
    runToEnd(bench);
    EXPECT_EQ(bench.state.phase, RunPhase::Succeeded);
    ASSERT_EQ(jobsOf(bench),
              QStringLiteral(
                  "backup3 health3 health2 install2 health1 install1 health3 switch3 install3"));
    EXPECT_EQ(bench.progress(0).state, StepState::Done);
    EXPECT_NE(bench.acts[1].key, bench.acts[6].key);
}

TEST(Jobs, ALostJobRunsAgainOnlyWhenAPersonAsks)
{
    RunBench bench = benchAtJob("Install");
    failJob(bench, "job-lost");
    resumeAfterCrash(bench);
    ASSERT_EQ(bench.attention(), QStringLiteral("job-lost"));
    EXPECT_FALSE(decide(bench, RunCommand::Resume));
    EXPECT_FALSE(decide(bench, RunCommand::SkipStep));

    RunBench confirmed = bench;
    EXPECT_TRUE(decide(confirmed, RunCommand::ConfirmDone));
    confirmed.lookOn();
    EXPECT_EQ(confirmed.state.stage, Stage::WaitBack) << "the node has to prove it all the same";

    EXPECT_TRUE(decide(bench, RunCommand::RetryStep));
    bench.feed(event::Probed{bench.state.serial, ProbeOutcome::Failed});
    bench.lookOn();
    ASSERT_EQ(jobsOf(bench), QStringLiteral("backup3 health3 install3 install3"));
    EXPECT_NE(bench.acts[2].key, bench.acts[3].key);
}

TEST(Jobs, AFailedInstallIsRetriedEvenIfTheNewVersionRunsByNow)
{
    RunBench bench = benchAtJob("Install");
    ASSERT_EQ(bench.current().when, procedure::When::NotOnTarget);
    failJob(bench, "command-failed");
    bench.node(3).version = bench.plan.targetVersion;
    RunBench confirmed = bench;
    EXPECT_TRUE(decide(confirmed, RunCommand::ConfirmDone));

    EXPECT_TRUE(decide(bench, RunCommand::RetryStep));
    bench.feed(event::Probed{bench.state.serial, ProbeOutcome::Failed});
    bench.lookOn();
    EXPECT_EQ(jobsOf(bench), QStringLiteral("backup3 health3 install3 install3"));
}

TEST(Jobs, ARetryThatWaitsForAnotherNodeSaysSo)
{
    RunBench bench = benchAtJob("Install");
    failJob(bench, "command-failed");
    bench.node(2).answers = false;
    bench.node(2).peersSay = PeerState::Ready;
    EXPECT_TRUE(decide(bench, RunCommand::RetryStep));
    bench.feed(event::Probed{bench.state.serial, ProbeOutcome::Failed});
    bench.lookOn();
    const StepView step =
        viewOf(bench.plan, bench.state, bench.now).steps.at(std::size_t(bench.state.current));
    EXPECT_EQ(step.state, StepState::Waiting);
    EXPECT_TRUE(step.waitingFor.english().contains(QLatin1String("node-2")))
        << step.waitingFor.english().toStdString();
    const auto heldUpAfter = [&bench](Seconds wait) {
        const RunView view = viewOf(bench.plan, bench.state, bench.state.stageSince + wait);
        return view.steps.at(std::size_t(bench.state.current)).heldUpBy.english();
    };
    EXPECT_EQ(heldUpAfter(Seconds(2)), QString());
    EXPECT_EQ(heldUpAfter(Seconds(10)), step.waitingFor.english());
}

TEST(Jobs, AnAcceptedJobThatTheNodeForgetsIsLost)
{
    for (const bool crashes : {false, true}) {
        RunBench bench = benchAtJob("Install");
        if (crashes) {
            resumeAfterCrash(bench);
        } else {
            bench.feed(event::Followed{
                bench.state.serial,
                fail(ErrorKind::NotFound, QStringLiteral("no-job"), QStringLiteral("none"))});
        }
        bench.feed(event::Probed{bench.state.serial, ProbeOutcome::NotDone});
        bench.lookOn();
        EXPECT_EQ(bench.attention(), QStringLiteral("job-lost"));
        EXPECT_EQ(jobsOf(bench), QStringLiteral("backup3 health3 install3"));
    }
}

TEST(Jobs, ALostBackupCannotBeConfirmed)
{
    RunBench bench = benchAtJob("Backup");
    failJob(bench, "job-lost");
    EXPECT_FALSE(decide(bench, RunCommand::ConfirmDone));
    EXPECT_TRUE(decide(bench, RunCommand::RetryStep));
}

TEST(Jobs, AJobThatIsFoundDoneLateIsNotOverItsLimit)
{
    RunBench bench = benchAtJob("Install");
    resumeAfterCrash(bench);
    bench.wait(std::chrono::minutes(16));
    bench.feed(event::Probed{bench.state.serial, ProbeOutcome::Done});
    bench.feed(event::Woke{});
    EXPECT_EQ(bench.state.phase, RunPhase::Running);
    EXPECT_EQ(bench.state.stage, Stage::Follow);
}

TEST(Jobs, ACancelledRunNamesTheInstallationThatFailed)
{
    RunBench bench = benchAtJob("Install");
    failJob(bench, "command-failed");
    EXPECT_TRUE(decide(bench, RunCommand::Cancel));
    runToEnd(bench);
    const QString sentence = viewOf(bench.plan, bench.state, bench.now).sentence.english();
    EXPECT_TRUE(sentence.contains(QStringLiteral("The installation on node-3 may be incomplete")))
        << sentence.toStdString();
}

TEST(Jobs, ARestartThatWasGivenUpIsNotWaitedFor)
{
    for (const RunCommand given : {RunCommand::Cancel, RunCommand::SkipStep}) {
        procedure::Plan plan = test::primaryPlan(1);
        std::get<act::Command>(*plan.steps[4].act).installs = false;
        RunBench bench = benchAtJob("Install", plan);
        failJob(bench, "command-failed");
        EXPECT_TRUE(decide(bench, given));
        runToEnd(bench);
        EXPECT_FALSE(bench.state.nodeOut);
        EXPECT_EQ(bench.state.phase, RunPhase::Failed) << "the node was not restarted";
    }
}

TEST(Jobs, AChangedHostKeyPausesAtOnceAndTheJobIsFoundAgain)
{
    RunBench bench = benchAtJob("Install");
    bench.node(3).answers = false;
    bench.look();
    EXPECT_EQ(bench.state.phase, RunPhase::Running);
    bench.node(3).errorCode = QStringLiteral("host-key-changed");
    bench.look();
    ASSERT_EQ(bench.attention(), QStringLiteral("host-key-changed"));
    bench.node(3).answers = true;
    EXPECT_TRUE(decide(bench, RunCommand::Resume));
    bench.feed(event::Probed{bench.state.serial, ProbeOutcome::Running});
    EXPECT_EQ(bench.state.stage, Stage::Follow);
    EXPECT_EQ(jobsOf(bench), QStringLiteral("backup3 health3 install3"));
}

TEST(Jobs, OutputIsShownLiveAndKeptInTheJournal)
{
    RunBench bench = benchAtJob("Install");
    const auto shown = [&bench](const RunState& state) {
        return *currentStep(viewOf(bench.plan, state, bench.now));
    };
    const Transition running = bench.feed(
        event::Followed{bench.state.serial, OperationStatus{.output = QStringLiteral("so far")}});
    EXPECT_FALSE(running.record);
    EXPECT_EQ(shown(bench.state).command, QStringLiteral("install"));
    EXPECT_EQ(shown(bench.state).output, QStringLiteral("so far"));
    failJob(bench, "job-lost");

    std::vector<JournalRecord> records;
    records.reserve(bench.journal.size());
    for (const RunEvent& each : bench.journal) {
        records.push_back(
            recordsFor(records.empty() ? nullptr : &records.back(), each, {}).front());
    }
    const auto replayed = replay(bench.plan, bench.state.id, records);
    ASSERT_TRUE(replayed) << describe(replayed.error()).english().toStdString();
    EXPECT_TRUE(sameProgress(*replayed, bench.state));
    EXPECT_EQ(shown(*replayed).output, QStringLiteral("last words"));
}

TEST(Jobs, TheJournalKeepsRulesRolesAndVendorVersions)
{
    auto snapshot = std::make_shared<ClusterSnapshot>(*RunBench(test::primaryPlan(2)).snapshot());
    Observation& answer = *snapshot->nodes[0].last;
    answer.self.version = Version::parseVendor(QStringLiteral("2.6.12-1+deb12u1")).value();
    answer.self.roles = QStringList{QStringLiteral("replica in sync")};
    answer.self.memberKey = QStringLiteral("m1");
    answer.cluster.clusterKey = QStringLiteral("c1");
    answer.cluster.voters = 2;
    snapshot->nodes[1].last->self.version = {};
    const RunEvent observed{snapshot->takenAt, event::Observed{snapshot}, Memory{}};
    const auto read = eventFromJson(toJson(observed));
    ASSERT_TRUE(read) << describe(read.error()).english().toStdString();
    EXPECT_TRUE(*read == observed);
}

} // namespace
} // namespace quorate::run
