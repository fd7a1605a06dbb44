// SPDX-License-Identifier: GPL-3.0-or-later
// A planted bug for each invariant of outages, spreads, captured values and the maintenance window.
#include "core/procedure/plan/NoReturn.h"
#include "core/run/HostChecks.h"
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

procedure::Plan undoablePlan()
{
    return forModel(makePlan(test::undoableProcedure().value(), test::appSnapshot(), {},
                             {.parameters = {{u"forecast"_s, u"1 min"_s}}})
                        .value());
}

/// The titles of the actions that were done, each once.
QString actionsDone(const procedure::Plan& plan, const Outcome& outcome)
{
    QStringList titles;
    for (std::size_t index = 0; index < plan.steps.size(); ++index) {
        if (plan.steps[index].act && outcome.steps[index].state == run::StepState::Done) {
            titles.append(plan.steps[index].title.english().section(u' ', 0, 0));
        }
    }
    titles.removeDuplicates();
    return titles.join(u' ');
}

TEST(Undoing, NoFaultOrCancelBreaksAnInvariant)
{
    const procedure::Plan plan = undoablePlan();
    EXPECT_EQ(violationsOf(plan), std::set<QString>());
    EXPECT_EQ(actionsDone(plan, Driver(plan, test::kAll, {}).run()), u"Stop Convert Commit Copy"_s);
}

TEST(Undoing, TheNodeOfThePointOfNoReturnIsCheckedEvenIfItStaysUp)
{
    procedure::Plan plan = undoablePlan();
    plan.steps = {*procedure::noReturnStep(plan)};
    std::get<act::Command>(*plan.steps.front().act).takesNodeAway = false;
    EXPECT_EQ(run::nodesToInspect(plan), std::vector{*plan.steps.front().node});
}

TEST(Undoing, ACancelUndoesTheOutageOrCompletesIt)
{
    const procedure::Plan plan = undoablePlan();
    std::set<QString> ends;
    for (const Scenario& scenario : cancels(plan, 1)) {
        const Outcome outcome = Driver(plan, test::kAll, scenario).run();
        EXPECT_TRUE(run::isEnded(outcome.phase));
        ends.insert(actionsDone(plan, outcome));
    }
    ends.erase(QString());
    EXPECT_EQ(ends,
              (std::set{u"Stop Undo"_s, u"Stop Convert Undo"_s, u"Stop Convert Commit Copy"_s}));
}

TEST(Undoing, OnlyAFailureBeforeThePointOfNoReturnIsUndone)
{
    const procedure::Plan plan = undoablePlan();
    const int noReturn = int(procedure::noReturnStep(plan) - plan.steps.data());
    const auto failingAt = [&plan](int step) {
        const Fault fault{FaultKind::OperationFails, step, *plan.steps[std::size_t(step)].node};
        return Driver(plan, test::kAll, {.faults = {fault}}).run();
    };
    const Outcome early = failingAt(noReturn - 1);
    EXPECT_EQ(early.phase, run::RunPhase::Failed);
    EXPECT_EQ(actionsDone(plan, early), u"Stop Undo"_s);
    const Outcome late = failingAt(noReturn);
    EXPECT_EQ(late.phase, run::RunPhase::Paused);
    EXPECT_EQ(actionsDone(plan, late), u"Stop Convert"_s);
}

TEST(Mutation, FailedOutageWaitsForAPerson)
{
    EXPECT_TRUE(violationsOf(undoablePlan(), &run::detail::Guards::undoes)
                    .contains(QStringLiteral("outage-left-open")));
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
