// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/Test.h"

#include "core/certificate/Judge.h"
#include "core/certificate/Read.h"
#include "core/net/Handshake.h"
#include "tests/integration/certificate/RealServers.h"

#include <QTcpServer>

namespace quorate::net {
namespace {

using certificate::Bundle;
using test::ChildProcess;
using test::Forged;
using test::freePort;
using test::isListening;
using test::Shelf;
using test::text;

Bundle bundleOf(const Served& served)
{
    QByteArray all;
    for (const QByteArray& der : served.certificates) {
        all += der;
    }
    return certificate::readBundle(all);
}

QStringList namesOf(const Result<Served>& served)
{
    QStringList names;
    if (served) {
        for (const auto& certificate : bundleOf(*served).certificates) {
            names.append(certificate.name);
        }
    } else {
        names.append(describe(served.error()).english());
    }
    return names;
}

Result<Served> visit(const QString& host, int port, Opening opening = Opening::None)
{
    HandshakeOptions options;
    options.address = text("127.0.0.1");
    return test::waitFor(shakeHands({host, port, opening}, options, {}));
}

QByteArray tlsServer(const QByteArray& listen, const QString& pem, const char* more = "")
{
    const QByteArray file = pem.toLocal8Bit();
    return "server { listen " + listen + " ssl; ssl_certificate " + file + "; ssl_certificate_key "
           + file + "; " + more + " }\n";
}

TEST(RealServers, NginxByNameByAddressAndWithBadChains)
{
    Shelf shelf;
    auto otherWish = test::serverWish();
    otherWish.name = text("b.example.org");
    const Forged other = test::forge(otherWish, &shelf.middle);
    const QByteArray port = QByteArray::number(freePort());
    const QByteArray bare = QByteArray::number(freePort());
    const QByteArray mixed = QByteArray::number(freePort());
    const QString good = shelf.put("good.pem", {&shelf.server, &shelf.middle});
    const QString second = shelf.put("other.pem", {&other, &shelf.middle});
    const quint16 mail = freePort();
    const QByteArray goodFile = good.toLocal8Bit();
    ChildProcess nginx;
    ASSERT_TRUE(test::startNginx(
        nginx, shelf,
        tlsServer("127.0.0.1:" + port, good, "server_name a.example.org; ssl_protocols TLSv1.2;")
            + tlsServer("127.0.0.1:" + port, second, "server_name b.example.org;")
            + tlsServer("127.0.0.2:" + port, second)
            + tlsServer("127.0.0.1:" + bare, shelf.put("bare.pem", {&shelf.server}))
            + tlsServer("127.0.0.1:" + mixed,
                        shelf.put("mixed.pem", {&shelf.server, &shelf.root, &shelf.middle})),
        "server_name mail.example.org; auth_http 127.0.0.1:1; server { listen 127.0.0.1:"
            + QByteArray::number(mail) + "; protocol smtp; starttls on; ssl_certificate " + goodFile
            + "; ssl_certificate_key " + goodFile + "; }\n"));
    ASSERT_TRUE(isListening(port.toUShort())) << nginx.errors().toStdString();

    const auto first = visit(text("a.example.org"), port.toInt());
    EXPECT_EQ(namesOf(first), QStringList({text("a.example.org"), text("Middle")}));
    EXPECT_EQ(first->protocol, text("TLS 1.2"));
    EXPECT_FALSE(first->asksForCertificate);
    EXPECT_EQ(namesOf(visit(text("b.example.org"), port.toInt())).first(), text("b.example.org"));

    // Two addresses behind one name, and a third where nobody is.
    const auto lookUp = [](const QString&) {
        return ready<QStringList>(
            QStringList{text("127.0.0.1"), text("127.0.0.2"), text("127.0.0.3"), text("::1")});
    };
    const auto all =
        test::waitFor(visitAll({text("a.example.org"), port.toInt()}, {}, kHandshakeMax, lookUp));
    ASSERT_TRUE(all);
    ASSERT_EQ(all->size(), 3U) << "nobody answers by IPv6, so that is not told";
    EXPECT_EQ(namesOf(all->at(0).served).first(), text("a.example.org"));
    EXPECT_EQ(namesOf(all->at(1).served).first(), text("b.example.org"));
    EXPECT_FALSE(all->at(2).served);

    const certificate::Question question{test::kForged, text("a.example.org"),
                                         certificate::readBundle(shelf.root.pem()).certificates};
    const auto codes = [&question](const Result<Served>& served) {
        QStringList list;
        for (const auto& problem : certificate::judge(bundleOf(*served), question).problems) {
            list.append(problem.code);
        }
        return list;
    };
    EXPECT_EQ(codes(first), QStringList());
    EXPECT_EQ(codes(visit(text("a.example.org"), bare.toInt())),
              QStringList(text("missing-intermediate")));
    EXPECT_EQ(codes(visit(text("a.example.org"), mixed.toInt())), QStringList(text("wrong-order")));

    EXPECT_EQ(namesOf(visit(text("mail.example.org"), mail, Opening::Smtp)).first(),
              text("a.example.org"));
    EXPECT_FALSE(visit(text("mail.example.org"), mail)) << "without the talk it is no TLS";
}

/// Both ways of a refusal: TLS 1.2 ends the handshake, TLS 1.3 speaks up behind it.
TEST(RealServers, HaproxyDemandsACertificateAndShowsItsOwn)
{
    Shelf shelf;
    const QByteArray pem = shelf.put("good.pem", {&shelf.server, &shelf.middle}).toLocal8Bit();
    const QByteArray ca = shelf.folder().write(text("ca.pem"), shelf.root.pem()).toLocal8Bit();
    const quint16 old = freePort();
    const quint16 present = freePort();
    const auto bind = [&](quint16 port, const char* version) {
        return " bind 127.0.0.1:" + QByteArray::number(port) + " ssl crt " + pem + " ca-file " + ca
               + " verify required ssl-max-ver " + version + "\n";
    };
    ChildProcess haproxy;
    ASSERT_TRUE(test::startHaproxy(
        haproxy, shelf, "frontend f\n" + bind(old, "TLSv1.2") + bind(present, "TLSv1.3")));
    ASSERT_TRUE(isListening(present)) << haproxy.errors().toStdString();
    for (const auto& [port, protocol] :
         {std::pair(old, text("TLS 1.2")), std::pair(present, text("TLS 1.3"))}) {
        const auto served = visit(text("a.example.org"), port);
        EXPECT_EQ(namesOf(served), QStringList({text("a.example.org"), text("Middle")}));
        ASSERT_TRUE(served);
        EXPECT_TRUE(served->asksForCertificate);
        EXPECT_EQ(served->protocol, protocol);
    }
}

TEST(RealServers, PostgresAndLdapAreAskedForTls)
{
    Shelf shelf;
    const QString pem = shelf.put("good.pem", {&shelf.server, &shelf.middle});
    const quint16 database = freePort();
    const quint16 directory = freePort();
    ChildProcess slapd;
    ASSERT_TRUE(test::startSlapd(slapd, shelf, pem, directory));
    ChildProcess postgres;
    ASSERT_TRUE(test::startPostgres(postgres, shelf, pem, database));
    ASSERT_TRUE(isListening(directory)) << slapd.errors().toStdString();
    ASSERT_TRUE(isListening(database)) << postgres.errors().toStdString();
    EXPECT_EQ(namesOf(visit(text("db"), database, Opening::PostgreSql)).first(),
              text("a.example.org"));
    EXPECT_EQ(namesOf(visit(text("directory"), directory, Opening::Ldap)).first(),
              text("a.example.org"));
    // PostgreSQL accepts TLS without being asked from version 17 on, but a directory does not.
    EXPECT_EQ(visit(text("directory"), directory).error().kind, ErrorKind::Tls);
}

TEST(RealServers, AnEndpointIsReadAsPeopleWriteIt)
{
    const auto said = [](const char* written) {
        const auto endpoint = parseEndpoint(text(written));
        return endpoint ? endpoint->text() : endpoint.error().code;
    };
    EXPECT_EQ(said("a.example.org:443"), text("a.example.org:443"));
    EXPECT_EQ(said("https://a.example.org/"), text("a.example.org:443"));
    EXPECT_EQ(said("[::1]:8443"), text("[::1]:8443"));
    EXPECT_EQ(said("postgresql://db"), text("db:5432"));
    EXPECT_EQ(said("postgresql://db:6000"), text("postgresql://db:6000"));
    EXPECT_EQ(said("tls://db:5432"), text("tls://db:5432"));
    EXPECT_EQ(parseEndpoint(text("mail:587"))->opening, Opening::Smtp);
    EXPECT_EQ(said(" <HTTPS://me:pw@A.example.org:8443/a b?c#d> "), text("a.example.org:8443"));
    EXPECT_EQ(said("https://b\u00fccher.example/"), text("xn--bcher-kva.example:443"));
    EXPECT_EQ(said("xn--bcher-kva.example.:443"), text("xn--bcher-kva.example.:443"));
    EXPECT_EQ(said("imaps://mail"), text("mail:993"));
    EXPECT_EQ(said("jdbc:postgresql://db/usage"), text("db:5432"));
    EXPECT_EQ(said("[::1]"), text("[::1]:443"));
    EXPECT_FALSE(
        parseEndpoint(text("ftp://me:pw@a")).error().message.english().contains(text("pw")));
    const auto listed = readEndpointList("# ours\ra.example.org\r\n\nnowhere\n::1");
    ASSERT_EQ(listed.size(), 3U);
    EXPECT_EQ(listed[0].endpoint->text(), text("a.example.org:443"));
    EXPECT_EQ(listed[1].line, 4);
    EXPECT_FALSE(listed[1].endpoint);
    EXPECT_EQ(listed[2].endpoint->text(), text("[::1]:443"));
    EXPECT_EQ(readEndpointList(QByteArray::fromHex("fffe61003a003100")).at(0).endpoint->text(),
              text("a:1"));
    EXPECT_EQ(readEndpointList(QByteArray::fromHex("61003a003100")).at(0).endpoint.error().code,
              text("wrong-encoding"));
    for (const char* bad : {"a.example.org", "ftp://a:21", "http://a/", "a:0", ":443", "a b:1"}) {
        EXPECT_EQ(said(bad), text("bad-endpoint")) << bad;
    }
}

} // namespace
} // namespace quorate::net
