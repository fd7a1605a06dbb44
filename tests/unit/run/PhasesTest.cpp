// SPDX-License-Identifier: GPL-3.0-or-later
// What the run view is built from: phases, and the cause of a failure.
#include "tests/support/Test.h"
#include "tests/unit/run/RunPlans.h"

#include <algorithm>

namespace quorate::run {
namespace {

TEST(Phases, EachNodeOfAnApplianceHasFive)
{
    using enum StepPhase;
    std::vector<StepPhase> phases = phasesOf(test::mssPlan(2));
    phases.erase(std::unique(phases.begin(), phases.end()), phases.end());
    EXPECT_THAT(phases, testing::ElementsAre(Check, Drain, Install, Restart, Verify, Check, Drain,
                                             Install, Restart, Verify, Finish));
}

TEST(Phases, AnUnknownActionIsNotGivenTheNameOfAnother)
{
    procedure::Plan plan = test::mssPlan(2);
    const auto drain =
        std::ranges::find(plan.steps, std::optional<Act>(act::Drain{}), &procedure::PlanStep::act);
    ASSERT_NE(drain, plan.steps.end());
    drain->act = act::StopService{QStringLiteral("database")};
    EXPECT_EQ(phasesOf(plan).at(std::size_t(drain - plan.steps.begin())), StepPhase::Own);
}

TEST(Phases, ACancelDoesNotThreatenARestartAfterTheNodeHasRestarted)
{
    test::RunBench bench(test::mssPlan(3));
    bench.start();
    bench.stepTo(QStringLiteral("Wait"));
    ASSERT_TRUE(bench.state.installedInHold);
    const CommandOffer cancel = offersOf(bench.plan, bench.state).back();
    ASSERT_EQ(cancel.command, RunCommand::Cancel);
    EXPECT_FALSE(cancel.consequence.english().contains(u"restarted"));
}

TEST(Phases, AFailedRunKeepsItsCause)
{
    test::RunBench bench(test::cmPlan(3));
    bench.start();
    bench.stepTo(QStringLiteral("Wait"));
    bench.node(3).version = Version{14, 1, 0, 0};
    bench.lookOn();
    const auto view = [&bench] { return viewOf(bench.plan, bench.state, bench.now); };
    const Attention stop = view().attention.value_or(Attention{});
    ASSERT_TRUE(stop.isFailure());
    EXPECT_FALSE(view().isEnding);
    bench.feed(event::Commanded{RunCommand::Cancel, QStringLiteral("test")});
    bench.lookOn();
    EXPECT_EQ(view().phase, RunPhase::Failed);
    EXPECT_EQ(view().cause, stop.title);
}

TEST(Phases, TheCauseBeginsWithAFailureThatAppearsWhileTheRunIsBeingCancelled)
{
    test::RunBench bench(test::cmPlan(3));
    bench.start();
    bench.stepTo(QStringLiteral("Wait"));
    bench.node(3).answers = false;
    bench.look();
    bench.wait(std::chrono::hours(5));
    bench.look();
    const auto view = [&bench] { return viewOf(bench.plan, bench.state, bench.now); };
    ASSERT_EQ(view().attention.value_or(Attention{}).code, u"limit-passed");
    bench.node(3).answers = true;
    bench.node(3).version = Version{14, 1, 0, 0};
    bench.feed(event::Commanded{RunCommand::Cancel, QStringLiteral("test")});
    bench.lookOn();
    bench.feed(event::Commanded{RunCommand::Cancel, QStringLiteral("test")});
    EXPECT_EQ(view().phase, RunPhase::Failed);
    EXPECT_TRUE(view().cause.english().startsWith(u"The upgrade failed on node-3"));
    EXPECT_TRUE(view().cause.english().contains(u"timed out"));
}

} // namespace
} // namespace quorate::run
