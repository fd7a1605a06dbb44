// SPDX-License-Identifier: GPL-3.0-or-later
// Connecting, the first look and the cluster's service follow each other: they sign in once.
#include "core/platform/kubernetes/KubeconfigOpening.h"
#include "core/service/Context.h"
#include "core/service/cluster/ConnectFlow.h"
#include "tests/support/TempDir.h"
#include "tests/support/Test.h"
#include "tests/transport/FakeServer.h"

#include <QFile>

namespace quorate::service {
namespace {

using test::FakeRequest;
using test::FakeServer;

using platform::kubernetes::readKubeconfig;
using test::text;

class KubernetesSignIn : public testing::Test {
protected:
    KubernetesSignIn()
        : server(authority.issue())
    {
        server.onRequest([](const FakeRequest& request, QSslSocket* socket) {
            const QByteArray node =
                R"({"metadata":{"name":"cp1","uid":"u","labels":{"node-role.kubernetes.io/control-plane":""}}})";
            const bool isList = request.path.startsWith("/api/v1/nodes?");
            FakeServer::answer(
                socket, request.headers.contains("authorization") ? 200 : 401,
                isList ? R"({"metadata":{"resourceVersion":"7"},"items":[)" + node + "]}" : node);
        });
    }
    void SetUp() override
    {
        auto opened = store::Store::open(folder.path(text("store.db")), *clock);
        ASSERT_TRUE(opened);
        store = *std::move(opened);
        context = std::make_unique<Context>(
            Context{.store = *store, .clock = clock, .secrets = *secrets});
        usePlatforms(*context, &root);
    }
    /// A kubeconfig whose plug-in counts its runs.
    [[nodiscard]] QString kubeconfig()
    {
        const QString plugin = folder.write(
            text("login"),
            "#!/bin/sh\necho x >> " + folder.path(text("runs")).toUtf8()
                + "\necho '{\"kind\":\"ExecCredential\",\"apiVersion\":"
                  "\"client.authentication.k8s.io/v1beta1\",\"status\":{\"token\":\"t\"}}'\n");
        QFile::setPermissions(plugin, QFile::ReadOwner | QFile::ExeOwner);
        return folder.write(
            text("config"),
            "current-context: x\nclusters:\n- name: c\n  cluster:\n    server: "
                + server.url(QString()).toEncoded()
                + "\n    certificate-authority-data: " + authority.certificate().toPem().toBase64()
                + "\nusers:\n- name: u\n  user:\n    exec: {command: ./login, apiVersion: "
                  "client.authentication.k8s.io/v1beta1}\n"
                  "contexts: [{name: x, context: {cluster: c, user: u}}]\n");
    }

    test::TempDir folder;
    test::TestAuthority authority{text("Cluster CA")};
    FakeServer server;
    std::shared_ptr<const Clock> clock = std::make_shared<SystemClock>();
    std::unique_ptr<store::Store> store;
    std::unique_ptr<secret::SecretStore> secrets = secret::makeMemoryStore();
    QObject root;
    std::unique_ptr<Context> context;
};

TEST_F(KubernetesSignIn, IsSharedByAllWhoUseTheSameAccessData)
{
    const QString file = kubeconfig();
    const auto asked = readKubeconfig({file}, {}, {});
    ASSERT_TRUE(asked) << describe(asked.error()).english().toStdString();
    const auto read = readKubeconfig({file}, {}, {asked->pluginKey});
    ASSERT_TRUE(read);
    PlatformRequest request{.file = read->file, .password = read->sealed};
    request.trust.authorities = {authority.certificate()};
    const auto found = test::waitFor(context->lookUp(request), Millis(30'000));
    ASSERT_TRUE(found) << describe(found.error()).english().toStdString();
    request.file = *found;
    for (int platforms = 0; platforms < 2; ++platforms) {
        const auto platform = context->makePlatform(request);
        const auto seen =
            test::waitFor(platform->observe(found->nodes.front().id, {}), Millis(30'000));
        EXPECT_TRUE(seen) << describe(seen.error()).english().toStdString();
    }
    EXPECT_EQ(folder.read(text("runs")), "x\n");
}

TEST_F(KubernetesSignIn, APasswordDoesNotStandForAccessData)
{
    const auto asked = readKubeconfig({kubeconfig()}, {}, {});
    ASSERT_TRUE(asked) << describe(asked.error()).english().toStdString();
    ConnectRequest request{.file = asked->file, .user = text("u")};
    request.password = std::make_shared<Secret>(QByteArray("typed"));
    request.file.nodes = {{.id = NodeId{text("cp1")}, .address = server.url(QString())}};
    request.acceptFingerprints = {authority.certificate().digest(QCryptographicHash::Sha256)};
    ConnectFlow flow(*context, request, {}, nullptr);
    const auto outcome = test::waitFor(flow.start());
    ASSERT_FALSE(outcome);
    EXPECT_EQ(outcome.error().code, text("needs-access-data"))
        << describe(outcome.error()).english().toStdString();
}

} // namespace
} // namespace quorate::service
