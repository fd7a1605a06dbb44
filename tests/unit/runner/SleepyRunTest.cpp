// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/unit/runner/RunnerFixture.h"

#include "core/run/Replay.h"

using namespace quorate;
using namespace quorate::test;
using run::RunCommand;
using run::RunPhase;
using service::Runner;

/// A run during which the computer sleeps again and again, with all that was asked under way.
class SleepyRunTest : public RunnerTest {
protected:
    static constexpr int kApart = 30; ///< questions; time enough to get on

    SleepyRunTest()
    {
        plan.stabilisation = Seconds(2); // a shorter run, and every sleep begins it anew
        plan.greenInterval = Seconds(1);
    }
    /// Between the question number `first` and its answer, and every kApart questions; gives the
    /// number of sleeps.
    int run(
        int first, const std::function<void()>& meanwhile = [] {})
    {
        std::destroy_at(&platform);
        std::construct_at(&platform, plan, time);
        journal.records.clear();
        int question = 0;
        int sleeps = 0;
        platform.onAsked = [&] {
            if (question++ % kApart == first) {
                time.clock.sleep(Seconds(8)); // no answer gets older than what counts as fresh
                ++sleeps;
                meanwhile();
            }
        };
        m_runner = make();
        EXPECT_TRUE(m_runner->start({}, QStringLiteral("ops")));
        drive(*m_runner);
        platform.onAsked = {};
        return sleeps;
    }
    [[nodiscard]] QString phase() const
    {
        const auto& state = m_runner->state();
        return run::toString(state.phase)
               + (state.attention ? QStringLiteral(": ") + state.attention->title.english()
                                  : QString());
    }

private:
    std::unique_ptr<Runner> m_runner;
};

TEST_F(SleepyRunTest, AllIsAskedAgainBeforeAnythingIsSent)
{
    for (int first = 1; first < kApart; first += 6) {
        EXPECT_GT(run(first), 2);
        EXPECT_EQ(platform.sentOnOldAnswers, 0) << "asleep at question " << first;
        EXPECT_EQ(phase(), QStringLiteral("succeeded")) << first;
        EXPECT_EQ(platform.performed.size(), 6U) << first;
        EXPECT_TRUE(platform.cluster.violations().empty()) << first;
        EXPECT_TRUE(run::verifyChain(journal.records)) << first;
    }
}

TEST_F(SleepyRunTest, AlsoWhenItsJournalWasJustBeingWritten)
{
    constexpr std::size_t kEach = 17; // records
    std::size_t next = 0;
    journal.onAppend = [&] {
        if (journal.records.size() >= next) {
            next = journal.records.size() + kEach;
            time.clock.sleep(Seconds(8));
        }
    };
    for (std::size_t first = 1; first <= kEach; first += 3) {
        next = first;
        run(-1);
        EXPECT_EQ(platform.sentOnOldAnswers, 0) << "asleep after record " << first;
        EXPECT_EQ(phase(), QStringLiteral("succeeded")) << first;
        EXPECT_EQ(platform.performed.size(), 6U) << first;
    }
}

TEST_F(SleepyRunTest, WhoHasLostTheLeaseMeanwhileSendsNothingMore)
{
    for (int first = 1; first < kApart; first += 6) {
        std::optional<std::size_t> before;
        platform.leaseError.reset();
        run(first, [&] {
            before = before.value_or(platform.performed.size());
            platform.leaseError = makeError(ErrorKind::Conflict, QStringLiteral("lease-held"),
                                            QStringLiteral("a colleague holds it"));
        });
        EXPECT_EQ(platform.performed.size(), before) << "asleep at question " << first;
        EXPECT_TRUE(phase().contains(QStringLiteral("a colleague holds it")));
    }
}

TEST_F(RunnerTest, EachSleepIsOneGapInTheJournalWhetherTheRunWorksOrWaits)
{
    const auto runner = make();
    ASSERT_TRUE(runner->start({}, QStringLiteral("ops")));
    drive(*runner, [&] { return platform.performed.size() == 1; });
    const auto sleepAndWake = [&] {
        time.clock.sleep(Seconds(45));
        for (int turn = 0; turn < 200; ++turn) {
            drainEvents();
            time.scheduler()(Millis(10), [] {}); // or the clock jumps ahead of a queued response
            time.next();
        }
    };
    sleepAndWake();
    ASSERT_TRUE(runner->command(RunCommand::Pause, QStringLiteral("ops")));
    drive(*runner);
    sleepAndWake();
    ASSERT_TRUE(runner->command(RunCommand::Resume, QStringLiteral("ops")));
    drive(*runner);
    const std::vector<run::Gap> gaps = runner->view().gaps;
    ASSERT_EQ(gaps.size(), 2U);
    for (const run::Gap& gap : gaps) {
        EXPECT_GE(gap.until - gap.from, Seconds(45));
        EXPECT_LE(gap.until - gap.from, Seconds(45) + run::observeInterval(plan));
    }
    EXPECT_EQ(run::gapsOf(run::replay(plan, runner->state().id, journal.records).value()), gaps);
}

TEST_F(RunnerTest, AWaitingRunThatSleptStillWaitsAndIsLookedAtBeforeItGoesOn)
{
    const auto runner = make();
    ASSERT_TRUE(runner->start({}, QStringLiteral("ops")));
    drive(*runner, [&] { return platform.performed.size() == 1; });
    ASSERT_TRUE(runner->command(RunCommand::Pause, QStringLiteral("ops")));
    drive(*runner);
    ASSERT_EQ(runner->view().phase, RunPhase::Paused);
    time.clock.sleep(std::chrono::hours(9));
    const auto acts = platform.performed.size();
    for (int turn = 0; turn < 50; ++turn) {
        drainEvents();
        time.next();
    }
    EXPECT_EQ(runner->view().phase, RunPhase::Paused) << "nobody has said that it may go on";
    EXPECT_EQ(platform.performed.size(), acts);
    ASSERT_TRUE(runner->command(RunCommand::Resume, QStringLiteral("ops")));
    EXPECT_EQ(runner->view().phase, RunPhase::Resuming);
    drive(*runner);
    EXPECT_EQ(run::toString(runner->view().phase), QStringLiteral("succeeded"));
    EXPECT_EQ(platform.sentOnOldAnswers, 0);
}
