// SPDX-License-Identifier: GPL-3.0-or-later
// Whoever stands between this console and the nodes: a gateway that signs people in by itself, and
// an address that outlives the nodes behind it.
#include "core/platform/kubernetes/Discover.h"
#include "core/quorum/Quorum.h"
#include "tests/transport/KubeFixture.h"

namespace quorate::platform::kubernetes {
namespace {

using test::FakeRequest;
using test::FakeServer;

constexpr Millis kLookMax{6000}; ///< a look answers after 2.2 s; the rest is for slow machines

QByteArray nodeJson(const QByteArray& name)
{
    return R"({"metadata":{"name":")" + name + R"(","uid":"u","labels":{)"
           + R"("node-role.kubernetes.io/control-plane":""}},"status":{"addresses":[)"
           + R"({"type":"InternalIP","address":"127.0.0.1"}],)"
           + R"("conditions":[{"type":"Ready","status":"True"}]}})";
}

class KubeGatewayTest : public KubeFixture {
protected:
    KubeGatewayTest()
    {
        server.onRequest([this](const FakeRequest& request, QSslSocket* socket) {
            const QString path = QUrl(QString::fromLatin1(request.path)).path();
            const auto name = path.section(QLatin1Char('/'), -1).toLatin1();
            QByteArrayList list;
            for (const QByteArray& node : nodes) {
                list.append(nodeJson(node));
            }
            const bool isList = path.endsWith(QLatin1String("/api/v1/nodes"));
            FakeServer::answer(socket, 200,
                               isList ? R"({"metadata":{"resourceVersion":"7"},"items":[)"
                                            + list.join(',') + "]}"
                                      : nodeJson(name));
        });
    }
    KubernetesOptions with(const QString& path, const QUrl& own)
    {
        options.server = server.url(path);
        KubernetesOptions to = platformOptions();
        for (const QByteArray& node : nodes) {
            const QString name = QString::fromLatin1(node);
            to.nodes.push_back({.id = NodeId{name}, .name = name, .address = own});
        }
        KubeCredentials::Options credentials;
        credentials.clock = options.clock;
        credentials.user.token = std::make_shared<const Secret>("gateway-token");
        to.credentials = std::make_shared<KubeCredentials>(credentials);
        return to;
    }
    QByteArrayList nodes{"rke-1", "rke-2", "rke-3"};
};

TEST_F(KubeGatewayTest, ItsTokenStaysWithItAndItCannotTellOfTheNodesEtcd)
{
    FakeServer own(authority().issue()); // as it was stored before
    const auto platform =
        makeKubernetesPlatform(with(QStringLiteral("/k8s/clusters/c-1"), own.url(QString())));
    ClusterSnapshot snapshot;
    for (const QByteArray& node : nodes) {
        const NodeId id{QString::fromLatin1(node)};
        const auto seen = test::waitFor(platform->observe(id, {}), kLookMax);
        ASSERT_TRUE(seen) << describe(seen.error()).english().toStdString();
        EXPECT_EQ(seen->self.stateText, QStringLiteral("Ready"));
        EXPECT_EQ(seen->cluster.majority, std::nullopt);
        NodeRecord record;
        record.id = id;
        record.name = id.value;
        record.last = *seen;
        snapshot.nodes.push_back(std::move(record));
    }
    EXPECT_EQ(own.connections(), 0);
    const auto assessment = quorum::assess(snapshot, options.clock->now());
    EXPECT_EQ(assessment.state, quorum::ClusterState::Unknown);
    EXPECT_EQ(assessment.unknown, 3);
    quorum::GateRequest leaving;
    leaving.leaving = snapshot.nodes.front().id;
    EXPECT_NE(quorum::decideLeave(snapshot, options.clock->now(), leaving, {}).verdict,
              quorum::Verdict::Yes);
}

TEST_F(KubeGatewayTest, NodesThatTookThePlaceOfTheKnownOnesAreFoundAtTheSameAddress)
{
    const auto platform =
        makeKubernetesPlatform(with(QString(), QUrl(QStringLiteral("https://127.0.0.1:1"))));
    nodes = {"new-1", "new-2"};
    const auto found = test::waitFor(platform->findNodes({}), kLookMax);
    ASSERT_TRUE(found) << describe(found.error()).english().toStdString();
    ASSERT_EQ(found->size(), 2U);
    EXPECT_EQ(found->front().id, NodeId{QStringLiteral("new-1")});
}

/// The time that it takes to sign in is ours.
TEST_F(KubeGatewayTest, ALookBeginsWhenTheProgramThatSignsInHasEnded)
{
    KubernetesOptions to = with(QString(), server.url(QString()));
    installPlugin();
    bool mayRun = false;
    Resolver<bool> consent;
    KubeCredentials::Options credentials;
    credentials.clock = options.clock;
    credentials.user = user;
    credentials.consent = [&](const ExecCommand&) {
        mayRun = true;
        return consent.future();
    };
    to.credentials = std::make_shared<KubeCredentials>(credentials);
    const auto platform = makeKubernetesPlatform(to);
    std::vector<Async<Observation>> looks;
    for (const ClusterFileNode& node : to.nodes) {
        looks.push_back(platform->observe(node.id, {}));
    }
    ASSERT_TRUE(test::waitUntil([&] { return mayRun; }));
    EXPECT_TRUE(platform->isSigningIn());
    EXPECT_EQ(server.connections(), 0);
    consent.resolve(true);
    for (auto& look : looks) {
        EXPECT_TRUE(test::waitFor(std::move(look), kLookMax).has_value());
    }
    EXPECT_FALSE(platform->isSigningIn());
    EXPECT_EQ(folder.read(QStringLiteral("count")).count('\n'), 1);
}

} // namespace
} // namespace quorate::platform::kubernetes
