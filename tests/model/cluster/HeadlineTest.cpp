// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/Test.h"

#include "core/domain/OwnWords.h"
#include "core/quorum/Service.h"
#include "core/service/progress/Headline.h"
#include "core/service/recovery/Trouble.h"
#include "tests/fixtures/FixtureServices.h"

namespace quorate::service {
namespace {

enum HostState : std::uint8_t { Up, Refusing, Stopped, Silent, HostStates };

/// The first node leads.
ClusterStatus statusWith(const ClusterIdentity& cluster, const std::vector<int>& states)
{
    std::vector<fixtures::NodeFixture> nodes;
    nodes.reserve(states.size());
    for (const int state : states) {
        nodes.push_back({.name = u"db-%1"_s.arg(nodes.size() + 1),
                         .state = state == Stopped ? NodeState::NotReady : NodeState::Ready,
                         .leader = nodes.empty() && state != Stopped,
                         .reachable = state != Silent});
    }
    ClusterStatus status = fixtures::makeStatus(cluster, nodes);
    auto snapshot = std::make_shared<ClusterSnapshot>(*status.snapshot);
    for (std::size_t at = 0; at < states.size(); ++at) {
        if (auto& seen = snapshot->nodes[at].last) {
            seen->self.service.serving = states[at] == Up;
            if (at == 0) {
                seen->self.facts[kServingWords] = u"Accepting writes on {nodes}"_s;
            }
        }
    }
    status.snapshot = snapshot;
    status.assessment = quorum::assess(*snapshot, status.assessedAt);
    return status;
}

TEST(Headline, StartsWithTheServiceInItsOwnWords)
{
    const auto said = [](const std::vector<int>& states) {
        return headlineOf(statusWith(fixtures::proxyPair().identity, states))
            .text()
            .english()
            .toStdString();
    };
    EXPECT_EQ(said({Up, Up}), "Accepting writes on db-1. Survives 1 failure.");
    EXPECT_THAT(said({Up, Stopped}),
                testing::AllOf(testing::StartsWith("Accepting writes on db-1."),
                               testing::HasSubstr("db-2 is not ready.")));
    EXPECT_THAT(said({Stopped, Stopped}), testing::StartsWith("Users are not served."));
}

TEST(Headline, NeverPromisesMoreThanTheHostsShow)
{
    for (int code = 0; code < HostStates * HostStates * HostStates; ++code) {
        const std::vector states{code % HostStates, code / HostStates % HostStates,
                                 code / HostStates / HostStates};
        const ClusterStatus status = statusWith(fixtures::proxyPair().identity, states);
        const Headline headline = headlineOf(status);
        const QString said = headline.text().english();
        SCOPED_TRACE(testing::PrintToString(states) + ": " + said.toStdString());
        EXPECT_EQ(said.startsWith(u"Accepting") || said.startsWith(u"Users are served")
                      || said.startsWith(u"The cluster is up"),
                  states[0] == Up);
        EXPECT_TRUE(!said.contains(u"Survives") || std::ranges::count(states, Up) > 1);
        EXPECT_EQ(headline.state == quorum::ClusterState::Quorate, code == 0);
        EXPECT_EQ(mainTrouble(status, {}).has_value(), code != 0);
    }
}

TEST(Headline, DoesNotCountOnTheRoleOfANodeThatARunHasTaken)
{
    ClusterStatus status = statusWith(fixtures::proxyPair().identity, {Up, Up, Stopped});
    auto view = std::make_shared<run::RunView>();
    view->nodeOut = status.snapshot->nodes.back().id;
    EXPECT_TRUE(headlineOf(status, view).rest.english().contains(u"Survives"));
    auto snapshot = std::make_shared<ClusterSnapshot>(*status.snapshot);
    if (auto& seen = snapshot->nodes.back().last) {
        seen->self.roles.append(u"etcd member"_s);
    }
    status.snapshot = snapshot;
    EXPECT_FALSE(headlineOf(status, view).rest.english().contains(u"Survives"));
}

TEST(Headline, DoesNotContradictTheProbeOfAStoppedRun)
{
    ClusterStatus status = statusWith(fixtures::proxyPair().identity, {Up, Up});
    auto view = std::make_shared<run::RunView>();
    view->phase = run::RunPhase::Paused;
    view->attention.emplace();
    view->probe = {u"Reads"_s, {{status.assessedAt - Seconds(5), status.assessedAt, false}}};
    EXPECT_EQ(headlineOf(status, view).head.english(), u"Users are not served"_s);
    status.assessedAt += Seconds(60);
    EXPECT_EQ(headlineOf(status, view).state, quorum::ClusterState::Quorate);
}

TEST(Headline, AssumesAnOutageIfNoRespondingNodeServes)
{
    const ClusterStatus status =
        statusWith(fixtures::proxyPair().identity, {Silent, Silent, Stopped});
    EXPECT_EQ(headlineOf(status).state, quorum::ClusterState::Lost);
    EXPECT_THAT(headlineOf(status).text().english().toStdString(),
                testing::StartsWith("Assume that users are not served. No responding node"));
}

TEST(Trouble, DoesNotBlameANodeThatOnlySuffersFromTheCause)
{
    const ClusterStatus status =
        statusWith(fixtures::proxyPair().identity, {Silent, Stopped, Stopped});
    WayOut start;
    start.cause.nodes = {status.snapshot->nodes[1].id};
    EXPECT_THAT(
        mainTrouble(status, {start}).value_or(Trouble()).title.english().toStdString(),
        testing::AllOf(testing::HasSubstr("db-2"), testing::Not(testing::HasSubstr("db-3"))));
}

TEST(Trouble, ALatePollIsNoCauseForARepair)
{
    ClusterStatus status = statusWith(fixtures::proxyPair().identity, {Up, Up, Up});
    auto snapshot = std::make_shared<ClusterSnapshot>(*status.snapshot);
    if (auto& seen = snapshot->nodes.back().last) {
        seen->observedAt -= std::chrono::minutes(5);
    }
    status.snapshot = snapshot;
    status.assessment = quorum::assess(*snapshot, status.assessedAt);
    ASSERT_EQ(std::ranges::count(status.assessment.service.problems, QString(quorum::kNotReady),
                                 &quorum::Problem::id),
              1);
    EXPECT_FALSE(causesIn(status).contains(quorum::kNotReady));
}

} // namespace
} // namespace quorate::service
