// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/load/Loader.h"
#include "core/procedure/plan/Planner.h"
#include "core/simulate/ModelAnswers.h"
#include "core/simulate/Scenarios.h"
#include "tests/sim/SimRuns.h"
#include "tests/support/Test.h"
#include "tests/unit/run/RunPlans.h"

#include <QRandomGenerator>

#include <iostream>

using namespace quorate;
using namespace quorate::simulate;
using namespace quorate::test;

namespace {

/// How many runs a sanitized build takes; QUORATE_SIM_RUNS asks for others, `./dev sim` is the long
/// proof.
int runsWanted()
{
    bool ok = false;
    const int runs = qEnvironmentVariableIntValue("QUORATE_SIM_RUNS", &ok);
    return ok ? runs : 140;
}

std::string text(const Outcome& outcome) { return describeOutcome(outcome).toStdString(); }

void expectSafe(const SimTally& tally)
{
    EXPECT_TRUE(tally.failure.isEmpty()) << tally.failure.toStdString();
    std::cout << "  " << tally.runs << " runs:";
    for (const auto& [end, times] : tally.ends) {
        std::cout << " " << end.toStdString() << " " << times;
    }
    std::cout << std::endl;
}

Outcome traced(const procedure::Plan& plan, Scenario scenario)
{
    scenario.traced = true;
    return Driver(plan, kAll, scenario).run();
}

} // namespace

TEST(Simulator, AHealthyClusterIsUpgraded)
{
    for (const procedure::Plan& plan : simulatedPlans()) {
        if (plan.voters == 2) {
            continue; // TwoVotersAreNeverTakenBelowTheirMajority
        }
        const Outcome outcome = traced(plan, {});
        EXPECT_EQ(run::toString(outcome.phase), QStringLiteral("succeeded")) << plan.voters << "\n"
                                                                             << text(outcome);
        EXPECT_TRUE(outcome.violations.empty()) << plan.voters << "\n" << text(outcome);
        EXPECT_EQ(outcome.marginLowest, plan.voters - 1 - (plan.voters / 2 + 1));
    }
}

TEST(Simulator, TwoVotersAreNeverTakenBelowTheirMajority)
{
    const Outcome outcome = traced(mssPlan(2), {});
    EXPECT_EQ(outcome.attention, QStringLiteral("gate-refused"));
    EXPECT_TRUE(outcome.violations.empty()) << text(outcome);
}

TEST(Simulator, TheSameSeedGivesTheSameRun)
{
    const procedure::Plan plan = mssPlan(3);
    const Scenario scenario = sampled(plan, 11, 3, 60);
    EXPECT_EQ(traced(plan, scenario).trace, traced(plan, scenario).trace);
    EXPECT_EQ(simulate::simulate(plan, {.runs = 30, .seed = 5}),
              simulate::simulate(plan, {.runs = 30, .seed = 5}));
}

/// Long waits are asked about only when something can have changed. It comes to the same as asking
/// always; only what a wait lacks may be journalled in other words.
TEST(Simulator, WhatCannotHaveChangedNeedNotBeAsked)
{
    constexpr int kScenarios = 80;
    for (const procedure::Plan& plan : {mssPlan(3), cmPlan(1)}) {
        const int records = Driver(plan, kAll, {}).run().records;
        std::vector<Scenario> scenarios = singleFaults(plan, 7, records);
        thinOut(scenarios, kScenarios);
        for (Scenario scenario : scenarios) {
            const Outcome seldom = Driver(plan, kAll, scenario).run();
            scenario.asksAlways = true;
            const Outcome always = Driver(plan, kAll, scenario).run();
            ASSERT_TRUE(seldom.phase == always.phase && seldom.attention == always.attention
                        && seldom.essence == always.essence && seldom.duration == always.duration
                        && seldom.marginLowest == always.marginLowest
                        && std::ranges::equal(seldom.votersSeen, always.votersSeen, {},
                                              &run::VotersPoint::ready, &run::VotersPoint::ready))
                << text(traced(plan, scenario)) << "\n\n"
                << text(traced(plan, [&] {
                       scenario.asksAlways = false;
                       return scenario;
                   }()));
        }
    }
}

/// Every third prefix as the text that a journal holds; tests/integration/run kills a real
/// coordinator at each.
TEST(Simulator, ResumingFromEveryPrefixEqualsNotStopping)
{
    constexpr int kTextEvery = 3;
    for (const procedure::Plan& plan : {mssPlan(3), cmPlan(3), mssPlan(1)}) {
        const Outcome plain = Driver(plan, kAll, {}).run();
        ASSERT_GT(plain.records, 10);
        for (int record = 1; record <= plain.records; ++record) {
            for (const bool after : {false, true}) {
                Fault killed{.kind = FaultKind::CoordinatorKilled,
                             .step = -1,
                             .record = record,
                             .afterEffects = after};
                const Scenario scenario{.faults = {killed},
                                        .throughJson = record % kTextEvery == 0};
                const Outcome resumed = Driver(plan, kAll, scenario).run();
                ASSERT_TRUE(resumed.phase == plain.phase && resumed.essence == plain.essence
                            && resumed.violations.empty())
                    << record << after << "\n"
                    << text(traced(plan, scenario));
            }
        }
    }
}

/// All of them on one node and on three of the shorter procedure; on five nodes those that can
/// matter where they befall. `./dev sim` does all sizes of both.
TEST(Simulator, EverySingleFaultAtEveryStepIsSurvived)
{
    for (const procedure::Plan& plan : simulatedPlans()) {
        const bool isShort = plan.voters == 3 && plan.cluster.system == SystemKind::Cm;
        if (plan.voters == 1 || isShort) {
            expectSafe(runEverySingleFault(plan));
        }
    }
}

TEST(Simulator, SingleFaultsThatMatterOnFiveNodesAreSurvived)
{
    const procedure::Plan plan = cmPlan(5);
    const int records = Driver(plan, kAll, {}).run().records;
    for (const Scenario& scenario : singleFaults(plan, 1, records)) {
        const Outcome outcome = Driver(plan, kAll, scenario).run();
        ASSERT_TRUE(outcome.violations.empty())
            << toString(scenario.faults.front().kind).toStdString() << " at step "
            << scenario.faults.front().step << "\n"
            << text(traced(plan, scenario));
    }
}

TEST(Simulator, SeededFaultsAndCommandsBreakNoInvariant)
{
    SimTally tally = runSeeded(7, runsWanted());
    expectSafe(tally);
    EXPECT_GT(tally.ends[QStringLiteral("succeeded")], runsWanted() / 6);
}

/// An install fails, and a person says one thing: to skip it, some of the time.
TEST(Simulator, WhatAPersonLeavesOutIsNoSuccess)
{
    constexpr quint64 kSeeds = 40;
    const QString skip = run::toString(run::RunCommand::SkipStep);
    int leftOut = 0;
    for (const procedure::Plan& plan : {cmPlan(3), mssPlan(1)}) {
        const auto install = std::ranges::find_if(plan.steps, [](const procedure::PlanStep& step) {
            return step.act && std::holds_alternative<act::InstallPackage>(*step.act);
        });
        const Fault fails{.kind = FaultKind::OperationFails,
                          .step = static_cast<int>(install - plan.steps.begin()),
                          .node = *install->node};
        for (quint64 seed = 1; seed <= kSeeds; ++seed) {
            const Outcome outcome =
                traced(plan, {.seed = seed, .faults = {fails}, .commandsMax = 1});
            ASSERT_TRUE(outcome.violations.empty()) << seed << "\n" << text(outcome);
            const bool skipped = !outcome.trace.filter(skip).isEmpty();
            leftOut += skipped && outcome.phase == run::RunPhase::Failed ? 1 : 0;
        }
    }
    EXPECT_GT(leftOut, 0);
}

/// Others each time; the seed is printed, and QUORATE_SIM_SEED repeats it.
TEST(Simulator, FreshSeedsBreakNoInvariant)
{
    const QString given = qEnvironmentVariable("QUORATE_SIM_SEED");
    const quint64 seed =
        given.isEmpty() ? QRandomGenerator::system()->generate64() : given.toULongLong();
    std::cout << "  QUORATE_SIM_SEED=" << seed << std::endl;
    expectSafe(runSeeded(seed, runsWanted()));
}

TEST(Simulator, SummaryCountsAndNamesTheMargin)
{
    const Summary summary = simulate::simulate(mssPlan(3), {.runs = 60, .seed = 2});
    EXPECT_EQ(summary.runs, 60);
    EXPECT_TRUE(summary.violations.empty());
    EXPECT_EQ(summary.marginLowest, 0);
    EXPECT_LT(summary.marginLowestWithFaults, 0);
    EXPECT_GT(summary.succeeded, 0);
    EXPECT_GT(summary.waitedForPerson, 0);
    EXPECT_GT(summary.durationExpected, std::chrono::minutes(5));
    EXPECT_EQ(summary.sentence,
              QStringLiteral("Simulated 60 runs with injected faults. No safety violations were "
                             "found. Lowest fault tolerance: 0, while a node is out of service."));
    std::stop_source stopped;
    stopped.request_stop();
    EXPECT_EQ(simulate::simulate(mssPlan(3), {.runs = 60}, stopped.get_token()).runs, 0);
}

TEST(Simulator, TheProceduresThatComeWithQuorateAreSafe)
{
    const auto procedures = procedure::loadProcedures();
    ASSERT_TRUE(procedures.has_value());
    for (const procedure::Procedure& each : *procedures) {
        for (const int nodes : {1, 3}) {
            procedure::Plan like = mssPlan(nodes);
            like.sourceVersions.clear();
            const Version from = each.paths.front().from.from;
            const Version to{from.major, from.minor + 1, 0, 0};
            for (const NodeId& node : like.order) {
                like.sourceVersions[node] = from;
            }
            ModelCluster model(like, like.plannedAt, 1);
            ClusterSnapshot snapshot;
            snapshot.identity = like.cluster;
            snapshot.identity.system = each.system;
            snapshot.identity.platform = each.platform;
            snapshot.takenAt = like.plannedAt;
            for (const ModelNode& node : model.nodes()) {
                NodeRecord record;
                record.id = node.id;
                record.name = node.id.value;
                record.address = node.id.value;
                record.attemptedAt = like.plannedAt;
                record.last = ModelAnswers(model).observe(node, like.plannedAt);
                snapshot.nodes.push_back(record);
            }
            Package package;
            package.manifest = {
                toString(each.system), each.system, to, {each.paths.front().from}, {}};
            package.sizeBytes = 1000;
            package.sha256 = QByteArray(32, 'p');
            procedure::PlanOptions options;
            options.backupFolder = QStringLiteral("backups");
            for (const Act& act : everyAct()) {
                options.capabilities.insert(actName(act));
            }
            const Result<procedure::Plan> plan =
                procedure::makePlan(each, snapshot, package, options);
            ASSERT_TRUE(plan.has_value()) << describe(plan.error()).english().toStdString();
            const Outcome plain = traced(*plan, {});
            EXPECT_EQ(run::toString(plain.phase), QStringLiteral("succeeded")) << text(plain);
            const Summary summary = simulate::simulate(*plan, {.runs = 24, .seed = 3});
            EXPECT_TRUE(summary.violations.empty())
                << (summary.violations.empty() ? std::string()
                                               : summary.violations.front().trace.toStdString());
        }
    }
}

namespace {

TEST(Simulate, APracticePlanIsJudgedByTheVendorsMinutes)
{
    procedure::Plan plan = mssPlan(3);
    const Summary real = simulate::simulate(plan, {.runs = 20});
    plan.speed = 60;
    for (procedure::PlanStep& step : plan.steps) {
        step.expected /= 60;
        step.warnAfter /= 60;
        step.limit /= 60;
        step.retry.pause /= 60;
    }
    plan.stabilisation /= 60;
    plan.greenInterval /= 60;
    const Summary fast = simulate::simulate(plan, {.runs = 20});
    EXPECT_GT(fast.succeeded, 0);
    EXPECT_EQ(fast.succeeded, real.succeeded);
    EXPECT_TRUE(fast.violations.empty());
}

} // namespace
