// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/Test.h"

#include "core/platform/kubernetes/act/KubeCertificates.h"
#include "core/platform/kubernetes/act/TlsSecret.h"
#include "tests/support/Canary.h"

#include <QJsonDocument>

namespace quorate::platform::kubernetes {
namespace {

using test::text;

const QByteArray kKey = "-----BEGIN PRIVATE KEY-----\nthe canary in this key\n";

/// As `kubectl apply` leaves one: with the key once more, escaped, in an annotation.
QByteArray applied()
{
    const QByteArray key = kKey.toBase64();
    return R"({"kind":"Secret","metadata":{"name":"web-tls","namespace":"shop","resourceVersion":"7",)"
           R"("annotations":{"kubectl.kubernetes.io/last-applied-configuration":)"
           R"("{\"data\":{\"tls.key\":\")"
           + key + R"(\"}}"},"managedFields":[{"f:data":{"f:tls.key":{}}}]},"data":{"tls.crt":")"
           + QByteArray("a chain").toBase64() + R"(","tls.key":")" + key + "\"}}";
}

TEST(TlsSecret, KeysAreTakenOutBeforeAnythingIsParsed)
{
    QByteArray body = applied();
    test::Canary canary;
    canary.watch(text("the key"), kKey);
    const auto secret = takeTlsSecret(body);
    ASSERT_TRUE(secret) << describe(secret.error()).english().toStdString();
    EXPECT_EQ(secret->keyPem->reveal(), kKey);
    EXPECT_EQ(secret->chainPem, "a chain");
    EXPECT_EQ(secret->version, text("7"));
    canary.expectNotIn(body, text("the answer that is left"));

    QByteArray none = R"({"metadata":{"name":"a"},"data":{"token":"eA=="}})";
    EXPECT_EQ(takeTlsSecret(none).error().code, text("bad-secret"));
}

TEST(TlsSecret, APatchNamesTheVersionThatItReplaces)
{
    const QByteArray patch = exchangePatch({.id = text("shop/web-tls"),
                                            .version = text("7"),
                                            .chainPem = "new",
                                            .keyPem = std::make_shared<const Secret>(kKey)});
    const QJsonObject sent = QJsonDocument::fromJson(patch).object();
    EXPECT_EQ(sent[text("metadata")][text("resourceVersion")], text("7"));
    EXPECT_EQ(sent[text("data")][text("tls.key")].toString().toLatin1(), kKey.toBase64());
}

TEST(TlsSecret, IngressesAreFoundByTheirSecret)
{
    const QJsonDocument list = QJsonDocument::fromJson(
        R"([{"metadata":{"name":"web","namespace":"shop"},"spec":{"tls":[
              {"hosts":["shop.example","*.shop.example"],"secretName":"web-tls"},{"hosts":["b"]}]},
             "status":{"loadBalancer":{"ingress":[{"ip":"10.0.0.9"}]}}}])");
    const auto uses = ingressUses(list.array());
    ASSERT_EQ(uses.size(), 1U);
    const IngressUse& use = uses.at(text("shop/web-tls"));
    EXPECT_EQ(use.usedBy, QStringList(text("ingress shop/web")));
    EXPECT_EQ(use.hosts.size(), 2);
    EXPECT_EQ(use.addresses.at(text("shop.example")), text("10.0.0.9"));
}

} // namespace
} // namespace quorate::platform::kubernetes
