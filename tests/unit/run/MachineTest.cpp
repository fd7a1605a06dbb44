// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/domain/Components.h"
#include "core/run/detail/Progress.h"
#include "tests/support/Test.h"
#include "tests/unit/run/RunPlans.h"

using namespace quorate;
using namespace quorate::run;
using quorate::test::cmPlan;
using quorate::test::mssPlan;
using quorate::test::RunBench;

namespace {

Error timeout()
{
    return makeError(ErrorKind::Timeout, QStringLiteral("no-answer"), QStringLiteral("no answer"));
}
Error conflict()
{
    return makeError(ErrorKind::Conflict, QStringLiteral("refused"), QStringLiteral("not now"));
}

OperationStatus failedStatus()
{
    OperationStatus status;
    status.state = OperationStatus::State::Failed;
    status.message = QStringLiteral("it broke");
    return status;
}

bool isOffered(const RunBench& bench, RunCommand command)
{
    const auto offers = offersOf(bench.plan, bench.state);
    return std::any_of(offers.begin(), offers.end(),
                       [&](const CommandOffer& offer) { return offer.command == command; });
}

} // namespace

TEST(Machine, CarriesOutAWholePlanOnAHealthyCluster)
{
    RunBench bench(mssPlan(3));
    bench.start();
    while (!isEnded(bench.state.phase) && bench.state.phase != RunPhase::Paused) {
        bench.step();
    }
    EXPECT_EQ(toString(bench.state.phase), QStringLiteral("succeeded"));
    EXPECT_EQ(bench.acts.size(), 3u * 5u + 3u);
    EXPECT_FALSE(bench.state.nodeOut);
    ASSERT_EQ(bench.state.obligations.size(), 1u);
    EXPECT_EQ(bench.state.obligations.front().node, bench.plan.order.front());
    EXPECT_TRUE(bench.state.obligations.front().closedAt.has_value());
    EXPECT_TRUE(std::holds_alternative<effect::ReleaseLease>(bench.effects.back()));
    EXPECT_EQ(bench.progress(4).state, StepState::Skipped);
    EXPECT_EQ(bench.progress(4).result, QStringLiteral("No updates are available"));
}

TEST(Machine, AsksForTheLeaseFirstAndSaysWhoHoldsIt)
{
    RunBench bench(cmPlan(3));
    bench.feed(event::Started{bench.state.id, QStringLiteral("ops"), {}});
    ASSERT_FALSE(bench.effects.empty());
    EXPECT_TRUE(std::holds_alternative<effect::AcquireLease>(bench.effects.front()));
    bench.look();
    EXPECT_TRUE(bench.acts.empty());
    bench.feed(
        event::LeaseAnswered{false, fail(makeError(ErrorKind::Conflict, QStringLiteral("held"),
                                                   QStringLiteral("ops2 holds it, 40 s old")))});
    EXPECT_EQ(bench.attention(), QStringLiteral("lease-held"));
    EXPECT_TRUE(bench.state.attention->title.english().contains(QStringLiteral("ops2")));
    bench.feed(event::Commanded{RunCommand::Resume, QStringLiteral("ops")});
    EXPECT_TRUE(std::holds_alternative<effect::AcquireLease>(bench.effects.front()));
    bench.feed(event::LeaseAnswered{false, std::optional(bench.now + Seconds(180))});
    EXPECT_EQ(bench.state.current, 0);
}

TEST(Machine, RenewsTheLeaseAndPausesBeforeTheNextActWhenItIsLost)
{
    RunBench bench(cmPlan(3));
    bench.feed(event::Started{bench.state.id, QStringLiteral("ops"), {}});
    bench.feed(event::LeaseAnswered{false, std::optional(bench.now + Seconds(120))});
    bench.wait(Seconds(40));
    EXPECT_EQ(wakeAt(bench.plan, bench.state), bench.now);
    bench.feed(event::Woke{});
    EXPECT_TRUE(std::any_of(bench.effects.begin(), bench.effects.end(), [](const Effect& effect) {
        return std::holds_alternative<effect::RenewLease>(effect);
    }));
    bench.look();
    bench.feed(event::LeaseAnswered{true, fail(conflict())});
    bench.lookOn();
    EXPECT_EQ(bench.attention(), QStringLiteral("lease-lost"));
    EXPECT_TRUE(bench.acts.empty());
}

TEST(Machine, ChecksPauseWithWhatFails)
{
    RunBench bench(mssPlan(3));
    bench.node(2).state = NodeState::NotReady;
    bench.start();
    bench.look();
    EXPECT_EQ(bench.attention(), QStringLiteral("checks-failed"));
    EXPECT_TRUE(bench.state.attention->title.english().contains(QStringLiteral("node-2")));
    EXPECT_FALSE(isOffered(bench, RunCommand::SkipStep));
}

TEST(Machine, WarningsNeedANameThatWasAccepted)
{
    auto plan = mssPlan(3);
    plan.checks.front().severity = Severity::Warning;
    RunBench accepted(plan);
    accepted.node(2).state = NodeState::NotReady;
    accepted.start({QStringLiteral("all-nodes-ready")});
    accepted.look();
    EXPECT_EQ(accepted.state.current, 1);
    EXPECT_TRUE(accepted.progress(0).result.english().contains(QStringLiteral("all-nodes-ready")));
    RunBench bench(plan);
    bench.node(2).state = NodeState::NotReady;
    bench.start();
    bench.look();
    EXPECT_EQ(bench.attention(), QStringLiteral("warnings-not-accepted"));
    bench.feed(event::Commanded{RunCommand::SkipStep, QStringLiteral("ops")});
    EXPECT_EQ(bench.progress(0).result, QStringLiteral("Warnings accepted by ops"));
}

TEST(Machine, InstallNeedsThePlannedPackageOnTheNode)
{
    for (const bool missing : {true, false}) {
        RunBench bench(cmPlan(3));
        bench.node(3).staged = !missing;
        bench.node(3).stagedSha = QByteArray(32, 'x');
        bench.start();
        bench.lookOn();
        EXPECT_EQ(bench.attention(), QStringLiteral("package-changed"));
        EXPECT_TRUE(bench.acts.empty());
    }
}

TEST(Machine, ALostAnswerIsAskedAboutAndSentAgainOnlyWithTheSameKey)
{
    RunBench bench(cmPlan(3));
    bench.start();
    bench.lookOn();
    ASSERT_EQ(bench.acts.size(), 1u);
    bench.feed(event::Performed{bench.state.serial, fail(timeout())});
    EXPECT_EQ(bench.state.stage, Stage::Probe);
    const int asking = bench.state.serial;
    bench.feed(event::Probed{asking, ProbeOutcome::Unknown});
    EXPECT_EQ(bench.state.stage, Stage::Probe);
    bench.feed(event::Probed{asking, ProbeOutcome::NotDone});
    bench.lookOn();
    ASSERT_EQ(bench.acts.size(), 2u);
    EXPECT_EQ(bench.acts[0].key, bench.acts[1].key);
    EXPECT_FALSE(bench.feed(event::Probed{asking, ProbeOutcome::NotDone}).accepted);
}

TEST(Machine, AnUnknownOutcomeEndsInAPause)
{
    RunBench bench(cmPlan(3));
    bench.start();
    bench.lookOn();
    bench.feed(event::Performed{bench.state.serial, fail(timeout())});
    bench.wait(std::chrono::minutes(16));
    bench.feed(event::Probed{bench.state.serial, ProbeOutcome::Unknown});
    EXPECT_EQ(bench.attention(), QStringLiteral("outcome-unknown"));
    EXPECT_FALSE(isOffered(bench, RunCommand::SkipStep));
    bench.feed(event::Commanded{RunCommand::ConfirmDone, QStringLiteral("ops")});
    EXPECT_EQ(bench.progress(1).result, QStringLiteral("Confirmed by ops"));
}

TEST(Machine, AFailedInstallIsNotRepeatedByItself)
{
    RunBench bench(cmPlan(3));
    bench.start();
    bench.lookOn();
    bench.feed(event::Performed{bench.state.serial, OperationId{QStringLiteral("op")}});
    bench.feed(event::Followed{bench.state.serial, failedStatus()});
    EXPECT_EQ(bench.attention(), QStringLiteral("operation-failed"));
    EXPECT_EQ(bench.acts.size(), 1u);
    // A person's retry asks first; a new key only because the old one would repeat the failure.
    bench.feed(event::Commanded{RunCommand::RetryStep, QStringLiteral("ops")});
    EXPECT_EQ(bench.state.stage, Stage::Probe);
    bench.feed(event::Probed{bench.state.serial, ProbeOutcome::NotDone});
    bench.lookOn();
    ASSERT_EQ(bench.acts.size(), 2u);
    EXPECT_NE(bench.acts[0].key, bench.acts[1].key);
}

TEST(Machine, ARepeatableActIsRetriedAsThePolicySays)
{
    RunBench bench(mssPlan(3));
    bench.start();
    bench.step();
    ASSERT_EQ(bench.current().title, QStringLiteral("Look for updates"));
    for (int attempt = 1; attempt <= 3; ++attempt) {
        bench.lookOn();
        EXPECT_EQ(bench.acts.size(), static_cast<std::size_t>(attempt));
        bench.feed(event::Performed{bench.state.serial, OperationId{QStringLiteral("op")}});
        bench.feed(event::Followed{bench.state.serial, failedStatus()});
        if (attempt < 3) {
            EXPECT_EQ(bench.state.stage, Stage::RetryPause);
            const StepView shown = viewOf(bench.plan, bench.state, bench.now).steps.at(1);
            const QString cause = QStringLiteral("Attempt %1 of 3 failed: it broke").arg(attempt);
            EXPECT_EQ(shown.heldUpBy.english(), cause);
            EXPECT_TRUE(shown.waitingFor.english().startsWith(cause));
            bench.wait(Seconds(5));
            bench.feed(event::Woke{});
        }
    }
    EXPECT_EQ(bench.attention(), QStringLiteral("operation-failed"));
    bench.feed(event::Commanded{RunCommand::SkipStep, QStringLiteral("ops")});
    EXPECT_EQ(bench.state.current, 2);
}

TEST(Machine, FollowToleratesSilenceUntilTheLimit)
{
    RunBench bench(cmPlan(3));
    bench.start();
    bench.stepTo(QStringLiteral("Restart"));
    bench.lookOn();
    ASSERT_EQ(bench.sent(), QStringLiteral("reboot node-3"));
    bench.feed(event::Performed{bench.state.serial, OperationId{QStringLiteral("op")}});
    bench.wait(std::chrono::minutes(10));
    bench.feed(event::Followed{bench.state.serial, fail(timeout())});
    EXPECT_EQ(bench.state.stage, Stage::Follow);
    bench.wait(std::chrono::minutes(5));
    bench.feed(event::Followed{bench.state.serial, fail(timeout())});
    EXPECT_EQ(bench.attention(), QStringLiteral("limit-passed"));
    EXPECT_EQ(bench.state.nodeOut, NodeId{QStringLiteral("node-3")});
    EXPECT_FALSE(isOffered(bench, RunCommand::SkipStep));
}

TEST(Machine, ANodeOnTheOldVersionIsNeverBack)
{
    RunBench bench(cmPlan(3));
    bench.start();
    bench.stepTo(QStringLiteral("Wait"));
    bench.node(3).version = Version{14, 1, 0, 0};
    bench.lookOn();
    EXPECT_EQ(bench.attention(), QStringLiteral("wrong-version"));
    EXPECT_EQ(bench.state.nodeOut, NodeId{QStringLiteral("node-3")});
}

TEST(Machine, ANodeOnTheOldRevisionIsNeverBack)
{
    for (const bool isRollback : {false, true}) {
        RunBench bench(cmPlan(3));
        bench.start();
        bench.stepTo(QStringLiteral("Wait"));
        const NodeId node{QStringLiteral("node-3")};
        bench.plan.sourceVersions[node] = bench.plan.targetVersion;
        if (isRollback) {
            bench.plan.purpose = procedure::Purpose::Rollback;
            bench.plan.parameters[QStringLiteral("new-revision")] = QStringLiteral("14.2-1");
        } else {
            bench.plan.sourcePackages[node.value] = QStringLiteral("14.2-1");
            bench.plan.targetPackage = QStringLiteral("14.2-2");
        }
        for (const auto& [installed, code] :
             {std::pair("14.2-2", ""), {"14.2-1", "wrong-version"}}) {
            bench.wait(Seconds(1));
            auto polled = std::make_shared<ClusterSnapshot>(*bench.snapshot());
            std::ranges::find(polled->nodes, node, &NodeRecord::id)
                ->last->self.facts[kPackageVersionFact] = QLatin1String(installed);
            bench.feed(event::Observed{polled});
            EXPECT_EQ(bench.attention(), QLatin1String(code));
        }
    }
}

TEST(Machine, UnlikeADrainPendingHooksDoNotExcuseANodeFromServing)
{
    for (const auto& [id, isExcused] : {std::pair("drained", true), {"after-node/node-3", false}}) {
        RunBench bench(test::primaryPlan(3));
        bench.start();
        bench.stepTo(QStringLiteral("Wait"));
        ObligationView& task = bench.state.obligations.emplace_back();
        task.id = QLatin1String(id);
        task.node = bench.current().node;
        task.openedAt = bench.now;
        auto polled = std::make_shared<ClusterSnapshot>(*bench.snapshot());
        std::ranges::find(polled->nodes, *task.node, &NodeRecord::id)->last->self.service.serving =
            false;
        bench.feed(event::Observed{polled});
        EXPECT_EQ(bench.state.live.memory.back.greenSince.has_value(), isExcused) << id;
    }
}

TEST(Machine, CancelSpeaksOfMixedVersionsAndRestartsOnlyWhereTheyAre)
{
    const auto consequence = [](const RunBench& bench) {
        const auto offers = offersOf(bench.plan, bench.state);
        const auto cancel = std::ranges::find(offers, RunCommand::Cancel, &CommandOffer::command);
        return cancel != offers.end() ? cancel->consequence.english() : QString();
    };
    const QString mixed = QStringLiteral("mixed versions");
    RunBench bench(cmPlan(3));
    bench.start();
    const QString restarted = QStringLiteral("be restarted, unless");
    EXPECT_FALSE(consequence(bench).contains(restarted));
    RunBench installing(cmPlan(3));
    installing.start();
    installing.stepTo(QStringLiteral("Install"));
    installing.lookOn();
    EXPECT_TRUE(consequence(installing).contains(restarted));
    bench.stepTo(QStringLiteral("Wait"));
    EXPECT_FALSE(consequence(bench).contains(restarted));
    EXPECT_TRUE(consequence(bench).contains(mixed)) << consequence(bench).toStdString();
    bench.node(3).version = Version{14, 1, 0, 0};
    bench.lookOn();
    ASSERT_EQ(bench.attention(), QStringLiteral("wrong-version"));
    EXPECT_FALSE(consequence(bench).isEmpty());
    EXPECT_FALSE(consequence(bench).contains(mixed)) << consequence(bench).toStdString();
}

TEST(Machine, AFailedVerificationStops)
{
    RunBench bench(cmPlan(3));
    bench.start();
    bench.stepTo(QStringLiteral("Wait"));
    bench.node(3).verification = QStringLiteral("failed");
    bench.lookOn();
    EXPECT_EQ(bench.attention(), QStringLiteral("verification-failed"));
}

TEST(Machine, WaitingForANodeHasALimitAndSaysWhatIsMissing)
{
    RunBench bench(cmPlan(3));
    bench.start();
    bench.stepTo(QStringLiteral("Wait"));
    bench.node(3).state = NodeState::Starting;
    bench.look();
    bench.wait(std::chrono::minutes(15));
    bench.look();
    EXPECT_EQ(bench.attention(), QStringLiteral("limit-passed"));
    EXPECT_FALSE(isOffered(bench, RunCommand::SkipStep));
    bench.node(3).state = NodeState::Ready;
    bench.feed(event::Commanded{RunCommand::Resume, QStringLiteral("ops")});
    bench.step();
    EXPECT_FALSE(bench.state.nodeOut);
}

TEST(Machine, PauseWaitsUntilTheNodeIsBack)
{
    RunBench bench(cmPlan(3));
    bench.start();
    bench.stepTo(QStringLiteral("Restart"));
    bench.feed(event::Commanded{RunCommand::Pause, QStringLiteral("ops")});
    const RunView view = viewOf(bench.plan, bench.state, bench.now);
    EXPECT_EQ(view.phase, RunPhase::Pausing);
    EXPECT_EQ(view.pauseBefore, NodeId{QStringLiteral("node-2")});
    while (bench.state.phase == RunPhase::Pausing) {
        bench.step();
    }
    EXPECT_EQ(bench.attention(), QStringLiteral("paused"));
    EXPECT_EQ(bench.state.current, 3);
    EXPECT_FALSE(bench.state.nodeOut);
    bench.feed(event::Commanded{RunCommand::Resume, QStringLiteral("ops")});
    EXPECT_EQ(bench.state.current, 4);
    EXPECT_EQ(bench.state.phase, RunPhase::Running);
}

TEST(Machine, CancelBringsTheNodeBackAndClosesWhatIsOpen)
{
    RunBench bench(mssPlan(3));
    bench.start();
    bench.stepTo(QStringLiteral("Restart"));
    bench.lookOn();
    ASSERT_EQ(bench.sent(), QStringLiteral("reboot node-3"));
    bench.feed(event::Commanded{RunCommand::Cancel, QStringLiteral("ops")});
    EXPECT_EQ(bench.state.phase, RunPhase::Cancelling);
    bench.feed(event::Probed{bench.state.serial, ProbeOutcome::Running});
    bench.node(3).boot = 2;
    bench.node(3).version = Version{14, 2, 0, 0};
    bench.node(3).rebootNeeded = false;
    bench.feed(event::Probed{bench.state.serial, ProbeOutcome::Done});
    while (!isEnded(bench.state.phase) && bench.state.phase != RunPhase::Paused) {
        bench.step();
    }
    EXPECT_EQ(toString(bench.state.phase), QStringLiteral("cancelled"));
    EXPECT_FALSE(bench.state.nodeOut);
    EXPECT_EQ(bench.sent(), QStringLiteral("resume node-3"));
    const QString sentence = viewOf(bench.plan, bench.state, bench.now).sentence.english();
    EXPECT_TRUE(sentence.contains(QStringLiteral("mixed versions")));
}

TEST(Machine, CancelStopsTheServiceThatTheRunHadStarted)
{
    RunBench bench(mssPlan(1));
    bench.start();
    bench.stepTo(QStringLiteral("Scale"));
    bench.feed(event::Commanded{RunCommand::Cancel, QStringLiteral("ops")});
    bench.lookOn();
    EXPECT_EQ(bench.sent(), QStringLiteral("stop-service node-1"));
    // Done is not enough: it has to be seen.
    const auto services = bench.node(1).services;
    bench.succeed();
    bench.node(1).services = services;
    bench.look();
    EXPECT_EQ(bench.state.stage, Stage::Verify);
    EXPECT_TRUE(currentStep(viewOf(bench.plan, bench.state, bench.now))->result.isEmpty());
    EXPECT_FALSE(bench.state.obligations.front().closedAt);
    bench.node(1).services.clear();
    bench.look();
    EXPECT_TRUE(bench.state.obligations.front().closedAt);
    EXPECT_EQ(toString(bench.state.phase), QStringLiteral("cancelled"));
}

std::optional<NodeId> backByCancel(const RunBench& bench)
{
    for (const CommandOffer& offer : viewOf(bench.plan, bench.state, bench.now).offers) {
        if (offer.command == RunCommand::Cancel) {
            return offer.bringsBack;
        }
    }
    return std::nullopt;
}

TEST(Machine, ARunEndedAfterAProblemHasFailed)
{
    RunBench bench(cmPlan(3));
    bench.start();
    bench.stepTo(QStringLiteral("Wait"));
    bench.node(3).version = Version{14, 1, 0, 0};
    bench.lookOn();
    EXPECT_EQ(backByCancel(bench), bench.state.nodeOut);
    EXPECT_TRUE(bench.state.nodeOut);
    bench.node(3).state = NodeState::Drained;
    bench.feed(event::Commanded{RunCommand::Cancel, QStringLiteral("ops")});
    bench.lookOn();
    EXPECT_EQ(bench.state.phase, RunPhase::Paused); // it is still not back
    EXPECT_EQ(backByCancel(bench), std::nullopt) << "to end now leaves it as it is";
    bench.node(3).state = NodeState::Ready;
    bench.look();
    bench.feed(event::Commanded{RunCommand::Cancel, QStringLiteral("ops")});
    EXPECT_EQ(toString(bench.state.phase), QStringLiteral("failed"));
    const QString back = viewOf(bench.plan, bench.state, bench.now).sentence.english();
    EXPECT_TRUE(back.contains(QStringLiteral("No cleanup is needed")))
        << "node-3 is ready, on its old version: " << back.toStdString();
    bench.state.live.snapshot.reset();
    const RunView view = viewOf(bench.plan, bench.state, bench.now);
    EXPECT_TRUE(view.sentence.english().contains(
        QStringLiteral("node-3 was not confirmed to be back in service")));
    EXPECT_TRUE(view.nodeOut);
}

TEST(Machine, AManualStepWaitsForAPerson)
{
    auto plan = cmPlan(3);
    plan.steps[1].kind = procedure::StepKind::Manual;
    plan.steps[1].act =
        act::Manual{QStringLiteral("Install it by hand"), QStringLiteral("Is it installed?")};
    RunBench bench(plan);
    bench.start();
    bench.lookOn();
    EXPECT_EQ(bench.state.stage, Stage::Ask);
    EXPECT_EQ(bench.state.nodeOut, NodeId{QStringLiteral("node-3")});
    EXPECT_EQ(viewOf(plan, bench.state, bench.now).attention->next,
              QStringLiteral("Install it by hand"));
    bench.feed(event::Commanded{RunCommand::ConfirmNotDone, QStringLiteral("ops")});
    EXPECT_EQ(bench.attention(), QStringLiteral("not-done"));
    bench.feed(event::Commanded{RunCommand::Resume, QStringLiteral("ops")});
    bench.feed(event::Commanded{RunCommand::ConfirmDone, QStringLiteral("ops")});
    EXPECT_EQ(bench.state.current, 2);
}

TEST(Machine, TheOnlyNodeMayLeave)
{
    RunBench bench(cmPlan(1));
    bench.start();
    bench.lookOn();
    EXPECT_EQ(bench.sent(), QStringLiteral("install-package node-1"));
}

TEST(Machine, ACommandThatIsNotOfferedChangesNothing)
{
    RunBench bench(cmPlan(3));
    bench.start();
    const RunState before = bench.state;
    const Transition refused =
        bench.feed(event::Commanded{RunCommand::SkipStep, QStringLiteral("ops")});
    EXPECT_FALSE(refused.accepted);
    EXPECT_FALSE(refused.record);
    EXPECT_TRUE(sameProgress(before, bench.state));
}

TEST(Machine, AJournalThatCannotBeWrittenStopsEverything)
{
    RunBench bench(cmPlan(3));
    bench.start();
    bench.feed(event::JournalFailed{
        makeError(ErrorKind::Storage, QStringLiteral("disk-full"), QStringLiteral("disk full"))});
    const RunView view = viewOf(bench.plan, bench.state, bench.now);
    EXPECT_EQ(view.phase, RunPhase::Paused);
    EXPECT_EQ(view.attention->code, QStringLiteral("journal-failed"));
    bench.lookOn();
    EXPECT_TRUE(bench.acts.empty());
    bench.feed(event::Resumed{QStringLiteral("ops")});
    bench.feed(event::LeaseAnswered{false, std::optional(bench.now + std::chrono::hours(1))});
    bench.lookOn();
    EXPECT_EQ(bench.acts.size(), 1u);
}

TEST(Machine, ARunCanBeCancelledWhileItResumes)
{
    RunBench bench(cmPlan(3));
    bench.start();
    bench.stepTo(QStringLiteral("Wait"));
    bench.feed(event::Interrupted{});
    EXPECT_TRUE(isOffered(bench, RunCommand::Cancel));
    bench.feed(event::Resumed{QStringLiteral("ops")});
    bench.feed(event::Commanded{RunCommand::Cancel, QStringLiteral("ops")});
    EXPECT_EQ(bench.state.phase, RunPhase::Resuming);
    bench.feed(event::LeaseAnswered{false, std::optional(bench.now + Seconds(180))});
    bench.lookOn();
    EXPECT_EQ(toString(bench.state.phase), QStringLiteral("cancelled"));
    EXPECT_FALSE(bench.state.nodeOut); // it was waited for all the same
}

TEST(Machine, WhatHoldsAnActUpIsShownAlsoToWhoeverOnlyReadsTheJournal)
{
    RunBench bench(mssPlan(3));
    bench.start();
    bench.stepTo(QStringLiteral("Drain"));
    bench.lookOn();
    bench.feed(event::Performed{bench.state.serial, OperationId{QStringLiteral("op")}});
    OperationStatus status;
    const auto heldUpBy = [&](const char* reason) {
        status.heldUpBy = QString::fromLatin1(reason);
        return bench.feed(event::Followed{bench.state.serial, status}).record.has_value();
    };
    const auto shown = [&bench] {
        return *currentStep(viewOf(bench.plan, bench.state, bench.now));
    };
    EXPECT_TRUE(heldUpBy("budget web: 2 are healthy"));
    EXPECT_EQ(shown().heldUpBy, QStringLiteral("budget web: 2 are healthy"));
    EXPECT_TRUE(shown().waitingFor.english().startsWith(shown().heldUpBy.english()));
    EXPECT_FALSE(heldUpBy("budget web: 3 are healthy")) << "a count is no news";
    EXPECT_FALSE(heldUpBy("budget web: 2 are healthy"));
    EXPECT_TRUE(heldUpBy(""));
    EXPECT_TRUE(shown().heldUpBy.isEmpty());
    heldUpBy("budget web: 2 are healthy");
    bench.wait(std::chrono::hours(2));
    bench.feed(event::Woke{});
    EXPECT_EQ(bench.attention(), QStringLiteral("limit-passed"));
    EXPECT_TRUE(bench.state.attention->title.english().contains(QStringLiteral("budget web")));
}
