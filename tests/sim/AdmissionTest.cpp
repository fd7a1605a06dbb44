// SPDX-License-Identifier: GPL-3.0-or-later
// The simulation that precedes every run, and the target version as a condition of success.
#include "core/procedure/StepEffects.h"
#include "core/simulate/Scenarios.h"
#include "tests/sim/SimRuns.h"
#include "tests/support/Test.h"
#include "tests/unit/run/RunPlans.h"

namespace quorate::simulate {
namespace {

using procedure::Plan;
using procedure::PlanStep;

/// Installs on each node without taking it offline, and never waits for it.
Plan installOnlyPlan()
{
    Plan plan = test::primaryPlan(2);
    std::erase_if(plan.steps, [](const PlanStep& step) {
        return !step.act || !procedure::effectsOf(*step.act).installs;
    });
    for (PlanStep& step : plan.steps) {
        auto& command = std::get<act::Command>(*step.act);
        command.takesNodeAway = false;
        command.restarts = act::Command::Restarts::Nothing;
        step.takesVoterAway = false;
    }
    return plan;
}

TEST(Admission, ARunWhoseNodeStaysOnItsOldVersionDoesNotSucceed)
{
    const Plan plan = installOnlyPlan();
    EXPECT_EQ(Driver(plan, test::kAll, {}).run().phase, run::RunPhase::Succeeded);
    const Scenario old{.faults = {{FaultKind::ReturnsOld, 0, *plan.steps[0].node}},
                       .throughJson = true};
    Driver driver(plan, test::kAll, old);
    const Outcome outcome = driver.run();
    EXPECT_EQ(outcome.attention, u"target-not-reached"_s);
    EXPECT_TRUE(outcome.violations.empty());
    const run::RunState replayed =
        run::replay(plan, RunId{u"simulated"_s}, driver.records()).value();
    ASSERT_TRUE(replayed.attention);
    EXPECT_TRUE(replayed.attention->isFailure());
    EXPECT_TRUE(
        replayed.attention->title.english().contains(plan.steps[0].node->value + u" is running"_s));
}

TEST(Admission, TheCheckOfTheTargetVersionSurvivesAnInterruptionAtEveryRecord)
{
    const Plan plan = installOnlyPlan();
    std::vector<Scenario> kills;
    addKills(kills, 1, Driver(plan, test::kAll, {}).run().records);
    ASSERT_FALSE(kills.empty());
    for (Scenario& kill : kills) {
        kill.throughJson = true;
        const Outcome outcome = Driver(plan, test::kAll, kill).run();
        EXPECT_TRUE(outcome.phase == run::RunPhase::Succeeded && outcome.violations.empty())
            << kill.faults.front().record;
    }
}

TEST(Admission, AViolationIsExplainedInASentence)
{
    Plan plan = test::mssPlan(3);
    plan.steps.push_back({.id = StepId{u"9999"_s},
                          .title = u"Cordon"_s,
                          .node = plan.order.front(),
                          .act = act::Cordon{},
                          .limit = Seconds(600)});
    const Summary summary = simulateForAdmission(plan);
    ASSERT_EQ(summary.violations.size(), 1U);
    EXPECT_EQ(summary.violations.front().sentence.english(),
              u"The run would leave a node cordoned, even without a fault"_s);
}

TEST(Admission, APlanThatCannotSucceedIsSafeButSaysSo)
{
    const Summary summary = simulateForAdmission(test::cmPlan(2));
    EXPECT_TRUE(summary.violations.empty());
    EXPECT_TRUE(summary.cannotSucceed);
    EXPECT_TRUE(summary.stop.english().contains(u"quorum"_s))
        << summary.stop.english().toStdString();
}

TEST(Admission, FaultsThatTheClusterCannotReportDoNotCountAgainstAPlan)
{
    Plan plan = installOnlyPlan();
    plan.warnings.push_back({u"version-unverified"_s, Severity::Warning, {}});
    for (auto& [node, version] : plan.sourceVersions) {
        version = {};
    }
    for (const FaultKind kind : {FaultKind::ReturnsOld, FaultKind::VerifyFails}) {
        const Scenario unseen{.faults = {{kind, 0, *plan.steps[0].node}}};
        EXPECT_THAT(Driver(plan, test::kAll, unseen).run().violations,
                    testing::Contains(u"false-success"_s));
    }
    EXPECT_TRUE(simulateForAdmission(plan).violations.empty());
}

TEST(Admission, ALargerClusterGetsFewerRunsAndAtLastOnlyAPart)
{
    const Summary small = simulateForAdmission(test::mssPlan(3));
    const Summary medium = simulateForAdmission(test::mssPlan(9));
    const Summary large = simulateForAdmission(test::mssPlan(99));
    EXPECT_GT(small.runs, medium.runs);
    EXPECT_GT(medium.runs, 0);
    EXPECT_TRUE(medium.stop.isEmpty());
    EXPECT_TRUE(large.stop.english().startsWith(u"The simulation covers only"_s));
    EXPECT_TRUE(large.violations.empty());
    EXPECT_FALSE(large.cannotSucceed);
}

TEST(Admission, EveryShippedProcedureIsAdmittedAtEverySize)
{
    for (const int nodes : {1, 2, 3, 5}) {
        for (const Plan& plan : test::systemPlansFor(nodes)) {
            EXPECT_THAT(run::targetNodes(plan), testing::IsSubsetOf(run::nodesWithInstall(plan)));
            for (const Violation& violation : simulateForAdmission(plan).violations) {
                ADD_FAILURE() << plan.procedure.value.toStdString() << " on " << plan.voters << ": "
                              << violation.sentence.english().toStdString();
            }
        }
    }
}

} // namespace
} // namespace quorate::simulate
