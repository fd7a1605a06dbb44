// SPDX-License-Identifier: GPL-3.0-or-later
// What the platform says of a real cluster while its nodes lose their power, their network or their
// etcd.
#include "tests/integration/kubernetes/LabPlatform.h"

namespace quorate::platform::kubernetes {
namespace {

using labtest::LabCut;
using labtest::LabProcess;
using quorum::Assessment;
using quorum::ClusterState;
using quorum::VoterReason;

/// Had the second node been etcd's leader, this holds only after an election.
bool isOnlySecondDown(const Assessment& a)
{
    return a.ready == 2 && a.verdictOf(nodeId(2))->state == quorum::VoterState::Down;
}

TEST_F(LabPlatform, AllWell)
{
    ASSERT_TRUE(lookUntil(isWhole));
    ASSERT_TRUE(seen().nodes[0].last);
    const Observation& first = *seen().nodes[0].last;
    const QString served = lab()
                               .get(1, QStringLiteral("/version"))
                               .json()
                               .value(QStringLiteral("gitVersion"))
                               .toString();
    EXPECT_EQ(QLatin1Char('v') + first.self.version.toString(), served);
    EXPECT_EQ(first.cluster.majority, std::optional(true));
    ASSERT_EQ(first.cluster.members.size(), 4u);
    EXPECT_TRUE(first.cluster.members[3].worker);
    EXPECT_TRUE(first.cluster.members[1].graceEndsAt.has_value());
    const Assessment a = assess();
    EXPECT_EQ(a.state, ClusterState::Quorate);
    EXPECT_EQ(a.margin, 1);
    EXPECT_TRUE(a.disagreements.empty()) << a.disagreements[0].text.english().toStdString();
    EXPECT_EQ(gate(2).verdict, quorum::Verdict::Yes) << gate(2).refusal.english().toStdString();
}

TEST_F(LabPlatform, OneOfThreePoweredOff)
{
    lab().off(3);
    ASSERT_NO_FATAL_FAILURE(expectSoonMissed(3, 2));
    EXPECT_EQ(assess().state, ClusterState::AtRisk);
    EXPECT_EQ(assess().margin, 0);
    if (verdict(3).reason != VoterReason::PeersSayDown) {
        EXPECT_TRUE(verdict(3).graceEndsAt.has_value()) << verdict(3).text.english().toStdString();
    }
    EXPECT_NE(gate(1).verdict, quorum::Verdict::Yes);
    EXPECT_NE(gate(2).verdict, quorum::Verdict::Yes);
    ASSERT_TRUE(lookUntil([](const Assessment& a) {
        return a.verdictOf(nodeId(3))->reason == VoterReason::PeersSayDown;
    }));
    lab().on(3);
    EXPECT_TRUE(lookUntil(isWhole));
}

// The same as a cut with us on the smaller side, as far as anybody here can tell.
TEST_F(LabPlatform, TwoOfThreePoweredOffIsNotKnownThoughTheLastStillAnswers)
{
    lab().off(2);
    lab().off(3);
    look();
    // Until readyz or etcd confirms the loss, the last node only counts as slow.
    EXPECT_NE(seen().nodes[0].last->cluster.majority, std::optional(true));
    EXPECT_NE(gate(1).verdict, quorum::Verdict::Yes);
    ASSERT_TRUE(lookUntil([](const Assessment& a) {
        return a.verdictOf(nodeId(1))->reason == VoterReason::NoMajority;
    }));
    EXPECT_TRUE(seen().nodes[0].isReachable()) << "it should still answer";
    EXPECT_EQ(assess().state, ClusterState::Unknown)
        << assess().sentence.text().english().toStdString();
    // Lists from its memory end a few seconds after the majority is gone; that it lives it goes on
    // saying.
    EXPECT_EQ(lab().get(1, QStringLiteral("/version")).status, 200)
        << "it should still serve something, or this test shows nothing";
    lab().on(2);
    lab().on(3);
    EXPECT_TRUE(lookUntil(isWhole));
}

TEST_F(LabPlatform, CutFromItsPeersButNotFromUs)
{
    lab().cut(3, LabCut::Peers);
    // Had it been the leader, the other two are without one until they have chosen: the truth of
    // that moment is "lost".
    ASSERT_TRUE(lookUntil([](const Assessment& a) {
        return a.verdictOf(nodeId(3))->reason == VoterReason::NoMajority && a.ready == 2
               && a.state == ClusterState::AtRisk;
    }));
    lab().mend(3, LabCut::Peers);
    EXPECT_TRUE(lookUntil(isWhole));
}

TEST_F(LabPlatform, CutFromUsButNotFromItsPeers)
{
    lab().cut(3, LabCut::Console);
    // Its peers may still report what they thought of it before the test.
    ASSERT_TRUE(lookUntil([](const Assessment& a) {
        return a.ready == 2 && a.verdictOf(nodeId(3))->reason == VoterReason::CannotReach;
    }));
    EXPECT_TRUE(verdict(3).text.english().contains(QStringLiteral("its peers")));
    lab().mend(3, LabCut::Console);
    EXPECT_TRUE(lookUntil(isWhole));
}

TEST_F(LabPlatform, OnlyEtcdStopped)
{
    lab().stop(2, LabProcess::Etcd);
    ASSERT_TRUE(lookUntil(isOnlySecondDown));
    EXPECT_TRUE(seen().nodes[1].isReachable());
    EXPECT_EQ(lab().readyCondition(2, 1), QStringLiteral("True")) << "its kubelet is well";
    lab().start(2, LabProcess::Etcd);
    EXPECT_TRUE(lookUntil(isWhole));
}

TEST_F(LabPlatform, AStandingEtcdIsNoMajorityEither)
{
    lab().freeze(2, LabProcess::Etcd);
    ASSERT_TRUE(lookUntil(isOnlySecondDown));
    lab().thaw(2, LabProcess::Etcd);
    EXPECT_TRUE(lookUntil(isWhole));
}

// The last of this file: the learner stays.
TEST_F(LabPlatform, ALearnerIsNoVoter)
{
    const QString added = lab().act({QStringLiteral("learner")});
    const NodeId learner{QStringLiteral("node-") + added};
    const auto asked = makeKubernetesPlatform(optionsFor(QStringLiteral("admin")));
    Result<Observation> seen = fail(cancelledError());
    ASSERT_TRUE(test::waitUntil(
        [&] {
            seen = test::waitFor(asked->observe(nodeId(1), {}), Millis(20'000));
            return seen && seen->viewOf(learner) && seen->viewOf(learner)->learner;
        },
        kSettled))
        << (seen ? std::string("no learner") : describe(seen.error()).english().toStdString());
    EXPECT_FALSE(seen->viewOf(learner)->voter);
    EXPECT_TRUE(seen->viewOf(nodeId(1))->voter);
    EXPECT_GT(seen->cluster.term, 0);
    EXPECT_TRUE(seen->cluster.leader.has_value());
    EXPECT_TRUE(seen->self.appliedIndex.has_value());
    ClusterSnapshot snapshot;
    for (const ClusterFileNode& node : nodes()) {
        NodeRecord record;
        record.id = node.id;
        record.name = node.name;
        record.address = node.address.host();
        auto answer = test::waitFor(asked->observe(node.id, {}), Millis(20'000));
        ASSERT_TRUE(answer) << describe(answer.error()).english().toStdString();
        record.last = *std::move(answer);
        snapshot.nodes.push_back(std::move(record));
    }
    const Assessment a = quorum::assess(snapshot, now());
    EXPECT_EQ(a.voters, 3);
    EXPECT_EQ(a.verdictOf(learner), nullptr);
    EXPECT_EQ(a.leader, seen->cluster.leader);
}

} // namespace
} // namespace quorate::platform::kubernetes
