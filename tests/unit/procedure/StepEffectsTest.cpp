// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/StepEffects.h"

#include "core/procedure/load/Loader.h"
#include "core/procedure/plan/NoReturn.h"
#include "tests/support/Environment.h"
#include "tests/support/Test.h"
#include "tests/unit/procedure/Samples.h"

#include <QFile>

namespace quorate::test {
namespace {

using procedure::Plan;
using procedure::PlanStep;
using procedure::StepEffects;
using procedure::StepKind;

PlanStep byHand(procedure::When when, const procedure::Guide& guide = {})
{
    PlanStep step;
    step.kind = StepKind::Manual;
    step.act = act::Manual{};
    step.when = when;
    step.guide = guide;
    return step;
}

TEST(StepEffects, FollowFromTheAct)
{
    const auto of = [](const Act& work) { return procedure::effectsOf(work); };
    using Restarts = act::Command::Restarts;
    EXPECT_EQ(of(act::InstallPackage{}), (StepEffects{.installs = true, .takesAway = true}));
    EXPECT_EQ(of(act::InstallUpdates{}), (StepEffects{.installsUpdates = true, .takesAway = true}));
    EXPECT_EQ(of(act::TakeBackup{}), StepEffects{.backsUp = true});
    EXPECT_EQ(of(act::Reboot{}),
              (StepEffects{.restarts = true, .reboots = true, .takesAway = true}));
    EXPECT_EQ(of(act::Command{.restarts = Restarts::Host}), of(act::Reboot{}));
    EXPECT_EQ(of(act::Command{.takesNodeAway = false, .backup = key("db")}), of(act::TakeBackup{}));
    EXPECT_EQ(of(act::Command{.takesNodeAway = false, .handsOver = true}),
              StepEffects{.handsOver = true});
    EXPECT_EQ(of(act::Command{.installs = true, .restarts = Restarts::Service}),
              (StepEffects{
                  .installs = true, .declaresInstall = true, .restarts = true, .takesAway = true}));
}

TEST(StepEffects, OfAManualStepFollowFromItsFlagsOrItsCondition)
{
    using enum procedure::When;
    EXPECT_EQ(effectsOf(byHand(Always)), StepEffects{});
    EXPECT_EQ(effectsOf(byHand(NotOnTarget)), StepEffects{.installs = true});
    EXPECT_EQ(effectsOf(byHand(NotOnTarget, {.installs = false})), StepEffects{});
    EXPECT_EQ(effectsOf(byHand(Always, {.installs = true, .restarts = true})),
              (StepEffects{.installs = true, .declaresInstall = true, .restarts = true}));
}

/// The appliance's procedure, with `no-return` in place of the flag on its installation.
class NoReturnOfAPackage : public testing::Test {
protected:
    void SetUp() override
    {
        QFile file(sourcePath(key("resources/procedures/mss-appliance.yaml")));
        ASSERT_TRUE(file.open(QIODevice::ReadOnly));
        own = procedure::parseProcedure(
                  file.readAll().replace("point-of-no-return: true", "")
                      + "no-return: {change: minor, at: first, text: Restore the snapshots.}\n",
                  key("own.yaml"))
                  .value();
    }
    [[nodiscard]] Plan planOf(const procedure::Procedure& from) const
    {
        return makePlan(from, snapshot, package, options).value();
    }
    static void expectOnlyAtInstallOf(const Plan& plan, const NodeId& node)
    {
        ASSERT_EQ(std::ranges::count(plan.steps, true, &PlanStep::pointOfNoReturn), 1);
        EXPECT_EQ(noReturnStep(plan)->node, node);
        EXPECT_EQ(noReturnStep(plan)->title.english(), key("Install the package"));
    }

    procedure::Procedure own;
    ClusterSnapshot snapshot = sampleSnapshot(SystemKind::Mss, 3, kOld);
    std::optional<Package> package = samplePackage(SystemKind::Mss, kOld, kNew);
    procedure::PlanOptions options = sampleOptions();
};

TEST_F(NoReturnOfAPackage, IsTheFirstOrLastInstallation)
{
    options.pausesAtNoReturn = true;
    const Plan first = planOf(own);
    expectOnlyAtInstallOf(first, first.order.front());
    EXPECT_TRUE(first.pausesAtNoReturn);
    own.noReturn.isAtLast = true;
    expectOnlyAtInstallOf(planOf(own), first.order.back());
}

TEST_F(NoReturnOfAPackage, AlsoAppliesIfAPersonHasToInstall)
{
    ASSERT_EQ(options.capabilities.erase(key("install-package")), 1U);
    const Plan plan = planOf(own);
    expectOnlyAtInstallOf(plan, plan.order.front());
}

TEST_F(NoReturnOfAPackage, LeavesAReleasedPlanWithoutItValid)
{
    procedure::Procedure ignored = own;
    ignored.noReturn = {};
    const Plan released = planOf(ignored);
    const auto judged = judgePlan(released, &own, snapshot, package, options);
    ASSERT_TRUE(judged) << describe(judged.error()).english().toStdString();
    EXPECT_EQ(planHash(*judged), planHash(released));

    Plan edited = planOf(own);
    for (PlanStep& step : edited.steps) {
        step.pointOfNoReturn = false;
    }
    EXPECT_FALSE(judgePlan(edited, &own, snapshot, package, options));
}

} // namespace
} // namespace quorate::test
