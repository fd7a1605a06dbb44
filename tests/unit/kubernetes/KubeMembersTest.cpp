// SPDX-License-Identifier: GPL-3.0-or-later
// Which member of etcd may go with its node.
#include "tests/support/Test.h"

#include "core/platform/kubernetes/act/KubeMembers.h"
#include "tests/unit/kubernetes/NodeSamples.h"

namespace quorate::platform::kubernetes {
namespace {

std::vector<EtcdMember> etcdOf(int members)
{
    std::vector<EtcdMember> list;
    for (int at = 1; at <= members; ++at) {
        list.push_back({.id = QString::number(at), .name = QStringLiteral("node-%1").arg(at)});
    }
    return list;
}

std::set<QString> well(const QStringList& ids) { return {ids.begin(), ids.end()}; }

QString outcome(int members, const QStringList& healthy, const char* node)
{
    const auto removal =
        decideEtcdRemoval(etcdOf(members), well(healthy), NodeId{QString::fromLatin1(node)});
    return removal.refusal ? removal.refusal->code : removal.memberId;
}

TEST(EtcdRemoval, ALostMemberGoesWhileThoseWhoStayHaveAMajority)
{
    const QString one = QStringLiteral("1");
    const QString two = QStringLiteral("2");
    EXPECT_EQ(outcome(3, {one, two}, "node-3"), QStringLiteral("3"));
    EXPECT_EQ(outcome(3, {one, two}, "node-2"), QStringLiteral("majority-lost"));
    EXPECT_EQ(outcome(5, {one, two}, "node-5"), QStringLiteral("majority-lost"));
    EXPECT_EQ(outcome(0, {}, "node-3"), QStringLiteral("no-quorum"));
}

TEST(EtcdRemoval, OneThatEtcdHasForgottenIsNoErrorAndALearnerDoesNotCount)
{
    EXPECT_EQ(outcome(2, {QStringLiteral("1"), QStringLiteral("2")}, "node-3"), QString());
    auto members = etcdOf(4);
    members[3].isLearner = true;
    const auto removal =
        decideEtcdRemoval(members, well({QStringLiteral("1"), QStringLiteral("2")}),
                          NodeId{QStringLiteral("node-3")});
    EXPECT_FALSE(removal.refusal);
}

TEST(EtcdPromotion, NoLearnerVotesWhileItsFailureWouldCostTheMajority)
{
    auto members = etcdOf(4);
    members[3].isLearner = true;
    const auto asked = [&members](const QStringList& healthy, const char* node) {
        const auto wanted =
            decideEtcdPromotion(members, well(healthy), NodeId{QString::fromLatin1(node)});
        return wanted.refusal ? wanted.refusal->code
               : wanted.votes ? QStringLiteral("votes")
                              : wanted.memberId;
    };
    const QStringList all{QStringLiteral("1"), QStringLiteral("2"), QStringLiteral("3")};
    EXPECT_EQ(asked(all, "node-4"), QStringLiteral("4"));
    EXPECT_EQ(asked(all.mid(1), "node-4"), QStringLiteral("majority-at-stake"))
        << "2 of 4 if it fails at once";
    EXPECT_EQ(asked(all.mid(1), "node-3"), QStringLiteral("votes"));
    EXPECT_EQ(asked(all, "node-5"), QStringLiteral("member-unknown"));
}

TEST(EtcdPromotion, LearnersCouldJoinOnceTheyHaveStarted)
{
    auto members = etcdOf(3);
    members[1].isLearner = members[2].isLearner = true;
    members[2].name.clear();
    members[2].peerUrls = {QStringLiteral("https://10.0.0.3:2380")};
    const auto found = candidatesFrom(members);
    ASSERT_EQ(found.size(), 2U);
    EXPECT_TRUE(found[0].ready && found[0].learns);
    EXPECT_FALSE(found[1].ready);
    EXPECT_EQ(found[1].name, QStringLiteral("10.0.0.3"));
}

TEST(EtcdRemoval, FindsAMemberThatIsNotNamedLikeItsNodeOrSaysThatItCannot)
{
    using test::text;
    std::vector<EtcdMember> members{
        {text("1"), text("etcd1"), {text("https://10.0.0.1:2380")}, {}},
        {text("2"), text("etcd2"), {text("https://10.0.0.2:2380")}, {}}};
    std::vector<NodeObject> nodes{samples::readyNode(1), samples::readyNode(2)};
    const auto nameOf = [&](const char* node) {
        const auto found = etcdNameOf(NodeId{text(node)}, nodes, members);
        return found ? found->value : found.error().code;
    };
    EXPECT_EQ(nameOf("node-2"), text("etcd2"));
    EXPECT_EQ(nameOf("node-3"), text("node-3")) << "every member is another node's";
    nodes.push_back(samples::readyNode(3));
    nodes[2].internalAddresses = nodes[1].internalAddresses;
    EXPECT_EQ(nameOf("node-2"), text("member-unmatched")) << "two nodes have its address";
    nodes.resize(1);
    EXPECT_EQ(nameOf("node-2"), text("member-unmatched")) << "its Node is gone, its vote is not";
    EXPECT_EQ(nameOf("etcd2"), text("etcd2"));
}

} // namespace
} // namespace quorate::platform::kubernetes
