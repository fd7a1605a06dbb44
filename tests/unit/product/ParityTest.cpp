// SPDX-License-Identifier: GPL-3.0-or-later
// What nodes do not have in common, and the fewest requests that mend it.
#include "tests/unit/product/ProductSamples.h"

#include "core/product/Parity.h"

namespace quorate::product {
namespace {

class Nodes : public testing::Test {
protected:
    void SetUp() override
    {
        snapshot.identity.system = SystemKind::Mss;
        for (const char* name : {"node-1", "node-2", "node-3"}) {
            NodeRecord record{.id = NodeId{text(name)}, .name = text(name), .address = text("a:1")};
            record.last = Observation{.node = record.id};
            record.last->self.version = Version{14, 1, 0, 0};
            snapshot.nodes.push_back(record);
        }
    }
    ClusterSnapshot snapshot;
    std::vector<NodeProducts> products{node("node-1", {"host 14.1.0", "extra 14.1.0"}),
                                       node("node-2", {"host 14.1.0", "extra 14.1.0"}),
                                       node("node-3", {"host 14.1.0", "extra 14.1.0"})};
};

TEST_F(Nodes, AlikeNeedNothing)
{
    const Parity parity = parityOf(snapshot, products);
    EXPECT_TRUE(parity.isAlike());
    EXPECT_TRUE(parity.mends.empty());
    EXPECT_EQ(productMatrix(snapshot, products, {}).differences(), 0);
}

TEST_F(Nodes, WhatIsMissingComesInOneRequestFromTheNodeThatHasMostOfIt)
{
    products = {node("node-1", {"host 14.2.0"}),
                node("node-2", {"host 14.2.0", "extra 14.1.0", "more 1.0"}), node("node-3", {})};
    const Parity parity = parityOf(snapshot, products);
    ASSERT_EQ(parity.mends.size(), 2U);
    EXPECT_EQ(
        parity.mends[0].text,
        text("Copy activation.extra-14.1.0.jaw and activation.more-1.0.jaw from node-2 to node-1"));
    EXPECT_EQ(parity.mends[1].from, NodeId{text("node-2")});
    EXPECT_EQ(parity.mends[1].files.size(), 3);
}

TEST_F(Nodes, ObsoleteFilesGoAfterTheNewerOnesHaveCome)
{
    products[2] = node("node-3", {"host 14.0.0", "extra 14.1.0"});
    const Parity parity = parityOf(snapshot, products);
    ASSERT_EQ(parity.mends.size(), 2U);
    EXPECT_EQ(parity.mends[0].kind, Mend::Kind::Copy);
    EXPECT_EQ(parity.mends[1].kind, Mend::Kind::Remove);
    EXPECT_EQ(parity.mends[1].files, QStringList(text("activation.host-14.0.0.jaw")));
}

TEST_F(Nodes, AnotherVersionIsMendedByAPlanAndSaidOnce)
{
    snapshot.nodes[1].last->self.version = Version{14, 0, 0, 0};
    const Parity parity = parityOf(snapshot, products);
    EXPECT_EQ(parity.differences, TextList{text("node-2 runs 14.0.0, unlike most other nodes")});
    ASSERT_EQ(parity.mends.size(), 1U);
    EXPECT_EQ(parity.mends[0].kind, Mend::Kind::ByHand);
}

TEST_F(Nodes, TheMatrixPutsDifferencesFirstAndNamesTheOddNode)
{
    products[1] = node("node-2", {"host 14.1.0"});
    const Matrix matrix = productMatrix(snapshot, products, {});
    ASSERT_EQ(matrix.rows.size(), 3U);
    EXPECT_EQ(matrix.rows[0].id, text("product extra"));
    EXPECT_TRUE(matrix.rows[0].cells[1].differs);
    EXPECT_FALSE(matrix.rows[0].cells[0].differs);
    EXPECT_EQ(matrix.oddNodes(), QStringList(text("node-2")));
}

TEST_F(Nodes, WhomOneTrustsAllTrustAndWhatHasEndedIsNotMissed)
{
    snapshot.takenAt = TimePoint(Millis(1000));
    const TrustedCertificate old{text("AA"), text("Old CA"), TimePoint(Millis(999)), "old"};
    const TrustedCertificate one{text("BB"), text("One CA"), TimePoint(Millis(2000)), "one"};
    const TrustedCertificate two{text("CC"), text("Two CA"), TimePoint(Millis(2000)), "two"};
    products[0].trusted = {old, one};
    products[1].trusted = std::vector<TrustedCertificate>{two}; // the third does not say
    const Parity parity = parityOf(snapshot, products);
    EXPECT_EQ(parity.differences,
              (TextList{text("node-1 does not trust Two CA, but other nodes do"),
                        text("node-2 does not trust One CA, but other nodes do")}));
    ASSERT_EQ(parity.mends.size(), 2U);
    EXPECT_EQ(parity.mends[1].kind, Mend::Kind::Trust);
    EXPECT_EQ(parity.mends[1].certificates, std::vector{one});
    EXPECT_EQ(parity.mends[1].text,
              text("Add One CA (SHA-256 BB) to the trusted certificates of node-2"));
    EXPECT_EQ(productMatrix(snapshot, products, {}).rows[0].cells[2].text, text("?"));
}

TEST_F(Nodes, WhoDoesNotAnswerIsNoDifference)
{
    products[1].activations.clear();
    products[1].error = makeError(ErrorKind::Timeout, text("t"), text("no answer"));
    EXPECT_EQ(productMatrix(snapshot, products, {}).differences(), 0);
    const Parity parity = parityOf(snapshot, products);
    EXPECT_EQ(parity.unseen, QStringList(text("node-2")));
    EXPECT_FALSE(parity.isAlike());
    EXPECT_TRUE(parity.mends.empty());
}

TEST_F(Nodes, AProductHasOneRowHoweverItsTitleIsSpelt)
{
    const auto rows = productMatrix(snapshot, products, {}).rows.size();
    products[1].activations.front().title = text("another spelling");
    EXPECT_EQ(productMatrix(snapshot, products, {}).rows.size(), rows);
}

TEST_F(Nodes, InAnEvenSplitTheOlderVersionIsTheOddOne)
{
    snapshot.nodes.pop_back();
    products = {node("node-1", {"host 14.9.0"}), node("node-2", {"host 14.10.0"})};
    const Matrix matrix = productMatrix(snapshot, products, {});
    EXPECT_TRUE(matrix.rows.at(0).cells[0].differs);
    EXPECT_FALSE(matrix.rows.at(0).cells[1].differs);
}

TEST_F(Nodes, IdenticalNodesWithObsoleteFilesAreNotOutOfSync)
{
    EXPECT_FALSE(parityOf(snapshot, products).isOnlyObsolete);
    products = {node("node-1", {"host 14.1.0", "host 14.2.0"}),
                node("node-2", {"host 14.1.0", "host 14.2.0"})};
    const Parity parity = parityOf(snapshot, products);
    EXPECT_TRUE(parity.isOnlyObsolete);
    EXPECT_EQ(parity.differences.at(0),
              text("node-1 has an obsolete activation file: host 14.1.0"));
    products[1] = node("node-2", {"host 14.1.0"});
    EXPECT_FALSE(parityOf(snapshot, products).isOnlyObsolete);
}

} // namespace
} // namespace quorate::product
