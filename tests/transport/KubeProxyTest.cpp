// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/kubernetes/client/EtcdClient.h"
#include "tests/support/Environment.h"
#include "tests/transport/KubeFixture.h"

#include <QTcpServer>

namespace quorate::platform::kubernetes {
namespace {

using test::FakeRequest;
using test::FakeServer;

class KubeProxyTest : public KubeFixture {
protected:
    KubeProxyTest()
    {
        server.onRequest([](const FakeRequest&, QSslSocket* socket) {
            FakeServer::answer(socket, 200, R"({"kind":"NodeList","items":[]})");
        });
    }
};

TEST_F(KubeProxyTest, GoesThroughItsProxyAlsoToThisMachine)
{
    const test::ConnectProxy proxy("me:p@w");
    options.proxy = QUrl(QStringLiteral("http://me:p%40w@127.0.0.1:%1").arg(proxy.port()));
    ASSERT_TRUE(get(kNodes).has_value());
    ASSERT_FALSE(proxy.requests().isEmpty());
    EXPECT_EQ(proxy.requests().last(),
              "CONNECT 127.0.0.1:" + QByteArray::number(server.port()) + " HTTP/1.1");
}

TEST_F(KubeProxyTest, AProxyThatIsNotThereIsNamedAndNotTheNode)
{
    const QString nobody = QStringLiteral("127.0.0.1:%1").arg(test::freePort());
    for (const char* scheme : {"http://", "socks5://"}) {
        options.proxy = QUrl(QString::fromLatin1(scheme) + nobody);
        restart();
        const auto result = get(kNodes);
        ASSERT_FALSE(result.has_value());
        EXPECT_EQ(result.error().code, QStringLiteral("proxy-unreachable"));
        EXPECT_EQ(result.error().message,
                  QStringLiteral("The proxy %1 refused the connection").arg(nobody));
    }
    options.proxy = QUrl(QStringLiteral("socks5://proxy.invalid:1080"));
    restart();
    const QString unresolved = get(kNodes).error().message.english();
    EXPECT_TRUE(
        unresolved.startsWith(QStringLiteral("The host name of the proxy proxy.invalid:1080")))
        << unresolved.toStdString();
}

/// Nobody can tell whose silence it is.
TEST_F(KubeProxyTest, ASilentProxyIsNamedBesideTheNode)
{
    QTcpServer silent;
    ASSERT_TRUE(silent.listen(QHostAddress::LocalHost));
    options.proxy = QUrl(QStringLiteral("http://127.0.0.1:%1").arg(silent.serverPort()));
    options.limits.total = Millis(50);
    const auto result = get(kNodes);
    ASSERT_FALSE(result.has_value());
    EXPECT_EQ(result.error().kind, ErrorKind::Timeout);
    EXPECT_TRUE(result.error().message.english().contains(
        QStringLiteral("through the proxy 127.0.0.1:%1").arg(silent.serverPort())))
        << result.error().message.english().toStdString();
}

TEST_F(KubeProxyTest, AProxyThatRefusesIsAnError)
{
    const test::ConnectProxy proxy("me:right");
    options.proxy = QUrl(QStringLiteral("http://me:wrong@127.0.0.1:%1").arg(proxy.port()));
    const auto result = get(kNodes);
    ASSERT_FALSE(result.has_value());
    EXPECT_EQ(result.error().kind, ErrorKind::Transport);
    EXPECT_TRUE(server.received().isEmpty());
}

TEST_F(KubeProxyTest, EtcdIsAskedThroughItToo)
{
    const test::ConnectProxy proxy;
    KubernetesOptions to = platformOptions();
    to.proxy = QUrl(QStringLiteral("http://127.0.0.1:%1").arg(proxy.port()));
    to.etcd = EtcdAccess{.identity = {}, .trust = options.trust, .port = server.port()};
    EtcdClient etcd(to, QStringLiteral("127.0.0.1"));
    const auto answers = test::waitFor(etcd.ask(kNever, {}));
    EXPECT_FALSE(proxy.requests().isEmpty());
    ASSERT_TRUE(answers && answers->trouble);
    EXPECT_EQ(answers->trouble->code, QStringLiteral("bad-etcd-answer")) << "this is no etcd";
}

TEST_F(KubeProxyTest, AProxyMayBeReachedOverTlsIfItsCertificateIsTrusted)
{
    const test::ConnectProxy proxy;
    FakeServer front(test::selfSigned()); // ends TLS, and passes everything on to the proxy
    QTcpSocket onward;
    front.onBytes([&](QSslSocket* socket, const QByteArray& bytes) {
        if (onward.state() == QAbstractSocket::UnconnectedState) {
            onward.connectToHost(QHostAddress::LocalHost, proxy.port());
            QObject::connect(&onward, &QTcpSocket::readyRead, socket,
                             [&onward, socket] { socket->write(onward.readAll()); });
        }
        onward.write(bytes);
    });
    options.proxy = front.url({});
    const auto refused = get(kNodes);
    ASSERT_FALSE(refused.has_value());
    EXPECT_EQ(refused.error().code, QStringLiteral("proxy-certificate"));
    front.setIdentity(authority().issue());
    const auto result = get(kNodes);
    EXPECT_TRUE(result.has_value()) << describe(result.error()).english().toStdString();
    EXPECT_EQ(proxy.requests().size(), 1);
}

} // namespace
} // namespace quorate::platform::kubernetes
