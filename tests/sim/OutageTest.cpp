// SPDX-License-Identifier: GPL-3.0-or-later
// A planted bug for each invariant of outages, spreads, captured values and the maintenance window.
#include "tests/sim/SimRuns.h"
#include "tests/support/Test.h"
#include "tests/unit/procedure/OutageSamples.h"

namespace quorate::simulate {
namespace {

/// The violations over the plain run, every single fault and a cancel at every step.
std::set<QString> violationsOf(const procedure::Plan& plan,
                               bool run::detail::Guards::*removed = nullptr)
{
    run::detail::Guards guards;
    if (removed != nullptr) {
        guards.*removed = false;
    }
    std::vector<Scenario> scenarios = cancels(plan, 1);
    std::ranges::copy(singleFaults(plan, 1, 0), std::back_inserter(scenarios));
    scenarios.emplace_back();
    std::set<QString> found;
    for (const Scenario& scenario : scenarios) {
        const Outcome outcome = Driver(plan, guards, scenario).run();
        found.insert(outcome.violations.begin(), outcome.violations.end());
    }
    return found;
}

procedure::Plan modelOutage() { return forModel(test::appPlan(test::outageProcedure()).value()); }

TEST(Outages, TheDryRunFindsNothingWithEveryGuardOn)
{
    for (const auto& procedure : {test::outageProcedure(), test::spreadProcedure()}) {
        const procedure::Plan plan = test::appPlan(procedure).value();
        const Summary summary = simulate(plan, {.runs = 100});
        EXPECT_TRUE(summary.violations.empty()) << summary.violations.front().trace.toStdString();
        EXPECT_GT(summary.succeeded, 0);
        EXPECT_GE(summary.marginLowest, 0);
        EXPECT_EQ(violationsOf(forModel(plan)), std::set<QString>());
    }
}

TEST(Mutation, OutageEndsWithoutWaiting)
{
    EXPECT_TRUE(violationsOf(modelOutage(), &run::detail::Guards::outageEnds)
                    .contains(QStringLiteral("false-success")));
    const procedure::Plan spread = test::appPlan(test::spreadProcedure()).value();
    EXPECT_TRUE(violationsOf(spread, &run::detail::Guards::outageEnds)
                    .contains(QStringLiteral("left-down")));
}

TEST(Mutation, CancelRestoresNothing)
{
    EXPECT_TRUE(violationsOf(modelOutage(), &run::detail::Guards::restores)
                    .contains(QStringLiteral("not-restored")));
}

TEST(Mutation, MissingValueTakenAsEmpty)
{
    EXPECT_TRUE(violationsOf(modelOutage(), &run::detail::Guards::values)
                    .contains(QStringLiteral("wrong-value")));
}

TEST(Mutation, SpreadNotFollowedToTheTarget)
{
    const procedure::Plan spread = test::appPlan(test::spreadProcedure()).value();
    EXPECT_TRUE(violationsOf(spread, &run::detail::Guards::versionCheck)
                    .contains(QStringLiteral("false-success")));
}

TEST(Mutation, WindowIgnored)
{
    procedure::Plan plan = modelOutage();
    for (const procedure::Window& window :
         {procedure::Window{.earliestStart = plan.plannedAt + std::chrono::hours(1)},
          procedure::Window{.latestEnd = plan.plannedAt + Seconds(60)}}) {
        plan.window = window;
        run::detail::Guards guards;
        EXPECT_TRUE(Driver(plan, guards, {}).run().violations.empty());
        guards.window = false;
        EXPECT_EQ(Driver(plan, guards, {}).run().violations,
                  std::vector{QStringLiteral("outside-window")});
    }
}

} // namespace
} // namespace quorate::simulate
