// SPDX-License-Identifier: GPL-3.0-or-later
// Who may leave, and when: the machine asks the gate.
#include "core/run/detail/Progress.h"
#include "tests/support/Test.h"
#include "tests/unit/run/RunPlans.h"

using namespace quorate;
using namespace quorate::run;
using quorate::test::cmPlan;
using quorate::test::mssPlan;
using quorate::test::RunBench;

/// As after a short power cut of the leader: the plan's order is not the right one any more.
TEST(MachineGate, WhoLeadsByNowLeavesAfterTheOthers)
{
    RunBench bench(mssPlan(3));
    bench.start();
    bench.stepTo(QStringLiteral("Wait"));
    bench.leader = NodeId{QStringLiteral("node-2")}; // its turn is next
    for (int steps = 0; !isEnded(bench.state.phase) && steps < 100; ++steps) {
        ASSERT_NE(bench.state.phase, RunPhase::Paused)
            << bench.state.attention->title.english().toStdString();
        bench.step();
    }
    EXPECT_EQ(toString(bench.state.phase), QStringLiteral("succeeded"));
    std::vector<QString> left;
    for (const effect::Perform& sent : bench.acts) {
        if (std::holds_alternative<act::Drain>(sent.act)) {
            left.push_back(sent.target.node->value);
        }
    }
    EXPECT_EQ(left, (std::vector<QString>{QStringLiteral("node-3"), QStringLiteral("node-1"),
                                          QStringLiteral("node-2")}));
    const RunView view = viewOf(bench.plan, bench.state, bench.now);
    EXPECT_EQ(view.order.back(), NodeId{QStringLiteral("node-2")});
    for (const StepView& step : view.steps) {
        EXPECT_TRUE(step.state == StepState::Done || step.state == StepState::Skipped)
            << step.id.value.toStdString();
    }
    EXPECT_EQ(view.steps.back().title, QStringLiteral("SSH off")) << "what comes after all nodes";
    RunState replayed = initialState(bench.plan, bench.state.id);
    for (const RunEvent& event : bench.journal) {
        replayed = step(bench.plan, std::move(replayed), event).state;
    }
    EXPECT_TRUE(sameProgress(replayed, bench.state));
}

TEST(MachineGate, AClusterThatElectsWhoseTurnItIsDoesNotStopTheRun)
{
    RunBench bench(cmPlan(3));
    bench.start();
    for (int steps = 0; !isEnded(bench.state.phase) && steps < 100; ++steps) {
        const procedure::PlanStep& next =
            planOf(bench.plan, bench.state).steps[static_cast<std::size_t>(bench.state.current)];
        bench.leader = next.node.value_or(bench.leader);
        ASSERT_NE(bench.state.phase, RunPhase::Paused)
            << bench.state.attention->title.english().toStdString();
        bench.step();
    }
    EXPECT_EQ(toString(bench.state.phase), QStringLiteral("succeeded"));
}

/// Another console has upgraded the cluster while this run waited for its lease.
TEST(MachineGate, NobodyLeavesForAPlanThatIsOutdated)
{
    for (const Version& found : {Version{14, 2, 0}, Version{14, 3, 0}}) {
        RunBench bench(mssPlan(3));
        bench.start();
        for (const int node : {1, 2, 3}) {
            bench.node(node).version = found;
        }
        bench.stepTo(QStringLiteral("Drain"));
        EXPECT_EQ(bench.attention(), QStringLiteral("plan-outdated"));
        EXPECT_EQ(bench.sent(), QStringLiteral("look-for-updates node-3")) << "and nothing else";
        bench.feed(event::Commanded{RunCommand::Cancel, QStringLiteral("ops")});
        EXPECT_TRUE(isEnded(bench.state.phase)) << "nothing is open";
    }
}

TEST(MachineGate, GateRefusesWhileAPeerIsDown)
{
    RunBench bench(cmPlan(3));
    bench.node(1).answers = false;
    bench.start();
    bench.lookOn();
    EXPECT_EQ(bench.state.phase, RunPhase::Paused);
    EXPECT_TRUE(bench.attention().startsWith(QStringLiteral("gate-")));
    EXPECT_TRUE(bench.acts.empty());
    bench.node(1).answers = true;
    bench.feed(event::Commanded{RunCommand::Resume, QStringLiteral("ops")});
    bench.lookOn();
    EXPECT_EQ(bench.sent(), QStringLiteral("install-package node-3"));
}

TEST(MachineGate, GateIsAskedAgainDirectlyBeforeTheAct)
{
    RunBench bench(cmPlan(3));
    bench.start();
    bench.step();
    ASSERT_EQ(bench.current().title, QStringLiteral("Install"));
    bench.node(2).answers = false;
    bench.lookOn();
    EXPECT_EQ(bench.state.phase, RunPhase::Paused);
    EXPECT_TRUE(bench.acts.empty());
}

TEST(MachineGate, GateNeedsALookAtEveryNodeThatWasAskedAfterItCameUp)
{
    RunBench bench(cmPlan(3));
    bench.start();
    auto stale = std::make_shared<ClusterSnapshot>(*bench.snapshot());
    stale->nodes[0].attemptedAt = bench.now - Seconds(1);
    bench.wait(Seconds(1));
    bench.feed(event::Observed{stale});
    EXPECT_EQ(bench.state.current, 0);
    EXPECT_EQ(bench.state.stage, Stage::Look);
    bench.look();
    EXPECT_EQ(bench.state.current, 1);
}

TEST(MachineGate, UnknownEndsInAPauseAfterTheLookLimit)
{
    RunBench bench(cmPlan(3));
    bench.start();
    bench.wait(Seconds(61));
    bench.feed(event::Woke{});
    EXPECT_EQ(bench.attention(), QStringLiteral("gate-unknown"));
}

/// Where votes are proved by nobody a drain is allowed, and nothing more.
TEST(MachineGate, AGateBeforeADrainIsNoGateForWhatComesAfterTheNextOne)
{
    procedure::Plan plan = mssPlan(3);
    const auto at = [&plan](const char* title) {
        const auto found = std::ranges::find(plan.steps, Text(QString::fromLatin1(title)),
                                             &procedure::PlanStep::title);
        return static_cast<int>(found - plan.steps.begin());
    };
    const int gate = at("Gate");
    EXPECT_FALSE(run::detail::drainsOnly(plan, gate)) << "an installation follows";
    std::erase_if(plan.steps, [](const procedure::PlanStep& step) {
        return step.title.english().startsWith(QStringLiteral("Install"));
    });
    EXPECT_TRUE(run::detail::drainsOnly(plan, gate));
    EXPECT_TRUE(run::detail::drainsOnly(plan, at("Drain")));
    EXPECT_FALSE(run::detail::drainsOnly(plan, at("Restart")));
}
