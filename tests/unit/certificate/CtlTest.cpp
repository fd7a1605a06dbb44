// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/Test.h"

#include "tests/support/Canary.h"
#include "tests/support/ChildProcess.h"
#include "tests/support/Environment.h"
#include "tests/support/TempDir.h"
#include "tests/unit/certificate/Forge.h"

#include <openssl/rsa.h>

#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTcpServer>

/// `quoratectl cert` as its users meet it.
namespace quorate::certificate {
namespace {

using test::forge;
using test::Forged;
using test::text;

class CertificateCommand : public testing::Test {
protected:
    CertificateCommand()
    {
        canary.watch(text("key"), QByteArray(server.keyPem()).split('\n').at(1));
        folder.write(text("root.pem"), root.pem());
        folder.write(text("server.pem"), server.pem() + server.keyPem());
    }

    /// With a home that would be made if it were needed.
    test::ProgramOutcome run(const char* words)
    {
        QStringList list = text(words).split(QLatin1Char(' '));
        for (QString& word : list) {
            if (word.endsWith(text(".pem"))) {
                word = folder.path(word);
            }
        }
        list << text("--home") << folder.path(text("home"));
        auto said = test::runProgram(test::buildPath(text("bin/quoratectl")), list);
        EXPECT_FALSE(QFileInfo::exists(folder.path(text("home")))) << words;
        canary.expectNotIn(said.output + said.errors, text(words));
        return said;
    }

    static QJsonObject json(const test::ProgramOutcome& said)
    {
        return QJsonDocument::fromJson(said.output).object();
    }

    test::TempDir folder;
    test::Canary canary;
    Forged root = forge(test::authorityWish(text("Root")));
    Forged server = forge(test::serverWish(), &root);
};

TEST_F(CertificateCommand, JudgesAndSaysSoByItsExitCode)
{
    const auto good =
        run("cert verify server.pem --ca root.pem --host a.example.org --at 2026-12-01 "
            "--json");
    EXPECT_EQ(good.exitCode, 0) << good.errors.toStdString();
    EXPECT_TRUE(json(good)[text("trusted")].toBool());
    EXPECT_TRUE(json(good)[text("problems")].toArray().isEmpty());
    EXPECT_EQ(json(good)[text("chain")][0][text("name")], text("a.example.org"));

    const auto late = run("cert verify server.pem --ca root.pem --at 1900000000 --json");
    EXPECT_EQ(late.exitCode, 1);
    EXPECT_FALSE(json(late)[text("trusted")].toBool(true));
    const QJsonValue problem = json(late)[text("problems")][0];
    EXPECT_EQ(problem[text("code")], text("expired"));
    EXPECT_FALSE(problem[text("text")].toString().isEmpty());
    EXPECT_FALSE(problem[text("cure")].toString().isEmpty());

    EXPECT_EQ(run("cert verify server.pem --at yesterday").exitCode, 2);
    EXPECT_EQ(run("cert verify nowhere.pem").exitCode, 1);
    const auto plain = run("cert verify server.pem --ca root.pem --host b --at 2026-12-01");
    EXPECT_EQ(plain.exitCode, 1);
    EXPECT_TRUE(plain.output.startsWith("Not trusted as a TLS server for b.\n"));
}

TEST_F(CertificateCommand, ShowsAndTellsWhatEndsSoon)
{
    const auto shown = run("cert show server.pem --json");
    EXPECT_EQ(shown.exitCode, 0) << shown.errors.toStdString();
    const QJsonObject certificate = json(shown)[text("certificates")][0].toObject();
    EXPECT_EQ(certificate[text("subject")], text("CN = a.example.org"));
    EXPECT_EQ(json(shown)[text("keys")][0][text("certificate")], certificate[text("sha256")]);
    EXPECT_EQ(run("cert show server.pem --days 99999").exitCode, 1);
    EXPECT_EQ(run("cert show server.pem --days soon").exitCode, 2);
    EXPECT_EQ(run("cert show nowhere").exitCode, 1);
}

TEST_F(CertificateCommand, WhatWasNotCheckedIsNoAllClear)
{
    folder.write(text("cut.pem"), root.pem().left(200));
    folder.write(text("key.pem"), server.keyPem());
    EXPECT_EQ(run("cert show root.pem --days 0").exitCode, 0);
    for (const char* words : {"cert show root.pem cut.pem", "cert show root.pem cut.pem --days 0",
                              "cert show key.pem --days 0", "cert show nowhere.pem --days 0",
                              "cert verify server.pem cut.pem --ca root.pem --at 2026-12-01",
                              "cert verify server.pem --ca cut.pem"}) {
        EXPECT_EQ(run(words).exitCode, 3) << words;
    }
    EXPECT_EQ(run("cert show gopher://127.0.0.1:1").exitCode, 2);
    EXPECT_EQ(run("cert verify server.pem --host a:b").exitCode, 2);
}

TEST_F(CertificateCommand, BothCertificatesOfAServerAndItsStapleCount)
{
    auto wish = test::serverWish();
    wish.toDays = -1;
    const Forged rsa = forge(wish, &root, {EVP_RSA_gen(2048), EVP_PKEY_free});
    wish.toDays = 3000;
    const Forged ec = forge(wish, &root);
    const QString chain = folder.path(text("root.pem"));
    for (const char* protocol : {"-tls1_2", "-tls1_3"}) {
        const quint16 port = test::freePort();
        test::ChildProcess endpoint;
        ASSERT_TRUE(endpoint.start(
            text("openssl"),
            {text("s_server"), text("-accept"), text("127.0.0.1:%1").arg(port), text("-www"),
             text(protocol), text("-cert"), folder.write(text("ec"), ec.pem() + ec.keyPem()),
             text("-dcert"), folder.write(text("rsa"), rsa.pem() + rsa.keyPem()),
             text("-cert_chain"), chain, text("-dcert_chain"), chain, text("-status_file"),
             folder.write(text("staple"), forgeOcsp(root, ec, root))}));
        ASSERT_TRUE(endpoint.waitForOutput(QRegularExpression(text("ACCEPT"))));
        const auto shown =
            run(qPrintable(text("cert show https://127.0.0.1:%1/admin --days 0 --json").arg(port)));
        EXPECT_EQ(shown.exitCode, 1) << protocol;
        EXPECT_EQ(json(shown)[text("verdict")][text("text")],
                  text("1 certificate has expired. 1 certificate has been revoked. 2 certificates "
                       "were checked."));
    }
}

TEST_F(CertificateCommand, ShowsWhatAnEndpointServes)
{
    const quint16 port = test::freePort();
    test::ChildProcess endpoint;
    ASSERT_TRUE(
        endpoint.start(text("openssl"),
                       {text("s_server"), text("-accept"), text("127.0.0.1:%1").arg(port),
                        text("-cert"), folder.path(text("server.pem")), text("-cert_chain"),
                        folder.path(text("root.pem")), text("-www"), text("-naccept"), text("2")}));
    ASSERT_TRUE(endpoint.waitForOutput(QRegularExpression(text("ACCEPT"))));
    const auto shown = run(qPrintable(text("cert show 127.0.0.1:%1 --json").arg(port)));
    EXPECT_EQ(shown.exitCode, 0) << shown.errors.toStdString();
    const QJsonArray certificates = json(shown)[text("certificates")].toArray();
    ASSERT_EQ(certificates.size(), 2);
    EXPECT_EQ(certificates[0][text("name")], text("a.example.org"));
    EXPECT_EQ(certificates[1][text("name")], text("Root"));
    EXPECT_EQ(run(qPrintable(text("cert show 127.0.0.1:%1").arg(port))).exitCode, 3)
        << "nobody is there any more";
}

} // namespace
} // namespace quorate::certificate
