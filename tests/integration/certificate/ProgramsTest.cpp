// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/Test.h"

#include "core/certificate/Files.h"
#include "tests/support/ChildProcess.h"
#include "tests/support/TempDir.h"
#include "tests/unit/certificate/Forge.h"

#include <QStandardPaths>

namespace quorate::certificate {
namespace {

using test::text;

/// Also where the file names say something else.
void expectPair(const QString& path, const char* password)
{
    const auto bundle = readFiles({path}, Secret(QByteArray(password)));
    ASSERT_TRUE(bundle);
    ASSERT_EQ(bundle->certificates.size(), 1U) << path.toStdString();
    ASSERT_EQ(bundle->keys.size(), 1U) << path.toStdString();
    EXPECT_EQ(bundle->certificates[0].name, text("t.example.org"));
    EXPECT_TRUE(bundle->keys[0].belongsTo(bundle->certificates[0]));
}

TEST(OtherPrograms, WhatCerttoolWritesIsRead)
{
    const test::TempDir folder;
    const auto certtool = [](const QStringList& arguments) {
        const auto done = test::runProgram(text("certtool"), arguments);
        EXPECT_EQ(done.exitCode, 0) << done.errors.toStdString();
    };
    const QString key = folder.path(text("key.txt"));
    const QString certificate = folder.path(text("certificate.txt"));
    const QString both = folder.path(text("both"));
    const QString plan = folder.write(text("plan"), "cn = \"t.example.org\"\n"
                                                    "dns_name = \"t.example.org\"\n"
                                                    "tls_www_server\nsigning_key\n"
                                                    "expiration_days = 3000\n");
    certtool(
        {text("--generate-privkey"), text("--key-type"), text("ecdsa"), text("--outfile"), key});
    certtool({text("--generate-self-signed"), text("--load-privkey"), key, text("--template"), plan,
              text("--outfile"), certificate});
    certtool({text("--to-p12"), text("--load-privkey"), key, text("--load-certificate"),
              certificate, text("--p12-name"), text("x"), text("--password"), text("secret"),
              text("--outder"), text("--outfile"), both});
    expectPair(both, "secret");
    const auto folderRead = readFiles({folder.path()}, Secret(QByteArray("secret")));
    ASSERT_TRUE(folderRead);
    EXPECT_EQ(folderRead->certificates.size(), 1U) << "each once, from three files";
    EXPECT_EQ(folderRead->keys.size(), 1U);
    EXPECT_TRUE(folderRead->problems.empty());
}

bool isThere(const char* program)
{
    return !QStandardPaths::findExecutable(text(program)).isEmpty();
}

void keytool(const QStringList& arguments)
{
    const auto done = test::runProgram(text("keytool"), arguments);
    EXPECT_EQ(done.exitCode, 0) << done.output.toStdString();
}

QString keytoolStore(const test::TempDir& folder, const char* type)
{
    const QString store = folder.path(text("store"));
    keytool({text("-genkeypair"), text("-alias"), text("a"), text("-keyalg"), text("EC"),
             text("-dname"), text("CN=t.example.org"), text("-ext"), text("san=dns:t.example.org"),
             text("-storetype"), text(type), text("-keystore"), store, text("-storepass"),
             text("secret1"), text("-keypass"), text("secret1"), text("-validity"), text("3000")});
    return store;
}

TEST(OtherPrograms, WhatKeytoolWritesIsRead)
{
    if (!isThere("keytool")) {
        GTEST_SKIP() << "there is no Java here";
    }
    const test::TempDir folder;
    expectPair(keytoolStore(folder, "PKCS12"), "secret1");
}

TEST(OtherPrograms, JavaKeyStoresAreRead)
{
    if (!isThere("keytool")) {
        GTEST_SKIP() << "there is no Java here";
    }
    for (const char* type : {"JKS", "JCEKS"}) {
        const test::TempDir folder;
        expectPair(keytoolStore(folder, type), "secret1");
    }
}

TEST(OtherPrograms, WhatXcaPrintsIsRead)
{
    const test::TempDir folder;
    const test::Forged root = forge(test::authorityWish(text("Root")));
    const QByteArray pem = forge(test::serverWish(), &root).pem() + root.pem();
    const auto printed =
        test::runProgram(text("xca"), {text("--no-gui"), text("--text"), text("--pem"),
                                       folder.write(text("chain.pem"), pem)});
    ASSERT_TRUE(printed.output.contains("Subject Public Key Info")) << printed.errors.toStdString();
    const Bundle bundle = readBundle(printed.output);
    EXPECT_EQ(bundle.certificates, readBundle(pem).certificates);
    EXPECT_TRUE(bundle.problems.empty());
}

} // namespace
} // namespace quorate::certificate
