// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/Test.h"
#include "tests/unit/run/RunPlans.h"

// A person tries a step again whose act may not be repeated by itself: it is only sent when the
// node has said that the first one failed or never arrived.

using namespace quorate;
using namespace quorate::run;
using quorate::test::cmPlan;
using quorate::test::RunBench;

namespace {

Result<OperationId> noAnswer()
{
    return fail(
        makeError(ErrorKind::Timeout, QStringLiteral("no-answer"), QStringLiteral("no answer")));
}

bool retry(RunBench& bench)
{
    return bench.feed(event::Commanded{RunCommand::RetryStep, QStringLiteral("ops")}).accepted;
}

/// An install whose answer was lost, of which the node cannot tell for long.
RunBench afterUnknownInstall()
{
    RunBench bench(cmPlan(3));
    bench.start();
    bench.lookOn();
    bench.feed(event::Performed{bench.state.serial, noAnswer()});
    bench.wait(std::chrono::minutes(16));
    bench.feed(event::Probed{bench.state.serial, ProbeOutcome::Unknown});
    EXPECT_EQ(bench.attention(), QStringLiteral("outcome-unknown"));
    return bench;
}

} // namespace

TEST(Retry, APersonTriesAnUnknownOutcomeAgainOnlyWhenTheNodeSaysThatItIsNotDone)
{
    for (const ProbeOutcome said : {ProbeOutcome::NotDone, ProbeOutcome::Failed, ProbeOutcome::Done,
                                    ProbeOutcome::Unknown, ProbeOutcome::Running}) {
        RunBench bench = afterUnknownInstall();
        EXPECT_TRUE(retry(bench));
        EXPECT_EQ(bench.acts.size(), 1u) << "the node is asked first";
        bench.feed(event::Probed{bench.state.serial, said});
        if (said == ProbeOutcome::Done) {
            EXPECT_EQ(bench.progress(1).state, StepState::Done);
            continue;
        }
        bench.lookOn();
        const bool isCertain = said == ProbeOutcome::NotDone || said == ProbeOutcome::Failed;
        ASSERT_EQ(bench.acts.size(), isCertain ? 2u : 1u) << static_cast<int>(said);
        if (isCertain) { // the key of one that failed would only bring the old answer
            EXPECT_EQ(bench.acts[0].key == bench.acts[1].key, said == ProbeOutcome::NotDone);
        }
    }
}

TEST(Retry, AnInstallThatIsFoundFailedWaitsForAPerson)
{
    RunBench bench(cmPlan(3));
    bench.start();
    bench.lookOn();
    bench.feed(event::Performed{bench.state.serial, noAnswer()});
    bench.feed(event::Probed{bench.state.serial, ProbeOutcome::Failed});
    bench.lookOn();
    EXPECT_EQ(bench.attention(), QStringLiteral("operation-failed"));
    EXPECT_EQ(bench.acts.size(), 1u);
    EXPECT_TRUE(retry(bench));
}

TEST(Retry, WhatWasUndoneIsSentAgainWithANewKeyBeforeTheRunGoesOn)
{
    RunBench bench = afterUnknownInstall();
    bench.feed(event::Commanded{RunCommand::Resume, QStringLiteral("ops")});
    bench.feed(event::Probed{bench.state.serial, ProbeOutcome::Undone});
    ASSERT_EQ(bench.attention(), QStringLiteral("operation-failed"));
    EXPECT_TRUE(
        bench.state.attention->title.english().endsWith(QLatin1String("since been reverted")));
    EXPECT_TRUE(retry(bench));
    bench.feed(event::Probed{bench.state.serial, ProbeOutcome::Undone});
    bench.lookOn();
    ASSERT_EQ(bench.acts.size(), 2u);
    EXPECT_NE(bench.acts[0].key, bench.acts[1].key);
}

TEST(Retry, NothingIsInstalledOnANodeThatWasPutBackIntoService)
{
    for (const bool isOldJournal : {false, true}) {
        RunBench bench(test::mssPlan(3));
        bench.start();
        QJsonObject started = toJson(bench.journal.front());
        if (isOldJournal) {
            started.remove(QLatin1String("engine"));
        }
        bench.state.engine = std::get<event::Started>(eventFromJson(started)->body).engine;
        bench.stepTo(QStringLiteral("Drain"));
        bench.lookOn();
        bench.succeed();
        ASSERT_EQ(bench.node(3).state, NodeState::Drained);
        const auto sent = bench.acts.size();
        bench.node(3).state = NodeState::Ready;
        bench.lookOn();
        if (!isOldJournal) {
            EXPECT_EQ(bench.attention(), QStringLiteral("drain-undone"));
            EXPECT_EQ(bench.acts.size(), sent);
            bench.node(3).state = NodeState::Drained;
            bench.feed(event::Commanded{RunCommand::Resume, QStringLiteral("ops")});
            bench.lookOn();
        }
        EXPECT_EQ(bench.acts.size(), sent + 1);
    }
}

TEST(Retry, WhatTheNodeCalledFailedDoesNotBecomeUnknown)
{
    RunBench bench(cmPlan(3));
    bench.start();
    bench.lookOn();
    bench.feed(event::Performed{bench.state.serial, OperationId{QStringLiteral("op")}});
    OperationStatus failed;
    failed.state = OperationStatus::State::Failed;
    bench.feed(event::Followed{bench.state.serial, failed});
    EXPECT_TRUE(retry(bench));
    bench.wait(std::chrono::minutes(16));
    bench.feed(event::Probed{bench.state.serial, ProbeOutcome::Unknown});
    EXPECT_EQ(bench.state.stage, Stage::Look) << "its last word was that it failed";
    bench.lookOn();
    ASSERT_EQ(bench.acts.size(), 2u);
    EXPECT_NE(bench.acts[0].key, bench.acts[1].key);
}
