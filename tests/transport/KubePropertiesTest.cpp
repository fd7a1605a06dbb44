// SPDX-License-Identifier: GPL-3.0-or-later
// A ConfigMap is changed only after the API server has tried the change and kept nothing.
#include "core/platform/feature/Properties.h"
#include "tests/transport/KubeFixture.h"

namespace quorate::platform::kubernetes {
namespace {

class KubePropertiesTest : public KubeFixture {
protected:
    KubePropertiesTest()
    {
        server.onRequest([this](const test::FakeRequest& request, QSslSocket* socket) {
            if (request.method == "PATCH") {
                patches.append(request.path);
            }
            test::FakeServer::answer(
                socket, request.path.contains("dryRun") ? trial : 200,
                R"({"metadata":{"name":"web","namespace":"shop","resourceVersion":"2"},"data":{}})");
        });
    }
    Result<product::PropertySet> change()
    {
        KubernetesOptions to = platformOptions();
        to.nodes = {{.id = NodeId{QStringLiteral("cp-1")},
                     .name = QStringLiteral("cp-1"),
                     .address = to.server}};
        const auto platform = makeKubernetesPlatform(to);
        const product::ServiceId service{QStringLiteral("deployment"), QStringLiteral("shop"),
                                         QStringLiteral("web")};
        const product::PropertySet set{.id = QStringLiteral("configmap web"),
                                       .tag = QStringLiteral("1")};
        return test::waitFor(askOffered<Properties>(*platform, [&](Properties& of) {
            return of.changeProperties(service, set, {{QStringLiteral("mode"), {}, {}}}, false, {},
                                       {});
        }));
    }

    int trial = 200; ///< how it answers to a dry run
    QList<QByteArray> patches;
};

TEST_F(KubePropertiesTest, AChangeIsTriedOnTheServerFirst)
{
    EXPECT_TRUE(change());
    const QByteArray path = "/api/v1/namespaces/shop/configmaps/web";
    EXPECT_EQ(patches, (QList<QByteArray>{path + "?dryRun=All", path}));
}

TEST_F(KubePropertiesTest, WhatTheTrialRefusesIsNotSent)
{
    trial = 422;
    EXPECT_FALSE(change());
    EXPECT_EQ(patches.size(), 1);
}

} // namespace
} // namespace quorate::platform::kubernetes
