// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/transport/FakeServer.h"
#include "tests/unit/system/LocalHosts.h"

namespace quorate::platform::described {
namespace {

/// Host "a" is the only control-plane node of a scripted API server.
class ObservedHosts : public LocalHosts {
protected:
    void SetUp() override
    {
        LocalHosts::SetUp();
        clock->set(SystemClock().now()); // the server's certificate is new
        QFile file(u"/proc/sys/kernel/random/boot_id"_s);
        if (!file.open(QIODevice::ReadOnly)) {
            GTEST_SKIP() << "this system has no boot ID";
        }
        bootId = file.readAll().trimmed();
        server.onRequest([this](const test::FakeRequest& request, QSslSocket* socket) {
            const QByteArray node =
                R"({"metadata":{"name":"a","uid":"u","labels":{"node-role.kubernetes.io/control-plane":""}},
                "status":{"conditions":[{"type":"Ready","status":")"
                + kubeletReady + R"("}],"nodeInfo":{"bootID":")" + bootId + "\"}}}";
            const QByteArray& path = request.path;
            if (isDown) {
                socket->abort();
            } else if (request.headers.value("authorization") != "Bearer t") {
                test::FakeServer::answer(socket, 401, "{}");
            } else if (path.startsWith("/version")) {
                test::FakeServer::answer(socket, 200, R"({"gitVersion":"v1.30.2"})");
            } else if (path.startsWith("/readyz") || path.startsWith("/livez")) {
                test::FakeServer::answer(socket, 200,
                                         "[+]ping ok\n[+]etcd ok\nreadyz check passed\n");
            } else if (path.startsWith("/api/v1/nodes?") && !path.contains("watch")) {
                test::FakeServer::answer(
                    socket, 200, R"({"metadata":{"resourceVersion":"7"},"items":[)" + node + "]}");
            } else if (!path.contains("watch")) {
                test::FakeServer::answer(socket, path.startsWith("/api/v1/nodes/") ? 200 : 403,
                                         node);
            }
        });
    }

    std::unique_ptr<Platform> openObserved(const QByteArray& user = "{token: t}")
    {
        write("config",
              "current-context: x\nclusters:\n- name: c\n  cluster:\n    server: "
                  + server.url(QString()).toEncoded() + "\n    certificate-authority-data: "
                  + authority.certificate().toPem().toBase64() + "\nusers: [{name: u, user: " + user
                  + "}]\ncontexts: [{name: x, context: {cluster: c, user: u}}]\n");
        return open("format: 1\nid: x\ntitle: X\nrules: [{majority: voters}]\nobserve: kubernetes\n"
                    "settings: [{id: kubeconfig, title: Kubeconfig, default: ''}]\nactions: "
                    "{reboot: {run: 'touch \"$HOST/ran\"'}}\n",
                    {{u"kubeconfig"_s, path("config")}});
    }

    /// "ready", the reason why not, or the code of the error.
    static std::string stateOf(Platform& platform, const NodeId& node)
    {
        const auto seen = test::waitFor(platform.observe(node, {}));
        return (!seen                                  ? seen.error().code
                : seen->self.state == NodeState::Ready ? u"ready"_s
                                                       : seen->self.conditions.at(0).text.english())
            .toStdString();
    }

    test::TestAuthority authority{u"Cluster CA"_s};
    test::FakeServer server{authority.issue()};
    QByteArray bootId;
    QByteArray kubeletReady = "True";
    bool isDown = false;
};

TEST_F(ObservedHosts, ArePolledThroughTheApiAndChangedOverSsh)
{
    const auto platform = openObserved();
    static_cast<void>(
        stateOf(*platform, a)); // on a busy machine, the first TLS handshake times out
    const auto seen = test::waitFor(platform->observe(a, {}));
    ASSERT_TRUE(seen) << describe(seen.error()).english().toStdString();
    EXPECT_EQ(stateOf(*platform, a), "ready");
    EXPECT_EQ(seen->self.version, (Version{1, 30, 2}));
    EXPECT_EQ(seen->cluster.voters, 1);
    EXPECT_FALSE(seen->cluster.proofMissing.isEmpty());
    EXPECT_TRUE(seen->self.diskFreeBytes);
    EXPECT_EQ(stateOf(*platform, b), "node-unknown");

    EXPECT_EQ(carryOut(*platform, act::Reboot{}).state, OperationStatus::State::Succeeded);
    EXPECT_TRUE(QFile::exists(path("a/ran")));
    EXPECT_EQ(std::ranges::count(server.requests(), "GET", &test::FakeRequest::method),
              std::ssize(server.requests()));

    isDown = true;
    const auto down = test::waitFor(platform->observe(a, {}));
    ASSERT_TRUE(down) << describe(down.error()).english().toStdString();
    EXPECT_EQ(down->self.state, NodeState::NotReady);
}

TEST_F(ObservedHosts, AreNotReadyUntilTheKubeletOfThisBootIs)
{
    kubeletReady = "False";
    EXPECT_EQ(stateOf(*openObserved(), a), "The cluster lists the node as not-ready");
    kubeletReady = "True";
    bootId = "earlier";
    EXPECT_TRUE(stateOf(*openObserved(), a).starts_with("The node has not reported"));
}

TEST_F(ObservedHosts, CanBeJudgedByAPollWhileSshIsSwitchedOff)
{
    static_cast<void>(openObserved()); // writes the kubeconfig
    write("a/refusal", "ssh: connect to host a port 22: Connection refused");
    const QByteArray yaml = definitionText(
        "  needs-version: false\nobserve: kubernetes\nssh: {on-demand: true}\nsettings: [{id: "
        "kubeconfig, title: K}]\n"
        "actions: {joined: {check: {request: {poll: true, expect: "
        "'.answers.kubernetes.nodes[0].ready'}}}}",
        "{ready: .kubernetes.ready, instance: .kubernetes.instance, facts: {pinged: .a.ok}}",
        "a: {request: {url: '" + server.url(u"/ping"_s).toEncoded() + "'}}");
    const auto platform = open(yaml, {{u"kubeconfig"_s, path("config")}});
    const auto seen = test::waitFor(platform->observe(a, {}));
    ASSERT_TRUE(seen) << describe(seen.error()).english().toStdString();
    EXPECT_EQ(seen->self.state, NodeState::Ready);
    EXPECT_EQ(seen->self.bootId.toUtf8(), bootId);
    EXPECT_EQ(seen->self.facts, (Variables{{u"pinged"_s, u"false"_s}}));
    EXPECT_FALSE(platform->capabilities().lease);
    EXPECT_EQ(
        carryOut(*platform, platform->capabilities().definition->actions.at(u"joined"_s)).state,
        OperationStatus::State::Succeeded);
}

TEST_F(ObservedHosts, SignInAgainAfterAFailure)
{
    isDown = true;
    const auto platform = openObserved();
    EXPECT_FALSE(test::waitFor(platform->observe(a, {})));
    isDown = false;
    EXPECT_EQ(stateOf(*platform, a), "ready");
}

TEST_F(ObservedHosts, NeverRunTheProgramOfAKubeconfig)
{
    const auto platform =
        openObserved("{exec: {command: touch, args: ['" + path("plugin-ran").toUtf8()
                     + "'], apiVersion: client.authentication.k8s.io/v1beta1}}");
    EXPECT_EQ(stateOf(*platform, a), "plugin-not-allowed");
    EXPECT_FALSE(QFile::exists(path("plugin-ran")));
}

} // namespace
} // namespace quorate::platform::described
