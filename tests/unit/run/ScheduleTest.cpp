// SPDX-License-Identifier: GPL-3.0-or-later
// A run from when it is scheduled until it begins.
#include "tests/support/Test.h"
#include "tests/unit/run/RunPlans.h"

namespace quorate::run {
namespace {

class ScheduledRun : public testing::Test, protected test::RunBench {
protected:
    ScheduledRun()
        : RunBench(test::cmPlan(3))
    {
        plan.window.earliestStart = due;
        feed(started);
    }
    void TearDown() override
    {
        RunState replayed = initialState(plan, state.id);
        for (const RunEvent& recorded : journal) {
            replayed = run::step(plan, replayed, eventFromJson(toJson(recorded)).value()).state;
        }
        EXPECT_TRUE(sameProgress(replayed, state));
    }
    void wake()
    {
        now = wakeAt(plan, state).value();
        feed(event::Woke{});
    }
    void admit(const QStringList& warnings = {}, Severity severity = Severity::Warning)
    {
        ASSERT_EQ(asked(), u"admit"_s);
        procedure::Inspection found;
        for (const QString& id : warnings) {
            procedure::CheckResult& result = found.checks.emplace_back();
            result.id = id;
            result.text = id;
            result.severity = severity;
            result.outcome = procedure::CheckOutcome::Failed;
        }
        feed(event::Inspected{state.serial, found});
    }
    void grantLease() { feed(event::LeaseAnswered{false, std::optional(now + Seconds(180))}); }
    void refuseLease()
    {
        feed(event::LeaseAnswered{false,
                                  fail(ErrorKind::Conflict, u"lease-held"_s, u"Held by bob"_s)});
    }
    bool give(RunCommand command, const std::optional<QString>& value = {})
    {
        return feed(event::Commanded{command, u"ops"_s, value}).accepted;
    }
    [[nodiscard]] QString asked() const
    {
        return effects.empty() ? QString() : toText(effects.front()).section(u' ', 0, 0);
    }
    [[nodiscard]] RunView view() const { return viewOf(plan, state, now); }

    TimePoint due = now + std::chrono::hours(10);
    event::Started started{.run = state.id,
                           .startedBy = u"ops"_s,
                           .acceptedWarnings = {u"accepted"_s},
                           .knownWarnings = {u"known"_s}};
};

TEST_F(ScheduledRun, AsksNothingUntilItIsDueAndTakesTheLeaseAfterItsChecks)
{
    EXPECT_EQ(asked(), QString());
    EXPECT_EQ(view().phase, RunPhase::Scheduled);
    EXPECT_EQ(*view().startedAt + view().votersForecast.front().at, due);
    feed(event::Resumed{u"ops"_s});
    EXPECT_EQ(asked(), QString());
    wake();
    admit({u"known"_s, u"accepted"_s});
    EXPECT_EQ(asked(), u"acquire-lease"_s);
    grantLease();
    EXPECT_EQ(view().phase, RunPhase::Running);
    EXPECT_EQ(view().startedAt, due);
    EXPECT_FALSE(view().scheduledFor);
}

TEST_F(ScheduledRun, AHandOverIsRefusedAndDoesNotEndAHold)
{
    ASSERT_TRUE(give(RunCommand::Pause));
    EXPECT_FALSE(give(RunCommand::HandOver));
    EXPECT_EQ(attention(), u"start-held");
}

TEST_F(ScheduledRun, ANewWarningStopsItUntilItIsOverriddenByName)
{
    wake();
    admit({u"known"_s, u"new"_s});
    EXPECT_EQ(view().sentence, u"The scheduled run did not start: new"_s);
    EXPECT_FALSE(wakeAt(plan, state));
    wait(std::chrono::hours(3));
    ASSERT_TRUE(give(RunCommand::Override, u"new"_s));
    admit({u"new"_s});
    EXPECT_EQ(asked(), u"acquire-lease"_s);
}

TEST_F(ScheduledRun, AnAcceptedWarningThatHasBecomeAnErrorStopsIt)
{
    wake();
    admit({u"accepted"_s}, Severity::Error);
    EXPECT_EQ(attention(), u"start-refused"_s);
}

TEST_F(ScheduledRun, AHeldLeaseIsWaitedForOnlyBriefly)
{
    int attempts = 0;
    for (wake(); attention().isEmpty(); wake()) {
        ASSERT_LT(now, due + kStartGrace);
        admit();
        refuseLease();
        ++attempts;
    }
    EXPECT_GT(attempts, 1);
    EXPECT_TRUE(view().sentence.english().endsWith(u"was missed: Held by bob"));
    EXPECT_FALSE(wakeAt(plan, state));
}

TEST_F(ScheduledRun, ASleepAfterItsChecksDoesNotMakeItStartLate)
{
    wake();
    admit();
    wait(std::chrono::hours(8));
    grantLease();
    feed(event::Resumed{u"ops"_s});
    EXPECT_EQ(attention(), u"start-missed"_s);
    EXPECT_EQ(asked(), QString());
    ASSERT_TRUE(give(RunCommand::Cancel));
    EXPECT_TRUE(view().cause.english().contains(u"was missed"));
    EXPECT_EQ(view().sentence, u"Cancelled. No cleanup is needed"_s);
}

TEST_F(ScheduledRun, OnHoldItMissesItsStart)
{
    ASSERT_TRUE(give(RunCommand::Pause));
    ASSERT_TRUE(give(RunCommand::Resume));
    EXPECT_EQ(wakeAt(plan, state), due);
    ASSERT_TRUE(give(RunCommand::Pause));
    wake();
    EXPECT_TRUE(view().sentence.english().endsWith(u"was missed: the run was on hold"));
    EXPECT_EQ(view().offers.front().title, u"Start now"_s);
}

TEST_F(ScheduledRun, AReleasedJournalStillWaitsWithTheLease)
{
    state = initialState(plan, state.id);
    journal.clear();
    started.engine = EngineVersion::NeedsFacts;
    feed(started);
    EXPECT_EQ(asked(), u"acquire-lease"_s);
    grantLease();
    look();
    EXPECT_EQ(view().phase, RunPhase::Running);
    EXPECT_EQ(view().waitsUntil, due);
}

} // namespace
} // namespace quorate::run
