// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/run/HostChecks.h"
#include "tests/unit/runner/RunnerFixture.h"

namespace quorate::test {
namespace {

using procedure::Inspection;

/// An upgrade of three nodes from a repository. An inspection takes a second.
class SurveyOfHosts : public RunnerTest {
protected:
    SurveyOfHosts()
    {
        plan.package.reset();
        plan.targetPackage = u"14.2-2"_s;
        m_runner = std::make_unique<service::Runner>(
            service::Runner::Options{
                .platform = platform,
                .journal = journal,
                .clock = time.clock,
                .scheduler = time.scheduler(),
                .nodes = {},
                .package = {},
                .inspect = [this](const auto& request, const auto&) { return inspect(request); }},
            plan, RunId{u"r1"_s});
    }
    Async<Inspection> inspect(const procedure::InspectionRequest& request)
    {
        m_asked.push_back(request);
        m_askedAt.push_back(time.clock.now());
        Inspection found;
        if (request.node == m_broken) {
            found.checks.push_back({.id = u"disk"_s,
                                    .severity = Severity::Error,
                                    .outcome = procedure::CheckOutcome::Failed,
                                    .node = request.node});
        }
        const auto resolver = std::make_shared<Resolver<Inspection>>();
        time.scheduler()(Seconds(1), [resolver, found] { resolver->resolve(found); });
        return resolver->future();
    }
    void driveToFirstAct()
    {
        drive(*m_runner, [this] { return m_runner->state().nodeOut.has_value(); });
    }
    [[nodiscard]] auto timesAsked(const NodeId& node) const
    {
        return std::ranges::count(m_asked, node, &procedure::InspectionRequest::node);
    }

    std::unique_ptr<service::Runner> m_runner;
    std::vector<procedure::InspectionRequest> m_asked;
    std::vector<TimePoint> m_askedAt;
    NodeId m_broken;
};

TEST_F(SurveyOfHosts, TheOthersAreInspectedTogetherAndTheFirstOneLastAndAlone)
{
    ASSERT_TRUE(m_runner->start({}, u"ops"_s));
    driveToFirstAct();
    ASSERT_EQ(m_asked.size(), 3U);
    EXPECT_EQ(m_askedAt[0], m_askedAt[1]);
    EXPECT_EQ(m_asked[0].variables.at(run::kCheckRound), m_asked[1].variables.at(run::kCheckRound));
    EXPECT_EQ(m_asked[2].node, plan.order.front());
    EXPECT_GT(m_askedAt[2], m_askedAt[1]);
    EXPECT_FALSE(m_asked[2].variables.contains(run::kCheckRound));
}

TEST_F(SurveyOfHosts, AfterAPauseNoEarlierResultCounts)
{
    m_broken = plan.order.back();
    ASSERT_TRUE(m_runner->start({}, u"ops"_s));
    driveToFirstAct();
    ASSERT_EQ(m_runner->state().phase, run::RunPhase::Paused);
    EXPECT_EQ(timesAsked(plan.order[1]), 1);

    m_broken = plan.order[1];
    ASSERT_TRUE(m_runner->command(run::RunCommand::Resume, u"ops"_s));
    driveToFirstAct();
    EXPECT_EQ(m_runner->state().phase, run::RunPhase::Paused);
    EXPECT_EQ(m_runner->state().watch.asked, m_broken);
    EXPECT_FALSE(m_runner->state().nodeOut);
}

} // namespace
} // namespace quorate::test
