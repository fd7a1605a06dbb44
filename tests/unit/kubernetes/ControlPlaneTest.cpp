// SPDX-License-Identifier: GPL-3.0-or-later
// Control planes that are not three identical nodes: etcd on its own nodes, or run by a provider.
#include "core/domain/ControlPlane.h"

#include "core/platform/kubernetes/Discover.h"
#include "core/platform/kubernetes/observe/EtcdOnly.h"
#include "core/quorum/Quorum.h"
#include "tests/support/Test.h"
#include "tests/unit/kubernetes/NodeList.h"
#include "tests/unit/kubernetes/NodeSamples.h"

namespace quorate::platform::kubernetes {
namespace {

using test::text;

/// node-1 serves the API, node-1 to node-3 run etcd, node-4 is a worker.
std::vector<NodeObject> splitNodes()
{
    std::vector<NodeObject> nodes;
    for (int number = 1; number <= 4; ++number) {
        nodes.push_back(samples::readyNode(number));
        nodes.back().kubeletVersion = text("v1.33.4+k3s1");
        nodes.back().marks[text(number < 4 ? "node-role.kubernetes.io/etcd" : "k3s.io/x")];
    }
    nodes.front().marks[text("node-role.kubernetes.io/control-plane")];
    return nodes;
}

ServerAnswers answersAbout(const std::vector<NodeObject>& nodes)
{
    ServerAnswers answers = samples::threeNodes(samples::kNow);
    answers.nodes = nodeList(nodes);
    answers.hints.apiServers = {text("192.0.2.9")};
    answers.votersKnown = false;
    return answers;
}

ClusterSnapshot snapshotWith(const std::vector<Result<Observation>>& answers)
{
    ClusterSnapshot snapshot;
    for (const Result<Observation>& seen : answers) {
        snapshot.nodes.push_back({.id = seen.value().node, .address = text("a"), .last = *seen});
    }
    return snapshot;
}

quorum::Verdict workerDrain(const ClusterSnapshot& snapshot)
{
    return quorum::decideLeave(snapshot, samples::kNow,
                               {.leaving = NodeId{text("node-4")}, .drainOnly = true})
        .verdict;
}

TEST(EtcdOnlyNodes, AreFoundCountedAndDoNotBlockAWorkersDrain)
{
    const ServerAnswers told = answersAbout(splitNodes());
    const auto found = clusterFrom(*told.nodes, {}, 6443, QUrl(text("https://api.example")), {});
    ASSERT_EQ(found.nodes.size(), 3U);
    EXPECT_EQ(found.nodes[2].address, QUrl(text("https://10.0.0.3:2379")));
    const ClusterSnapshot snapshot =
        snapshotWith({merge(told), mergeEtcdOnly(text("node-2"), {}, told, samples::kNow),
                      mergeEtcdOnly(text("node-3"), {}, told, samples::kNow)});
    EXPECT_EQ(quorum::assess(snapshot, samples::kNow).ready, 3);
    EXPECT_EQ(workerDrain(snapshot), quorum::Verdict::Yes);
}

TEST(EtcdOnlyNodes, AreNotCalledReadyWithoutEvidence)
{
    std::vector<NodeObject> nodes = splitNodes();
    nodes[1].conditions[0].status.reset();
    nodes[2].conditions.push_back({text("EtcdIsVoter"), false, text("Unhealthy"), {}, {}});
    ServerAnswers told = answersAbout(nodes);
    for (const char* name : {"node-2", "node-3"}) {
        const Observation seen = mergeEtcdOnly(text(name), {}, told, samples::kNow).value();
        EXPECT_EQ(seen.self.state, NodeState::NotReady) << name;
        EXPECT_TRUE(seen.self.voter) << "an unhealthy member still counts for the majority";
    }
    told = answersAbout(splitNodes());
    told.quorum = QuorumRead::NoMajority;
    EXPECT_EQ(mergeEtcdOnly(text("node-2"), {}, told, samples::kNow).value().self.state,
              NodeState::Unrecognised);
    EtcdAnswers silent;
    silent.trouble = makeError(ErrorKind::Timeout, text("answer-timeout"), {});
    told.anyEtcdAnswered = true;
    EXPECT_FALSE(mergeEtcdOnly(text("node-2"), silent, told, samples::kNow));
}

TEST(ManagedCluster, NeedsEvidenceThatNoNodeServesTheApi)
{
    const NodeList workers = nodeList({samples::readyNode(4)});
    const QUrl server(text("https://api.example"));
    EXPECT_TRUE(clusterFrom(*workers, {}, 443, server, text("v1.33.1")).nodes.empty());
    EXPECT_EQ(clusterFrom(*workers, {}, 443, server, text("v1.33.1-eks-5d4a3")).nodes.size(), 1U);
    const auto found = clusterFrom(*workers, {text("192.0.2.9")}, 443, server, {});
    ASSERT_EQ(found.nodes.size(), 1U);
    EXPECT_EQ(found.nodes[0].id.value, kManagedNode);
    EXPECT_EQ(found.nodes[0].address, server);
}

TEST(ManagedCluster, ShowsTheProvidersControlPlaneAndLetsWorkersBeDrained)
{
    ServerAnswers answers = answersAbout({samples::readyNode(4)});
    answers.node = kManagedNode;
    const ClusterSnapshot snapshot = snapshotWith({asManaged(merge(answers))});
    const quorum::Assessment assessment = quorum::assess(snapshot, samples::kNow);
    EXPECT_EQ(assessment.state, quorum::ClusterState::Quorate);
    EXPECT_EQ(assessment.sentence.head, text("The provider's control plane is ready"));
    EXPECT_EQ(workerDrain(snapshot), quorum::Verdict::Yes);
}

TEST(VotersMark, ChangesWithTheControlPlaneAndWithNothingElse)
{
    std::vector<NodeObject> nodes = splitNodes();
    const auto mark = [&nodes] { return merge(answersAbout(nodes)).self.facts.at(kVotersMark); };
    const QString before = mark();
    nodes.pop_back();
    nodes[1].unschedulable = true;
    nodes[2].conditions[0].status.reset();
    EXPECT_EQ(mark(), before);
    nodes[2].meta.uid = text("a new machine with the old name");
    EXPECT_NE(mark(), before);
}

} // namespace
} // namespace quorate::platform::kubernetes
