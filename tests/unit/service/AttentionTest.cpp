// SPDX-License-Identifier: GPL-3.0-or-later
// A node that a run took out and nobody brought back needs a person.
#include "core/service/alert/Attention.h"

#include "core/base/Overload.h"
#include "core/service/alert/AlertNews.h"
#include "core/service/alert/DueAlerts.h"
#include "core/service/alert/NodeNeeds.h"
#include "tests/fixtures/FixtureServices.h"
#include "tests/support/Test.h"

#include <algorithm>
#include <set>
#include <span>

namespace quorate::service {
namespace {

using test::text;

class LeftOut : public testing::Test {
protected:
    /// A run of all three nodes that has ended and left node-2 out.
    [[nodiscard]] static run::RunView endedRun()
    {
        run::RunView view;
        view.id = RunId{text("7f3a")};
        view.cluster = fixtures::gatewayProd().identity;
        view.order = {NodeId{text("node-3")}, NodeId{text("node-2")}, NodeId{text("node-1")}};
        view.phase = run::RunPhase::Failed;
        view.nodeOut = NodeId{text("node-2")};
        return view;
    }
    void showNode(NodeState state, bool cordoned)
    {
        ClusterStatus status = fixtures::gatewayProd();
        auto snapshot = std::make_shared<ClusterSnapshot>(*status.snapshot);
        for (NodeRecord& record : snapshot->nodes) {
            if (record.id.value == text("node-2")) {
                record.last->self.state = state;
                record.last->self.cordoned = cordoned;
            }
        }
        status.snapshot = snapshot;
        clusters.at(0).setStatus(status);
        attention.look();
    }
    [[nodiscard]] const Need* need() const
    {
        const auto& needs = attention.needs();
        const auto found = std::ranges::find(needs, text("resume:node-2"), &Need::target);
        return found == needs.end() ? nullptr : &*found;
    }

    ManualClock clock{fixtures::sceneTime()};
    fixtures::FixtureRegistry clusters{{fixtures::gatewayProd()}};
    fixtures::FixtureRunService runs;
    Attention attention{clusters, runs, clock};
};

TEST(StoppedRun, WaitsSinceItPausedAndNotSinceItsStepBegan)
{
    run::RunView view = fixtures::runPausedWrongVersion();
    view.pausedAt = fixtures::sceneTime() + Seconds(47);
    EXPECT_EQ(stoppedRunNeed(view, view.attention.value()).since, view.pausedAt);
}

TEST(StoppedRun, AnOutageComesFirstAndIsAnErrorButTheSameStop)
{
    const run::RunView view = fixtures::runPausedWrongVersion();
    run::Attention stop = view.attention.value();
    const Need calm = stoppedRunNeed(view, stop);
    stop.unserved = run::Unserved{};
    const Need urgent = stoppedRunNeed(view, stop);
    EXPECT_EQ(urgent.title.english(), u"Users are not served. "_s + calm.title.english());
    EXPECT_EQ(urgent.severity, Severity::Error);
    EXPECT_EQ(eventOf(urgent), eventOf(calm));
}

TEST_F(LeftOut, NeedsAPersonUntilItTakesWorkAgain)
{
    runs.add(endedRun());
    EXPECT_EQ(need(), nullptr) << "it came back by itself";
    for (const bool cordoned : {true, false}) {
        showNode(cordoned ? NodeState::Ready : NodeState::Drained, cordoned);
        ASSERT_NE(need(), nullptr) << cordoned;
        EXPECT_EQ(need()->title, text("node-2 is out of service"));
        showNode(NodeState::Ready, false);
        EXPECT_EQ(need(), nullptr) << cordoned;
    }
}

TEST_F(LeftOut, IsNotSaidOfWhatAPersonOrARunUnderWayHoldsOut)
{
    showNode(NodeState::Drained, false);
    EXPECT_EQ(need(), nullptr) << "somebody drained it, and knows";
    auto view = endedRun();
    view.phase = run::RunPhase::Running;
    runs.add(view);
    EXPECT_EQ(need(), nullptr) << "the run brings it back";
}

TEST_F(LeftOut, AlsoByARunThatCouldNotBeReadAndWasGivenUp)
{
    runs.givenUp = true;
    showNode(NodeState::Drained, true);
    EXPECT_NE(need(), nullptr);
}

class ThreeClusters : public testing::Test {
protected:
    ThreeClusters()
    {
        attention.addSource([this](const ClusterId& id) {
            asked.insert(id);
            const ClusterService* cluster = clusters.service(id);
            return cluster != nullptr ? nodeNeeds(*cluster->status(), timeline, clock.now())
                                      : std::vector<Need>();
        });
    }
    /// All publish their status every 2 s, with this error on each node. Returns the alerts.
    std::vector<Need> watchFor(Millis time, const std::optional<Error>& error)
    {
        for (const TimePoint end = clock.now() + time; clock.now() < end;) {
            clock.advance(Seconds(2));
            for (int index = 0; index < 3; ++index) {
                ClusterStatus status = *clusters.at(index).status();
                auto snapshot = std::make_shared<ClusterSnapshot>(*status.snapshot);
                for (NodeRecord& record : snapshot->nodes) {
                    record.error = error;
                    record.last->observedAt = error ? record.last->observedAt : clock.now();
                }
                status.snapshot = snapshot;
                status.assessment = quorum::assess(*snapshot, clock.now());
                status.connection =
                    error ? ConnectionState::Disconnected : ConnectionState::Connected;
                clusters.at(index).setStatus(status);
            }
        }
        return due.among(attention.needs(), clock);
    }

    ManualClock clock{fixtures::sceneTime()};
    fixtures::FixtureRegistry clusters{
        {fixtures::gatewayProd(), fixtures::hostAccess(), fixtures::shopKube()}};
    fixtures::FixtureRunService runs;
    Timeline timeline{clusters, runs, clock, {}};
    Attention attention{clusters, runs, clock};
    DueAlerts due;
    std::set<ClusterId> asked;
};

TEST_F(ThreeClusters, AStatusOfOneCostsNoLookAtTheOthers)
{
    asked.clear();
    clusters.at(0).setStatus(fixtures::gatewayProdLost());
    const ClusterId lost = clusters.at(0).status()->identity.id;
    EXPECT_EQ(asked, (std::set{ClusterId(), lost}));
    EXPECT_EQ(attention.needs().at(0).cluster, lost);
    const std::vector<Need> needs = attention.needs();
    attention.look();
    EXPECT_EQ(attention.needs(), needs);
}

TEST_F(ThreeClusters, AnOverloadIsOneAlertOnceItLastsAndNoOutage)
{
    EXPECT_THAT(watchFor(Seconds(2), overloadError()), testing::IsEmpty());
    EXPECT_THAT(watchFor(Seconds(30), std::nullopt), testing::IsEmpty());
    const std::vector<Need> alerts = watchFor(Seconds(120), overloadError());
    ASSERT_EQ(alerts.size(), 1U);
    EXPECT_EQ(alerts.front().title, overloadError().message);
    EXPECT_EQ(attention.needs(), alerts);
    EXPECT_EQ(timeline.outageOf(clusters.clusters().front(), {})->state, text("unknown"));
    EXPECT_EQ(watchFor(Seconds(10), std::nullopt), alerts) << "it may only be a pause";
    EXPECT_THAT(watchFor(Seconds(20), std::nullopt), testing::IsEmpty());
}

TEST_F(ThreeClusters, AnOverloadHidesNoNodeThatItsPeersReportAsDown)
{
    ClusterStatus status = *clusters.at(0).status();
    auto snapshot = std::make_shared<ClusterSnapshot>(*status.snapshot);
    NodeRecord& dead = snapshot->nodes.back();
    dead.error = overloadError();
    dead.failingSince = clock.now();
    for (int polls = 0; polls < 300; ++polls) {
        clock.advance(Seconds(2));
        for (NodeRecord& peer : std::span(snapshot->nodes).first(snapshot->nodes.size() - 1)) {
            peer.last->observedAt = clock.now();
            std::ranges::find(peer.last->cluster.members, dead.id, &PeerView::id)->state =
                PeerState::Down;
        }
        status.snapshot = std::make_shared<ClusterSnapshot>(*snapshot);
        status.assessment = quorum::assess(*snapshot, clock.now());
        clusters.at(0).setStatus(status);
    }
    const std::vector<Need> needs = nodeNeeds(status, timeline, clock.now());
    ASSERT_EQ(needs.size(), 1U);
    EXPECT_EQ(needs.front().title.english(), dead.name + text(" is down"));
}

TEST(CannotAsk, IsUnknownInTheHistoryAndTheAlerts)
{
    ManualClock clock{fixtures::sceneTime()};
    ClusterStatus status = fixtures::gatewayProd();
    fixtures::FixtureRegistry clusters{{status}};
    const fixtures::FixtureRunService runs;
    Timeline timeline(clusters, runs, clock, {});
    auto snapshot = std::make_shared<ClusterSnapshot>(*status.snapshot);
    for (NodeRecord& record : snapshot->nodes) {
        record.error = makeError(ErrorKind::Protocol, kCannotAsk, text("Set cert-file"));
    }
    status.snapshot = snapshot;
    status.assessment = quorum::assess(*snapshot, clock.now());
    status.connection = ConnectionState::Disconnected;
    clusters.at(0).setStatus(status);
    for (int polls = 0; polls < 60; ++polls) {
        clock.advance(Seconds(2));
        clusters.at(0).setStatus(status);
    }
    for (const NodeId& node : {NodeId{}, snapshot->nodes.front().id}) {
        const Outage* outage = timeline.outageOf(status.identity.id, node);
        ASSERT_NE(outage, nullptr);
        EXPECT_THAT(textOf(*outage, clock.now()).english().toStdString(),
                    testing::HasSubstr("has been unknown"));
    }
    const std::vector<Need> needs = nodeNeeds(status, timeline, clock.now());
    ASSERT_EQ(needs.size(), 1U);
    EXPECT_EQ(needs.front().text.english(), text("Set cert-file."));
    EXPECT_TRUE(isAlert(needs.front()));
}

TEST(LockedOut, OfOneNodeIsAnAlertWithItsCauseInProductionOnly)
{
    for (const ErrorKind kind : {ErrorKind::Unauthorized, ErrorKind::Tls}) {
        ManualClock clock{fixtures::sceneTime()};
        ClusterStatus status = fixtures::gatewayProd();
        fixtures::FixtureRegistry clusters{{status}};
        const fixtures::FixtureRunService runs;
        const Timeline timeline(clusters, runs, clock, {});
        auto snapshot = std::make_shared<ClusterSnapshot>(*status.snapshot);
        snapshot->nodes.back().error = makeError(kind, text("any"), text("The key has changed"));
        snapshot->nodes.back().failingSince = clock.now();
        status.snapshot = snapshot;
        status.assessment = quorum::assess(*snapshot, clock.now());
        status.connection = ConnectionState::Partly;
        clusters.at(0).setStatus(status);
        EXPECT_THAT(nodeNeeds(status, timeline, clock.now()), testing::IsEmpty());
        for (int polls = 0; polls < 40; ++polls) {
            clock.advance(Seconds(2));
            clusters.at(0).setStatus(status);
        }
        const std::vector<Need> needs = nodeNeeds(status, timeline, clock.now());
        ASSERT_EQ(needs.size(), 1U);
        EXPECT_EQ(needs.front().kind, Need::Kind::Access);
        EXPECT_EQ(needs.front().text.english(), text("The key has changed."));
        status.identity.environment = Environment::Test;
        EXPECT_THAT(nodeNeeds(status, timeline, clock.now()), testing::IsEmpty());
    }
}

} // namespace
} // namespace quorate::service
