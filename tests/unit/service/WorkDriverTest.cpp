// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/unit/service/WorkFixture.h"

#include "core/service/work/Choice.h"

namespace quorate::service {
namespace {

using procedure::WorkKind;
using Stage = WorkDriver::Stage;
using testing::ElementsAre;
using testing::IsEmpty;

class Driving : public WorkFixture {
protected:
    void SetUp() override
    {
        QObject::connect(&driver, &WorkDriver::ended,
                         [this](const WorkEnd& found) { end = found; });
    }
    WorkOrder order(WorkKind kind = WorkKind::Upgrade)
    {
        return {.kind = kind,
                .answers = {.consented = true},
                .report = [this](const ClusterId&, const procedure::Work& work, const auto& why) {
                    reports.push_back(
                        (toString(work.kind) + u' ' + (why ? why->code : u"done"_s)).toStdString());
                }};
    }
    WorkOrder orderWithPackage()
    {
        WorkOrder made = order();
        made.request.package = upgrades.nextPackage.value();
        made.stagesPackage = true;
        return made;
    }
    void refusePlans(const char* code)
    {
        upgrades.nextPlan = fail(ErrorKind::Precondition, test::text(code), u"No"_s);
    }
    bool reaches(Stage stage)
    {
        return test::waitUntil([&] { return driver.stage() == stage; });
    }
    /// The code with which it ends.
    QString outcomeOf(const WorkOrder& given)
    {
        driver.carryOut(given);
        EXPECT_TRUE(reaches(Stage::Ended));
        return end.why.value_or(Error{}).code;
    }
    void setRun(run::RunPhase phase, const RunId& id = RunId{u"7f3a"_s}, bool hasBlockedFix = false)
    {
        run::RunView view;
        view.id = id;
        view.phase = phase;
        view.hasBlockedFix = hasBlockedFix;
        runs.add(view);
        runs.update(view);
    }

    WorkDriver driver{cluster, upgrades, runs, nullptr};
    WorkEnd end;
    std::vector<std::string> reports;
};

TEST_F(Driving, WithoutAPersonItStagesStartsAndReportsTheEnd)
{
    driver.carryOut(orderWithPackage());
    ASSERT_TRUE(reaches(Stage::Running));
    EXPECT_TRUE(driver.staging().isStaged());
    driver.proceed();
    setRun(run::RunPhase::Running);
    EXPECT_EQ(driver.stage(), Stage::Running);
    EXPECT_EQ(runs.started.size(), 1U);
    setRun(run::RunPhase::Succeeded);
    EXPECT_EQ(end.kind, WorkEnd::Kind::Done);
    EXPECT_THAT(reports, ElementsAre("upgrade done"));
}

TEST_F(Driving, SeveralGoTheirOwnWays)
{
    fixtures::FixtureClusterService other{fixtures::proxyPair()};
    WorkDriver second(other, upgrades, runs, nullptr);
    driver.carryOut(order());
    ASSERT_TRUE(reaches(Stage::Running));
    runs.nextStart = RunId{u"other"_s};
    second.carryOut(order(WorkKind::Patch));
    ASSERT_TRUE(test::waitUntil([&] { return second.stage() == Stage::Running; }));
    setRun(run::RunPhase::Succeeded, *runs.nextStart, true);
    EXPECT_EQ(driver.stage(), Stage::Running);
    setRun(run::RunPhase::Paused);
    EXPECT_EQ(end.kind, WorkEnd::Kind::Stopped);
    EXPECT_THAT(reports, ElementsAre("patch security-fix-blocked")) << "a stop alerts by itself";
}

TEST_F(Driving, APersonIsAskedAfterTheChecksAndCanTryAgain)
{
    upgrades.nextChecks = runs.startChecks = {{.id = u"disk-free"_s}};
    WorkOrder asked = order();
    asked.checksFirst = true;
    driver.prepare(asked);
    ASSERT_TRUE(reaches(Stage::Consent));
    EXPECT_TRUE(driver.checksBlock());
    EXPECT_THAT(runs.started, IsEmpty());
    driver.proceed();
    ASSERT_TRUE(reaches(Stage::Ended));
    driver.answers().overrides = {u"disk-free"_s};
    driver.admit();
    EXPECT_FALSE(driver.checksBlock());
    driver.proceed();
    EXPECT_TRUE(reaches(Stage::Running));
    EXPECT_FALSE(driver.admission().simulation) << "the start simulates";
}

TEST_F(Driving, AWarningThatOnlyTheStartFindsIsPutToTheOperator)
{
    WorkOrder asked = order();
    asked.answers = {.channel = Channel::Window, .isNamed = true};
    runs.startChecks = {{.id = u"clock"_s, .severity = Severity::Warning}};
    EXPECT_EQ(outcomeOf(asked), u"warnings-not-accepted");
    EXPECT_THAT(driver.consents().warnings, ElementsAre(testing::Field(&Consent::id, u"clock"_s)));
}

TEST_F(Driving, NothingIsSentOrCheckedWithoutTheConsentsThatAreKnown)
{
    upgrades.nextPlan->warnings = {{u"outage"_s, Severity::Warning, {}}};
    EXPECT_EQ(outcomeOf(orderWithPackage()), u"warnings-not-accepted");
    EXPECT_FALSE(driver.staging().isStaged());
    WorkOrder asked = order();
    asked.upload = [] { return ready<bool>(fail(ErrorKind::Transport, u"no-upload"_s, {})); };
    EXPECT_EQ(outcomeOf(asked), u"warnings-not-accepted");
    asked.answers.acceptedWarnings = {u"outage"_s};
    EXPECT_EQ(outcomeOf(asked), u"no-upload");
    EXPECT_THAT(runs.started, IsEmpty());
}

TEST_F(Driving, NothingToDoIsNoRefusal)
{
    refusePlans("up-to-date");
    outcomeOf(order());
    EXPECT_EQ(end.kind, WorkEnd::Kind::NothingToDo);
    refusePlans("package-not-newer");
    WorkOrder asked = orderWithPackage();
    outcomeOf(asked);
    asked.request.package->manifest.version = Version{3, 0, 0};
    outcomeOf(asked);
    refusePlans("unsupported-path");
    outcomeOf(orderWithPackage());
    EXPECT_THAT(reports, ElementsAre("upgrade done", "upgrade done", "upgrade package-not-newer",
                                     "upgrade unsupported-path"));
}

TEST_F(Driving, AStoppedRunIsTheAnswerEvenIfThereIsNothingToDo)
{
    refusePlans("up-to-date");
    driver.carryOut(order());
    night.stopAt(runs, u"kv-1"_s); // while the hosts are asked
    ASSERT_TRUE(reaches(Stage::Ended));
    EXPECT_EQ(outcomeOf(order(WorkKind::Patch)), u"run-active");
    EXPECT_THAT(reports, ElementsAre("upgrade run-active", "patch run-active"));
    EXPECT_EQ(upgrades.asked.size(), 1U) << "no index is refreshed during a run";
}

TEST_F(Driving, AnUpgradeIsRehearsedFirstButOnlyOnce)
{
    refusePlans("not-rehearsed");
    driver.carryOut(order());
    upgrades.nextPlan = night.plan;
    ASSERT_TRUE(reaches(Stage::Running));
    EXPECT_TRUE(upgrades.asked.back().rehearses);
    refusePlans("not-rehearsed");
    setRun(run::RunPhase::Succeeded);
    ASSERT_TRUE(reaches(Stage::Ended));
    EXPECT_FALSE(upgrades.asked.back().rehearses);
    EXPECT_THAT(reports, ElementsAre("upgrade not-rehearsed"));
}

TEST_F(Driving, TheAnswersToADroppedOrderAreIgnored)
{
    driver.carryOut(order());
    driver.reset();
    test::drainEvents();
    test::drainEvents();
    driver.proceed();
    EXPECT_EQ(driver.stage(), Stage::Idle);
    EXPECT_THAT(driver.consents().warnings, IsEmpty());
    EXPECT_EQ(driver.consents().whyNamed, Text());
    EXPECT_THAT(runs.started, IsEmpty());
}

TEST_F(Driving, AClusterThatIsRemovedEndsIt)
{
    auto gone = std::make_unique<fixtures::FixtureClusterService>(night.status());
    WorkDriver waiting(*gone, upgrades, runs, nullptr);
    WorkDriver planning(*gone, upgrades, runs, nullptr);
    WorkOrder made = order();
    made.plan = night.plan;
    waiting.prepare(made);
    planning.carryOut(order());
    gone.reset();
    EXPECT_THAT(waiting.consents().warnings, IsEmpty());
    waiting.proceed();
    waiting.carryOut(order());
    ASSERT_TRUE(test::waitUntil([&] { return reports.size() == 3; }));
    EXPECT_THAT(reports, testing::Each("upgrade cluster-unknown"));
}

} // namespace
} // namespace quorate::service
