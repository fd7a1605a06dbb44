// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/runner/Pace.h"

#include "tests/support/Test.h"
#include "tests/unit/run/RunPlans.h"

namespace quorate::service {
namespace {

class Pace : public testing::Test {
protected:
    void reach(const char* title)
    {
        m_bench.plan.stabilisation = Seconds(20);
        m_bench.start();
        m_bench.stepTo(QLatin1String(title));
    }

    void followJob(const char* title)
    {
        reach(title);
        m_bench.lookOn();
        m_bench.feed(
            run::event::Performed{m_bench.state.serial, OperationId{m_bench.acts.back().key}});
    }

    /// After a poll of the step's node that has just ended.
    [[nodiscard]] qint64 pauseMs(Millis took) const
    {
        NodeRecord node = *m_bench.snapshot()->node(*m_bench.current().node);
        node.attemptedAt = m_bench.now - took;
        return Millis(nextPollAt(m_bench.plan, m_bench.state, node, m_bench.now) - m_bench.now)
            .count();
    }

    [[nodiscard]] qint64 followMs(Millis age) const
    {
        return pauseBeforeFollowing(m_bench.plan, m_bench.state, Millis(500),
                                    m_bench.state.stageSince + age)
            .count();
    }

    test::RunBench m_bench{test::primaryPlan(3)};
};

TEST_F(Pace, ChecksShareAPollButAnActionGetsItsOwn)
{
    reach("Gate");
    const std::size_t sent = m_bench.acts.size();
    const SnapshotPtr asked = m_bench.snapshot();
    for (int times = 0; times < 5; ++times) {
        m_bench.wait(Millis(100));
        m_bench.feed(run::event::Observed{asked});
    }
    EXPECT_EQ(m_bench.current().title.english(), QStringLiteral("Install"));
    EXPECT_EQ(m_bench.acts.size(), sent);
    m_bench.look();
    EXPECT_EQ(m_bench.acts.size(), sent + 1);
}

TEST_F(Pace, OtherHostsArePolledAfreshUnlessTheStepLeavesThemAlone)
{
    reach("Backup");
    EXPECT_TRUE(needsFreshPoll(m_bench.plan, m_bench.state, *m_bench.current().node));
    EXPECT_FALSE(needsFreshPoll(m_bench.plan, m_bench.state, m_bench.leader));
    for (const char* title : {"Gate", "Switch", "Install", "Wait"}) {
        m_bench.stepTo(QLatin1String(title));
        EXPECT_TRUE(needsFreshPoll(m_bench.plan, m_bench.state, m_bench.leader)) << title;
    }
}

TEST_F(Pace, TheTargetIsJudgedByThePollOfTheFinalCheck)
{
    procedure::PlanStep last{.id = StepId{QStringLiteral("last")}};
    last.kind = procedure::StepKind::Checks;
    last.title = QStringLiteral("Final");
    m_bench.plan.steps.push_back(last);
    m_bench.state = run::initialState(m_bench.plan, m_bench.state.id);
    reach("Final");
    const SnapshotPtr asked = m_bench.snapshot();
    for (int times = 0; times < 2; ++times) {
        m_bench.wait(Millis(100));
        m_bench.feed(run::event::Observed{asked});
    }
    EXPECT_EQ(m_bench.state.phase, run::RunPhase::Succeeded);
}

TEST_F(Pace, HostsArePolledBeforeTheFirstStepOnlyIfTheLeaseIsNotGranted)
{
    const run::Effect poll = run::effect::LookNow{};
    m_bench.feed(run::event::Started{m_bench.state.id, QStringLiteral("ops"), {}});
    EXPECT_EQ(std::ranges::count(m_bench.effects, poll), 0);
    m_bench.feed(run::event::LeaseAnswered{false, fail(cancelledError())});
    EXPECT_EQ(std::ranges::count(m_bench.effects, poll), 1);
}

TEST_F(Pace, AnOldPollIsNotShared)
{
    reach("Gate");
    const SnapshotPtr asked = m_bench.snapshot();
    m_bench.wait(Seconds(2));
    m_bench.feed(run::event::Observed{asked});
    m_bench.feed(run::event::Observed{asked});
    EXPECT_EQ(m_bench.current().title.english(), QStringLiteral("Switch"));
}

TEST_F(Pace, AWaitDoesNotQuoteAPollFromBeforeItBegan)
{
    reach("Wait");
    const auto reasonAfterPollAt = [this](TimePoint askedAt) {
        auto polled = std::make_shared<ClusterSnapshot>(*m_bench.snapshot());
        const auto node =
            std::ranges::find(polled->nodes, *m_bench.current().node, &NodeRecord::id);
        node->error =
            makeError(ErrorKind::Protocol, kCannotAsk, Text::layout("Check the endpoint"));
        node->attemptedAt = askedAt;
        m_bench.feed(run::event::Observed{polled});
        return m_bench.state.live.memory.missing.english();
    };
    EXPECT_TRUE(reasonAfterPollAt(m_bench.state.stageSince - Seconds(1)).startsWith(u"Refreshing"));
    EXPECT_TRUE(reasonAfterPollAt(m_bench.now).contains(u"Check the endpoint"));
}

TEST_F(Pace, StabilisationCountsFromAPollThatBeganWithTheStep)
{
    reach("Wait");
    const SnapshotPtr asked = m_bench.snapshot();
    m_bench.wait(Millis(100));
    m_bench.feed(run::event::Observed{asked});
    EXPECT_TRUE(m_bench.state.live.memory.back.greenSince);
}

TEST_F(Pace, APollThatBeganEarlierDoesNotCount)
{
    reach("Wait");
    m_bench.wait(Millis(-1));
    const SnapshotPtr asked = m_bench.snapshot();
    m_bench.wait(Millis(100));
    m_bench.feed(run::event::Observed{asked});
    EXPECT_FALSE(m_bench.state.live.memory.back.greenSince);
}

TEST_F(Pace, ANodeIsPolledWhenItsStabilisationEnds)
{
    reach("Wait");
    m_bench.look();
    EXPECT_EQ(pauseMs(Seconds(1)), 3000);
    m_bench.wait(Millis(19'900));
    EXPECT_EQ(pauseMs(Seconds(1)), 100);
}

TEST_F(Pace, ANodeThatStaysAwayIsPolledEagerlyOnlyAtFirst)
{
    reach("Wait");
    m_bench.node(3).state = NodeState::NotReady;
    m_bench.look();
    EXPECT_EQ(pauseMs(Seconds(1)), 200);
    m_bench.wait(Seconds(5));
    EXPECT_EQ(pauseMs(Seconds(1)), 3000);
}

TEST_F(Pace, PollsSlowDownWhileEveryNodeIsInService)
{
    followJob("Backup");
    EXPECT_EQ(pauseMs(Millis(10)), 2000);
}

TEST_F(Pace, PollsSlowDownDuringAJobThatHasTakenANodeOut)
{
    followJob("Install");
    EXPECT_EQ(pauseMs(Millis(10)), 2000);
}

TEST_F(Pace, AStabilisingNodeIsPolledEverySecond)
{
    reach("Wait");
    m_bench.look();
    EXPECT_EQ(pauseMs(Millis(10)), 990);
}

TEST_F(Pace, ItsPeersArePolledEagerlyOnlyOnceTheAwaitedNodeHasAnswered)
{
    reach("Wait");
    const auto peerPause = [this] {
        const NodeRecord peer = *m_bench.snapshot()->node(m_bench.leader);
        return nextPollAt(m_bench.plan, m_bench.state, peer, m_bench.now) - m_bench.now;
    };
    m_bench.node(3).state = NodeState::NotReady;
    m_bench.lookWith([this](NodeRecord& node) {
        if (node.id == m_bench.current().node) {
            node.attemptedAt = m_bench.state.stageSince - Seconds(1);
        }
    });
    EXPECT_EQ(peerPause(), Seconds(2));
    m_bench.look();
    EXPECT_EQ(peerPause(), Millis(200));
    m_bench.node(3).state = NodeState::Ready;
    m_bench.look();
    EXPECT_EQ(peerPause(), Seconds(3));
}

TEST_F(Pace, OnlyAYoungJobOnAConnectedHostIsFollowedClosely)
{
    followJob("Install");
    EXPECT_EQ(followMs(Millis(0)), 50);
    EXPECT_EQ(followMs(Seconds(60)), 500);
    m_bench.node(3).answers = false;
    m_bench.look();
    EXPECT_EQ(followMs(Millis(0)), 500);
}

} // namespace
} // namespace quorate::service
