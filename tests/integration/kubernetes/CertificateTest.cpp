// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/integration/kubernetes/LabCtl.h"
#include "tests/integration/kubernetes/LabPlatform.h"
#include "tests/unit/certificate/Forge.h"

#include <QFile>
#include <QJsonArray>

namespace quorate::platform::kubernetes {
namespace {

using test::Forged;

const QString kSecrets = QStringLiteral("/api/v1/namespaces/default/secrets");

class LabCertificates : public LabPlatform {
protected:
    static Forged longLasting()
    {
        auto wish = test::serverWish();
        wish.toDays = 3000;
        return test::forge(wish);
    }
    static int send(const char* method, const QString& path, const QByteArray& body = {})
    {
        labtest::LabCall call;
        call.method = method;
        call.path = path;
        call.body = body;
        return lab().send(1, call).status;
    }
    static QByteArray secretData(const char* field)
    {
        const QJsonObject secret = lab().get(1, kSecrets + test::text("/web-tls")).json();
        return QByteArray::fromBase64(
            secret[test::text("data")][QLatin1String(field)].toString().toLatin1());
    }

    LabCtl ctl{labOrNone()};
    test::TempDir files;
    test::Canary canary;
};

TEST_F(LabCertificates, ExchangeASecretAndBringTheFormerBack)
{
    using test::text;
    const Forged first = longLasting();
    const Forged second = longLasting();
    canary.watch(text("the first key"), first.keyPem().split('\n').value(1));
    canary.watch(text("the second key"), second.keyPem().split('\n').value(1));
    ASSERT_EQ(
        send("POST", kSecrets,
             R"({"type":"kubernetes.io/tls","metadata":{"name":"web-tls"},"data":{"tls.crt":")"
                 + first.pem().toBase64() + R"(","tls.key":")" + first.keyPem().toBase64()
                 + "\"}}"),
        201);
    const QString pem = files.write(text("new.pem"), second.pem() + second.keyPem());
    const QStringList pair{text("--pair"), text("default/web-tls"), text("--json")};
    const QStringList keep{text("--keep-pair"), files.path(text("former")), text("--yes")};
    const auto call = [&](const QStringList& words) {
        const auto said = ctl.call(words + pair);
        canary.expectNotIn(said.output + said.errors, words.join(QLatin1Char(' ')));
        return said;
    };
    const auto refused = call(QStringList{text("cert"), text("replace"), pem} + keep);
    EXPECT_EQ(refused.exitCode, 1);
    EXPECT_TRUE(refused.output.contains("read-only")) << refused.output.toStdString();
    ctl.expectDone({text("cluster"), text("read-only"), text("off")});

    const auto checked = call({text("cert"), text("check"), pem});
    EXPECT_EQ(checked.exitCode, 0) << checked.output.toStdString();
    EXPECT_EQ(documentOf(checked)[text("differences")].toArray().size(), 2);
    EXPECT_EQ(secretData("tls.crt"), first.pem()) << "a trial by the API server changes nothing";

    const auto applied = call(QStringList{text("cert"), text("replace"), pem} + keep);
    EXPECT_EQ(applied.exitCode, 0) << applied.output.toStdString();
    EXPECT_EQ(secretData("tls.crt"), second.pem());
    EXPECT_EQ(QFile::permissions(files.path(text("former/key.pem")))
                  & (QFileDevice::ReadGroup | QFileDevice::ReadOther),
              QFileDevice::Permissions());

    const auto back = call(QStringList{text("cert"), text("rollback")} + keep);
    EXPECT_EQ(back.exitCode, 0) << back.output.toStdString();
    EXPECT_EQ(secretData("tls.crt"), first.pem());
    canary.expectNotBelow(ctl.home().path());
    canary.expectNotInLogs(ctl.home().path());
    EXPECT_EQ(send("DELETE", kSecrets + text("/web-tls")), 200);
}

TEST_F(LabCertificates, TheBoardHasTheControlPlaneAndOurOwn)
{
    using test::text;
    const auto said = ctl.call({text("cert"), text("list"), text("--json")});
    QStringList roles;
    for (const QJsonValue row : documentOf(said)[text("rows")].toArray()) {
        EXPECT_EQ(row[text("status")] == text("not-checked"), row[text("role")] == text("kubelet"))
            << "simulated kubelets do not listen\n"
            << said.output.toStdString();
        roles.append(row[text("role")].toString());
    }
    EXPECT_EQ(roles.count(text("API server")), 3) << said.output.toStdString();
    EXPECT_EQ(roles.count(text("etcd")), 3);
    EXPECT_EQ(roles.count(text("client certificate")), 1);
}

} // namespace
} // namespace quorate::platform::kubernetes
