// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/ui/sandbox/LiveWindow.h"

#include "ui/common/widget/QuorumBanner.h"

namespace quorate::ui {
namespace {

class LiveTruth : public LiveWindow {
protected:
    QuorumBanner& banner() { return *window().findChild<QuorumBanner*>(); }
    const quorum::Assessment& assessment() { return service()->status()->assessment; }
    bool isReady(const QString& node)
    {
        const auto* verdict = assessment().verdictOf(NodeId{node});
        return verdict != nullptr && verdict->state == quorum::VoterState::Ready;
    }
    bool isDown(const QString& node)
    {
        const auto* verdict = assessment().verdictOf(NodeId{node});
        return verdict != nullptr && verdict->state == quorum::VoterState::Down;
    }
    /// Of the node that is off: what one of its peers says.
    bool peersSayDown(const QString& node)
    {
        return cluster().node(1).memberState(node) == QLatin1String("down")
               || cluster().node(2).memberState(node) == QLatin1String("down");
    }
};

TEST_F(LiveTruth, AKilledNodeIsToldAtOnceAndCalledDownOnlyWhenItsPeersSaySo)
{
    const QString node = QStringLiteral("node-3");
    openProgram();
    connectCluster();
    cluster().power(3, "off");
    const TimePoint off = SystemClock().now();
    ASSERT_TRUE(test::waitUntil(
        [&] {
            if (!(service()->status()->snapshot->nodes.at(2).attemptedAt > off)) {
                return false; // on a busy machine, its own last answer can be "no majority"
            }
            EXPECT_FALSE(isReady(node)) << "the first poll must show it";
            const bool down = isDown(node);
            if (down) { // asked afterwards: a word once given is kept while the node is off
                EXPECT_TRUE(peersSayDown(node));
            }
            return !isReady(node) && banner().sentence().contains(node);
        },
        kStepLimit))
        << banner().sentence().toStdString();
    EXPECT_NE(banner().text().tone, Tone::Ok);
    ASSERT_TRUE(test::waitUntil([&] { return isDown(node); }, kStepLimit));
    EXPECT_TRUE(peersSayDown(node));
}

TEST_F(LiveTruth, WithEveryNodeGoneNothingOnTheScreenSaysThatAllIsWell)
{
    openProgram();
    connectCluster();
    EXPECT_EQ(banner().text().tone, Tone::Ok);
    const QString well = banner().sentence();
    for (const int node : {1, 2, 3}) {
        cluster().power(node, "off");
    }
    ASSERT_TRUE(test::waitUntil(
        [&] {
            return assessment().ready == 0 && assessment().state == quorum::ClusterState::Unknown;
        },
        kStepLimit))
        << banner().sentence().toStdString();
    ASSERT_TRUE(test::waitUntil([&] { return banner().text().tone == Tone::Unknown; }, kStepLimit));
    const QString shown = everyTextOf(window());
    EXPECT_FALSE(shown.contains(well)) << well.toStdString();
    EXPECT_TRUE(banner().sentence().contains(QStringLiteral("The state of the cluster is unknown")))
        << banner().sentence().toStdString();
}

} // namespace
} // namespace quorate::ui
