// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/Test.h"

#include "core/quorum/Standing.h"
#include "tests/fixtures/FixtureClusters.h"
#include "tests/support/ModelDump.h"
#include "ui/cluster/NodeTable.h"
#include "ui/cluster/OverviewFacts.h"

namespace quorate::ui {
namespace {

using fixtures::sceneTime;

QStringList dump(const service::ClusterStatus& status, TimePoint now = sceneTime())
{
    QObject owner;
    auto* model = makeNodeTableModel(&owner);
    const test::ModelTester tester(model);
    model->setRows(nodeRows(status, now));
    QStringList lines;
    for (const QString& line : test::dumpModel(*model)) {
        lines.append(line.section(QStringLiteral(" · "), 0, 3)); // node, state, role, version
    }
    return lines;
}

TEST(NodeTable, ShowsWhatHealthyNodesSay)
{
    EXPECT_EQ(dump(fixtures::gatewayProd()),
              (QStringList{QStringLiteral("node-1 · Ready · voter, leader · 14.1.0"),
                           QStringLiteral("node-2 · Ready · voter · 14.1.0"),
                           QStringLiteral("node-3 · Ready · voter · 14.1.0")}));
}

TEST(NodeTable, KeepsTheThreeTruthsApart)
{
    auto nodes = std::vector<fixtures::NodeFixture>(3);
    for (int index = 0; index < 3; ++index) {
        nodes[static_cast<size_t>(index)].name = QStringLiteral("node-%1").arg(index + 1);
    }
    nodes[0].leader = true;
    nodes[2].reachable = false;
    const ClusterIdentity identity = fixtures::gatewayProd().identity;
    const auto stateOfThird = [&](PeerState seen) {
        nodes[2].seenByPeers = seen;
        return dump(fixtures::makeStatus(identity, nodes))
            .at(2)
            .section(QStringLiteral(" · "), 1, 1);
    };
    EXPECT_EQ(stateOfThird(PeerState::Ready), QStringLiteral("Unreachable"));
    EXPECT_EQ(stateOfThird(PeerState::Grace), QStringLiteral("Unreachable, peers waiting"));
    EXPECT_EQ(stateOfThird(PeerState::Down), QStringLiteral("Down"));
}

/// The status with a worker that only the cluster knows, as the newest answer sees it.
service::ClusterStatus withWorker(PeerState state)
{
    service::ClusterStatus status = fixtures::gatewayProd();
    auto snapshot = std::make_shared<ClusterSnapshot>(*status.snapshot);
    for (NodeRecord& record : snapshot->nodes) {
        PeerView view;
        view.id = NodeId{QStringLiteral("worker-1")};
        view.name = QStringLiteral("worker-1");
        view.worker = true;
        view.state = state;
        view.version = Version{.major = 1, .minor = 29, .patch = 4, .build = 0};
        record.last->cluster.members.push_back(view);
    }
    NodeRecord worker;
    worker.id = NodeId{QStringLiteral("worker-1")};
    worker.name = QStringLiteral("worker-1");
    snapshot->nodes.push_back(worker);
    status.snapshot = std::move(snapshot);
    return status;
}

TEST(NodeTable, ShowsWorkersAsTheClusterSeesThem)
{
    EXPECT_EQ(dump(withWorker(PeerState::Ready)).at(3),
              QStringLiteral("worker-1 · Ready · worker · 1.29.4"));
    EXPECT_EQ(dump(withWorker(PeerState::Down)).at(3),
              QStringLiteral("worker-1 · Down · worker · 1.29.4"));
    EXPECT_EQ(dump(withWorker(PeerState::Unknown)).at(3),
              QStringLiteral("worker-1 · No recent status · worker · 1.29.4"));
}

TEST(NodeTable, KnowsNothingOfWorkersWhenNothingAnswers)
{
    service::ClusterStatus status = withWorker(PeerState::Ready);
    auto snapshot = std::make_shared<ClusterSnapshot>(*status.snapshot);
    for (NodeRecord& record : snapshot->nodes) {
        record.error = makeError(ErrorKind::Timeout, QStringLiteral("no-answer"), QString());
    }
    status.snapshot = std::move(snapshot);
    EXPECT_TRUE(dump(status).at(3).startsWith(QStringLiteral("worker-1 · Unreachable")));
}

/// The status after `change` has altered each node's response.
template <typename Change>
service::ClusterStatus withResponses(Change change)
{
    service::ClusterStatus status = fixtures::gatewayProd();
    auto snapshot = std::make_shared<ClusterSnapshot>(*status.snapshot);
    for (NodeRecord& record : snapshot->nodes) {
        change(*record.last, record.name == u"node-3");
    }
    status.assessment = quorum::assess(*snapshot, sceneTime());
    status.snapshot = std::move(snapshot);
    return status;
}

service::ClusterStatus withThirdRemoved(bool knowsIt)
{
    return withResponses([knowsIt](Observation& answer, bool isThird) {
        auto& members = answer.cluster.members;
        if (!isThird) {
            members.pop_back();
        } else if (knowsIt) {
            members = {members.back()};
            members.back().voter = answer.self.voter = false;
            answer.self.conditions = {
                {QStringLiteral("no-leader"), Severity::Error, QStringLiteral("no leader")}};
        }
    });
}

TEST(NodeTable, NeverShowsARemovedNodeAsReady)
{
    for (const bool knowsIt : {true, false}) {
        const service::ClusterStatus status = withThirdRemoved(knowsIt);
        const NodeRow row = nodeRows(status, sceneTime()).at(2);
        EXPECT_EQ(row.state,
                  (StateMark{Glyph::Triangle, Tone::Warn, QStringLiteral("Not a member")}));
        EXPECT_EQ(row.role, QString());
        const RingData ring = ringOf(status, {});
        EXPECT_EQ(ring.nodes.at(2).stateWord, row.state.word);
        EXPECT_EQ(ring.links.size(), 1U);
        QStringList said;
        for (const AttentionItem& item : attentionOf(status, sceneTime())) {
            said.append(item.text);
        }
        EXPECT_EQ(
            said.filter(QStringLiteral("node-3")),
            QStringList(
                knowsIt
                    ? QStringLiteral(
                        "node-3 is not a cluster member and does not count towards quorum")
                    : QStringLiteral(
                        "node-3 reports itself as a member, but the other nodes do not list it")));
    }
}

TEST(NodeTable, ShowsAJoiningNodeAsItsPeersSeeIt)
{
    const service::ClusterStatus status = withResponses([](Observation& answer, bool) {
        PeerView& third = answer.cluster.members.back();
        third.voter = false;
        third.learner = true;
        third.state = PeerState::Joining;
    });
    EXPECT_EQ(dump(status).at(2), QStringLiteral("node-3 · Joining · learner · 14.1.0"));
}

TEST(NodeTable, FindsTheDisagreementsOfANodeInAnyWording)
{
    const auto shownReworded = [](service::ClusterStatus status) {
        for (quorum::Disagreement& each : status.assessment.disagreements) {
            each.text = QStringLiteral("reworded");
        }
        QStringList said;
        for (const auto& each : quorum::shownDisagreements(*status.snapshot, status.assessment)) {
            said.append(each.text.english());
        }
        return said.join(u'\n');
    };
    EXPECT_TRUE(shownReworded(withThirdRemoved(true)).contains(u"node-3 is not a cluster member"));

    service::ClusterStatus joining = withResponses([](Observation& answer, bool) {
        PeerView& third = answer.cluster.members.back();
        third.voter = false;
        third.learner = true;
        third.state = PeerState::Down;
    });
    auto snapshot = std::make_shared<ClusterSnapshot>(*joining.snapshot);
    NodeRecord& third = snapshot->nodes.back();
    third = {.id = third.id, .name = third.name};
    joining.assessment = quorum::assess(*snapshot, sceneTime());
    joining.snapshot = std::move(snapshot);
    ASSERT_EQ(std::ranges::count(joining.assessment.disagreements,
                                 quorum::DisagreementCase::NotInClusterFile,
                                 &quorum::Disagreement::which),
              1);
    EXPECT_TRUE(shownReworded(joining).contains(u"node-3 is down and has not finished joining"));
    EXPECT_FALSE(shownReworded(joining).contains(u"reworded"));
}

TEST(NodeTable, OmitsOnlyTheConditionThatTheVerdictCites)
{
    const service::ClusterStatus status = withResponses([](Observation& answer, bool isThird) {
        if (isThird) {
            answer.self.state = NodeState::NotReady;
            answer.self.conditions = {
                {QStringLiteral("reported"), Severity::Error, QStringLiteral("backup disk full")},
                {QStringLiteral("reported"), Severity::Error, QStringLiteral("disk full")}};
        }
    });
    QStringList said;
    for (const AttentionItem& item : attentionOf(status, sceneTime())) {
        said.append(item.text);
    }
    EXPECT_TRUE(said.contains(u"node-3: disk full"));
    EXPECT_FALSE(said.contains(u"node-3: backup disk full"));
}

TEST(NodeTable, NeverCallsANodeReadyWhenNothingAnswers)
{
    for (const QString& line : dump(fixtures::gatewayProdCutOff())) {
        EXPECT_FALSE(line.contains(QStringLiteral("Ready"))) << line.toStdString();
    }
}

TEST(NodeTable, MarksTheNodesThatAreNotUpgradedYetAndTheFullDisk)
{
    const auto rows = nodeRows(fixtures::gatewayProdUpgrading(), sceneTime());
    ASSERT_EQ(rows.size(), 3U);
    EXPECT_TRUE(rows[0].versionDiffers);
    EXPECT_FALSE(rows[2].versionDiffers) << "the only upgraded node";
    EXPECT_FALSE(nodeRows(fixtures::gatewayProd(), sceneTime())[0].versionDiffers);
    EXPECT_TRUE(nodeRows(fixtures::gatewayProd(), sceneTime())[2].diskLow);
}

TEST(NodeTable, CountsTheReachablePeersThatSeeANode)
{
    auto nodes = std::vector<fixtures::NodeFixture>(3);
    for (int index = 0; index < 3; ++index) {
        nodes[static_cast<size_t>(index)].name = QStringLiteral("node-%1").arg(index + 1);
    }
    nodes[1].seenByPeers = PeerState::Busy;
    nodes[2].seenByPeers = PeerState::Down;
    const ClusterIdentity identity = fixtures::gatewayProd().identity;
    const auto peersOf = [&](size_t node) {
        return nodeRows(fixtures::makeStatus(identity, nodes), sceneTime())[node].peers;
    };
    EXPECT_EQ(peersOf(0), (PeerCount{2, 2}));
    EXPECT_EQ(peersOf(1), (PeerCount{2, 2}));
    EXPECT_EQ(peersOf(2), (PeerCount{0, 2}));
    nodes[2].reachable = false;
    EXPECT_EQ(peersOf(0), (PeerCount{1, 1})) << "a node that cannot be asked sees nobody";
    EXPECT_EQ(peersOf(2), (PeerCount{0, 2}));
}

TEST(NodeTable, GrowsOlderByItself)
{
    const auto status = fixtures::gatewayProd();
    EXPECT_EQ(nodeRows(status, sceneTime() + Seconds(30))[0].age, Seconds(31));
}

TEST(NodeTable, ARemovedNodeIsNobodysPeer)
{
    for (const bool knowsIt : {true, false}) {
        EXPECT_EQ(nodeRows(withThirdRemoved(knowsIt), sceneTime()).at(0).peers, (PeerCount{1, 1}));
    }
}

TEST(NodeTable, AnEvenNumberOfVotersIsExplained)
{
    QStringList said;
    for (const AttentionItem& item : attentionOf(withThirdRemoved(true), sceneTime())) {
        said.append(item.text);
    }
    EXPECT_TRUE(said.join(u'|').contains(u"2 voters, and an even number adds no fault tolerance"));
}

} // namespace
} // namespace quorate::ui
