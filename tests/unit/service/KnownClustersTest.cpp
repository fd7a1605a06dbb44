// SPDX-License-Identifier: GPL-3.0-or-later
// Which cluster is which, when names, authorities and addresses are alike.
#include "core/service/cluster/KnownClusters.h"

#include "core/service/cluster/Account.h"
#include "tests/support/Test.h"

namespace quorate::service {
namespace {

using store::ClusterProfile;

using test::text;

/// One control-plane node, connected by a kubeconfig; `ownId` empty: it may not be asked.
ClusterProfile shop(const char* server, const char* node, const char* ownId = "")
{
    ClusterProfile profile;
    profile.file.name = text("admin@shop");
    profile.file.platform = text("kubernetes");
    profile.file.caPem = "one";
    profile.file.nodes = {{NodeId{text("cp1")}, text("cp1"), QUrl(text(node))}};
    profile.id = clusterIdOf(profile.file);
    profile.server = text(server);
    profile.ownId = text(ownId);
    return profile;
}

ClusterFile kubeconfig(const char* server)
{
    ClusterFile file = shop(server, server).file;
    file.nodes.front().id = {};
    return file;
}

constexpr auto kNode = "https://10.0.0.1:6443";
constexpr auto kBalancerA = "https://lb-a.example.com:6443";
constexpr auto kBalancerB = "https://lb-b.example.com:6443";

TEST(KnownClusters, OneNameAndAuthorityAreNotOneCluster)
{
    const std::vector<ClusterProfile> known{shop(kBalancerA, kBalancerA)};
    EXPECT_EQ(reachedBy(known, kubeconfig(kBalancerB)), nullptr);
    EXPECT_EQ(knownAs(known, shop(kBalancerB, kBalancerB)), nullptr);
    EXPECT_EQ(reachedBy(known, kubeconfig(kBalancerA)), &known.front());
    EXPECT_EQ(knownAs(known, shop(kBalancerA, kBalancerA)), &known.front());
}

TEST(KnownClusters, TheSameAddressesOfNodesAreNotOneCluster)
{
    const std::vector<ClusterProfile> known{shop(kBalancerA, kNode)};
    const ClusterProfile other = shop(kBalancerB, kNode);
    EXPECT_EQ(knownAs(known, other), nullptr) << "both sites number their nodes from 10.0.0.1";
    EXPECT_EQ(meantBy(known, other), nullptr) << "so nobody is asked to trust it as that one";
    EXPECT_NE(freeId(known, other), known.front().id);
}

TEST(KnownClusters, TheClustersOwnIdDecidesWhereItIsTold)
{
    const std::vector<ClusterProfile> known{shop(kBalancerA, kNode, "uid-a")};
    EXPECT_EQ(knownAs(known, shop(kBalancerA, kNode, "uid-b")), nullptr)
        << "another one took its place";
    EXPECT_EQ(knownAs(known, shop(kBalancerB, kNode, "uid-a")), &known.front()) << "by another way";
    EXPECT_EQ(knownAs(known, shop(kBalancerA, "https://10.0.0.9:6443", "uid-a")), &known.front())
        << "its nodes were replaced";
    EXPECT_EQ(knownAs(known, shop(kBalancerB, "https://10.9.0.1:6443", "uid-a")), nullptr)
        << "a copy of it";
}

TEST(KnownClusters, WhatAnEarlierVersionConnectedStaysWhatItWas)
{
    ClusterProfile before = shop("", kNode);
    const std::vector<ClusterProfile> known{before};
    EXPECT_EQ(knownAs(known, shop(kBalancerA, kNode, "uid-a")), &known.front());
    ClusterProfile other = shop(kBalancerA, kNode, "uid-a");
    other.file.caPem = "another";
    EXPECT_EQ(knownAs(known, other), nullptr);
    EXPECT_EQ(reachedBy(known, kubeconfig(kNode)), &known.front());
    before.file.platform = text("nodeadmin");
    EXPECT_EQ(knownAs({before}, shop(kBalancerA, kNode)), nullptr);
}

TEST(KnownClusters, TwoBehindOneAddressCannotBeToldApartWithoutAsking)
{
    const std::vector<ClusterProfile> known{shop(kBalancerA, kNode, "uid-a"),
                                            shop(kBalancerA, "https://10.0.0.2:6443", "uid-b")};
    EXPECT_EQ(reachedBy(known, kubeconfig(kBalancerA)), nullptr);
}

TEST(KnownClusters, AnAddressIsComparedAsItIsMeant)
{
    EXPECT_EQ(serverText(QUrl(text("https://LB.example.com/"))),
              text("https://lb.example.com:443"));
    EXPECT_EQ(serverText(QUrl(text("https://h:1/k8s/c-1/"))), text("https://h:1/k8s/c-1"));
}

TEST(KnownClusters, ANameThatSeveralHaveNamesNone)
{
    std::vector<ClusterProfile> known{shop(kBalancerA, kBalancerA), shop(kBalancerB, kBalancerB)};
    known[1].file.environment = Environment::Test;
    const auto named = called(known, text("admin@shop"));
    ASSERT_FALSE(named);
    EXPECT_EQ(named.error().code, text("several-clusters"));
    for (const ClusterProfile& each : known) {
        EXPECT_TRUE(named.error().message.english().contains(each.id.value));
        EXPECT_TRUE(named.error().message.english().contains(each.server));
        EXPECT_EQ(called(known, each.id.value).value(), &each);
    }
    EXPECT_EQ(called(known, text("other")).value(), nullptr);
    known[1].file.name = known[0].id.value; // somebody else's file may call it so
    EXPECT_FALSE(called(known, known[0].id.value));
}

} // namespace
} // namespace quorate::service
