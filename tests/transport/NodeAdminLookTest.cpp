// SPDX-License-Identifier: GPL-3.0-or-later
// A look at a node of the Node Admin API is one question; a node that does not know `include` yet
// is asked twice.
#include "tests/support/Test.h"

#include "core/platform/feature/Properties.h"
#include "core/platform/nodeadmin/NodeAdmin.h"
#include "core/platform/nodeadmin/Nodes.h"
#include "tests/transport/FakeServer.h"
#include "tests/unit/nodeadmin/SampleAnswers.h"

namespace quorate::platform {
namespace {

using test::FakeRequest;
using test::FakeServer;

const QByteArray kNode(nodeadmin::sample::kNode);
const QByteArray kCluster(nodeadmin::sample::kCluster);
const QByteArray kSession(nodeadmin::sample::kSession);
const QByteArray kServices(R"({"items":[{"id":"mss-server","name":"Server","running":true},
                                        {"id":"ssh","name":"SSH","running":true}]})");

class NodeAdminLook : public testing::Test {
protected:
    /// The node answers /cluster with `more` behind what every node says.
    void answer(const QByteArray& more)
    {
        m_server.onRequest([more](const FakeRequest& request, QSslSocket* socket) {
            FakeServer::answer(socket, 200,
                               request.path.endsWith("/session") ? kSession
                               : request.path.endsWith("/node")  ? kNode
                                                                : kCluster.chopped(1) + more + "}");
        });
    }
    std::unique_ptr<Platform> platform()
    {
        const auto credentials = std::make_shared<const Credentials>(
            Credentials{QStringLiteral("u"), std::make_shared<const Secret>("pw")});
        NodeAdminOptions options;
        options.nodes = {
            {NodeId{QStringLiteral("node-1")}, QStringLiteral("node-1"), m_server.url(QString())}};
        options.trust.authorities = {authority().certificate()};
        options.clock = std::make_shared<SystemClock>();
        options.credentials = [credentials] { return credentials; };
        return makeNodeAdminPlatform(options);
    }
    Result<Observation> look()
    {
        const auto asked = platform();
        return test::waitFor(asked->observe(NodeId{QStringLiteral("node-1")}, {}));
    }
    QByteArrayList asked() const
    {
        QByteArrayList paths;
        for (const FakeRequest& request : m_server.requests()) {
            paths.append(request.path.mid(QByteArray("/api/v1").size()));
        }
        return paths;
    }

protected:
    static const test::TestAuthority& authority()
    {
        static const test::TestAuthority made(QStringLiteral("Our CA"));
        return made;
    }
    FakeServer m_server{authority().issue()};
};

TEST_F(NodeAdminLook, IsOneQuestion)
{
    answer(",\"node\":" + kNode);
    const auto seen = look();
    ASSERT_TRUE(seen.has_value()) << describe(seen.error()).english().toStdString();
    EXPECT_EQ(seen->self.version.toString(), QStringLiteral("14.1.0"));
    EXPECT_EQ(seen->cluster.leader, NodeId{QStringLiteral("node-1")});
    EXPECT_EQ(asked(), QByteArrayList({"/session", "/cluster?include=node"}));
}

TEST_F(NodeAdminLook, ALeaseEndsByOurClockWhateverTheNodesSays)
{
    m_server.onRequest([](const FakeRequest& request, QSslSocket* socket) {
        FakeServer::answer(socket, 200,
                           request.path.endsWith("/session") ? kSession
                                                             : QByteArray(R"({"lease":{"owner":"o",
            "acquiredAt":"2001-02-03T04:05:00.000Z","expiresAt":"2001-02-03T04:08:00.000Z","note":""}})"),
                           "Date: Sat, 03 Feb 2001 04:06:00 GMT\r\n");
    });
    const TimePoint before = SystemClock().now();
    const auto asked = platform();
    const auto lease = test::waitFor(asked->readLease({}));
    ASSERT_TRUE(lease.has_value()) << describe(lease.error()).english().toStdString();
    ASSERT_TRUE(lease->has_value()) << "the node has one";
    EXPECT_GE((*lease)->expiresAt, before + Seconds(120));
    EXPECT_LE((*lease)->expiresAt, SystemClock().now() + Seconds(120));
    EXPECT_EQ((*lease)->expiresAt - (*lease)->acquiredAt, Seconds(180));
}

TEST_F(NodeAdminLook, TheLogOfANodeIsThatOfItsServicesByTime)
{
    m_server.onRequest([](const FakeRequest& request, QSslSocket* socket) {
        const auto line = [](const char* second, const char* words) {
            return QByteArray(R"({"items":[{"at":"2026-03-02T22:00:)") + second
                   + R"(.000Z","text":")" + words + R"("}]})";
        };
        FakeServer::answer(socket, 200,
                           request.path.endsWith("/session")           ? kSession
                           : request.path.contains("/mss-server/logs") ? line("07", "second")
                           : request.path.contains("/ssh/logs")        ? line("05", "first")
                                                                       : kServices);
    });
    const auto asked = platform();
    const auto log = test::waitFor(askOffered<Properties>(*asked, [](Properties& of) {
        return of.nodeLog(NodeId{QStringLiteral("node-1")}, std::chrono::minutes(15), {});
    }));
    ASSERT_TRUE(log.has_value()) << describe(log.error()).english().toStdString();
    QStringList lines;
    for (const product::LogLine& line : *log) {
        lines.append(line.source + QLatin1Char(' ') + line.text);
    }
    EXPECT_EQ(lines,
              QStringList({QStringLiteral("ssh first"), QStringLiteral("mss-server second")}));
}

TEST(NodeAdminOrder, ARemovedNodeIsAskedLastEvenIfItRespondedLast)
{
    NodeAdminOptions options;
    options.clock = std::make_shared<SystemClock>();
    ClusterView view;
    for (const char* name : {"a", "b", "c"}) {
        const NodeId id{test::text(name)};
        options.nodes.push_back({id, id.value, QUrl(QStringLiteral("https://127.0.0.1"))});
        view.members.push_back({.id = id, .voter = true, .address = QStringLiteral("127.0.0.1")});
    }
    view.leader = view.members.front().id;
    nodeadmin::Nodes nodes(options);
    nodes.answered(nodes.all().back());
    nodes.learnMembers(view);
    EXPECT_EQ(nodes.inOrder().front(), nodes.all().back());
    view.members.pop_back();
    nodes.learnMembers(view);
    EXPECT_EQ(nodes.inOrder(), nodes.all());
}

TEST_F(NodeAdminLook, RefusesANodeThatCannotBeRead)
{
    answer(",\"node\":7");
    const auto seen = look();
    ASSERT_FALSE(seen.has_value());
    EXPECT_EQ(seen.error().kind, ErrorKind::Protocol);
}

} // namespace
} // namespace quorate::platform
