// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/base/PackedJson.h"
#include "core/domain/ClusterSize.h"
#include "core/run/SnapshotJson.h"
#include "core/service/runner/RunPolls.h"
#include "tests/support/Test.h"
#include "tests/unit/run/RunPlans.h"
#include "tests/unit/runner/ManualTime.h"

#include <QJsonDocument>

#include <random>

namespace quorate::service {
namespace {

/// All nodes but the first are workers, and every poll is answered a millisecond later than the one
/// before.
class ManyNodes : public testing::Test {
protected:
    static constexpr int kNodes = 100;

    ManyNodes()
    {
        m_bench.start();
        m_time.clock.set(m_bench.now);
    }
    void answerLater(const NodeId& node, const RunPolls::Answered& answered)
    {
        Observation seen{.node = node};
        seen.self.state = NodeState::Ready;
        seen.self.voter = node == m_bench.leader;
        m_time.scheduler()(Millis(1 + m_unanswered++), [this, answered, seen] {
            --m_unanswered;
            answered(seen);
        });
        ++m_polls[node];
    }
    void pass(Millis time)
    {
        const TimePoint end = m_time.clock.now() + time;
        while (m_time.clock.now() < end && m_time.next()) {
        }
    }

    test::RunBench m_bench{test::primaryPlan(kNodes)};
    test::ManualTime m_time;
    std::map<NodeId, int> m_polls;
    int m_unanswered = 0;
    std::vector<SnapshotPtr> m_reports;
    RunPolls m_poller{{m_time.clock, m_bench.plan, m_bench.state, m_time.scheduler(),
                       [this](const NodeId& node, const auto& done) { answerLater(node, done); },
                       [this](const SnapshotPtr& seen) { m_reports.push_back(seen); }},
                      [this] {
                          std::vector<NodeRecord> nodes;
                          nodes.reserve(kNodes);
                          for (const NodeId& node : m_bench.plan.order) {
                              nodes.push_back({.id = node});
                          }
                          return nodes;
                      }()};
};

TEST_F(ManyNodes, ARoundOfPollsIsJudgedOnceAndWithoutDelay)
{
    m_poller.pollNow();
    pass(Millis(kNodes));
    ASSERT_EQ(m_reports.size(), 1U);
    EXPECT_TRUE(std::ranges::all_of(m_reports.front()->nodes, &NodeRecord::isReachable));
}

TEST_F(ManyNodes, WorkersThatNoStepWaitsForGetOnlyRoutinePolls)
{
    constexpr Millis kWatched = Seconds(30);
    const auto wait = std::ranges::find(m_bench.plan.steps, procedure::StepKind::WaitBack,
                                        &procedure::PlanStep::kind);
    m_bench.state.steps.at(std::size_t(wait - m_bench.plan.steps.begin())).startedAt = m_bench.now;
    m_poller.pollNow();
    pass(kWatched);
    const NodeId idle = m_bench.plan.order.at(kNodes / 2);
    EXPECT_LE(m_polls[idle], 1 + kWatched / routinePollInterval(kNodes));
    EXPECT_GE(m_polls[idle], kWatched / m_bench.plan.policy.freshnessMax + 1);
    EXPECT_GT(m_polls[*wait->node], m_polls[idle]);
    EXPECT_GT(m_polls[m_bench.leader], m_polls[idle]);
    EXPECT_LE(std::ssize(m_reports), 2 + kWatched / collectingTime(kNodes));
}

TEST_F(ManyNodes, TheJournalHoldsTheirSnapshotCompressed)
{
    const SnapshotPtr snapshot = m_bench.snapshot();
    const QJsonObject stored = run::toJson(*snapshot);
    const QJsonObject plain = unpackedJson(stored).value();
    EXPECT_LT(10 * QJsonDocument(stored).toJson().size(), QJsonDocument(plain).toJson().size());
    EXPECT_TRUE(run::snapshotFromJson(stored).value() == *snapshot);
    EXPECT_TRUE(run::snapshotFromJson(plain).value() == *snapshot);
}

TEST(BoundVariables, AreThoseThatTheScriptMentions)
{
    const Variables available{{u"a"_s, {}}, {u"ab"_s, {}}, {u"a_1"_s, {}}, {u"b"_s, {}}};
    const QString letters = u"$${}ab_1 ä"_s;
    std::mt19937 random(1); // NOLINT(bugprone-random-generator-seed): the same scripts in every run
    for (int round = 0; round < 2000; ++round) {
        act::Command command;
        for (int length = 0; length < 8; ++length) {
            command.run.text += letters.at(qsizetype(random() % 10));
        }
        command.bind(available);
        for (const auto& [name, value] : available) {
            EXPECT_EQ(command.variables.contains(name), mentionsVariable(command.run.text, name))
                << command.run.text.toStdString();
        }
    }
}

} // namespace
} // namespace quorate::service
