// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/quorum/NodeReason.h"

#include "tests/fixtures/StoppedEtcd.h"
#include "tests/support/Test.h"

namespace quorate::quorum {
namespace {

std::string reasonsIn(const ClusterSnapshot& snapshot)
{
    const Assessment assessment = assess(snapshot, fixtures::sceneTime());
    QStringList names;
    for (const NodeRecord& node : snapshot.nodes) {
        names.append(nodeReasonOf(snapshot, assessment, node, assessment.verdictOf(node.id))
                         .label.name.english());
    }
    return names.join(u'|').toStdString();
}

void changeNode(ClusterSnapshot& snapshot, std::size_t at, void (*change)(NodeSelf&))
{
    if (auto& seen = snapshot.nodes.at(at).last) {
        change(seen->self);
    }
}

TEST(NodeReason, TellsStoppedFromRunningAndUnreachable)
{
    EXPECT_EQ(reasonsIn(*fixtures::stoppedEtcd(true).snapshot),
              "Service stopped|Service stopped|Unreachable");
    ClusterSnapshot snapshot = *fixtures::etcdWithoutQuorum().snapshot;
    EXPECT_EQ(reasonsIn(snapshot), "Service stopped|Service stopped|Running without quorum");
    changeNode(snapshot, 0, [](NodeSelf& self) { self.facts[u"symptom:starting"_s] = u"true"_s; });
    changeNode(snapshot, 2, [](NodeSelf& self) { self.state = NodeState::Ready; });
    EXPECT_EQ(reasonsIn(snapshot), "Starting|Service stopped|Running without quorum");
}

TEST(NodeReason, DoesNotBlameQuorumIfAMajorityRuns)
{
    ClusterSnapshot snapshot = *fixtures::etcdWithoutQuorum().snapshot;
    changeNode(snapshot, 1, [](NodeSelf& self) { self.services.front().running = true; });
    EXPECT_EQ(reasonsIn(snapshot), "Service stopped|Running, but not ready|Running, but not ready");
}

TEST(NodeReason, AnApplianceMayHaveServicesThatAreMeantToBeOff)
{
    ClusterSnapshot snapshot = *fixtures::gatewayProd().snapshot;
    changeNode(snapshot, 2, [](NodeSelf& self) {
        self.state = NodeState::NotReady;
        self.services = {{.id = u"ssh"_s}};
    });
    EXPECT_EQ(reasonsIn(snapshot), "Ready|Ready|Not ready");
}

} // namespace
} // namespace quorate::quorum
