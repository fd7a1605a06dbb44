// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/Test.h"

#include "core/certificate/Judge.h"
#include "core/certificate/Read.h"
#include "tests/support/TempDir.h"
#include "tests/unit/certificate/Forge.h"

#include <openssl/rsa.h>
#include <openssl/x509v3.h>

#include <algorithm>

namespace quorate::certificate {
namespace {

using test::authorityWish;
using test::CertificateWish;
using test::forge;
using test::Forged;
using test::kForged;
using test::serverWish;
using test::text;

/// Root, issuer and server; a test changes one of them.
class CertificateJudge : public testing::Test {
protected:
    [[nodiscard]] Verdict judged(const QByteArray& pem, const char* host = "") const
    {
        return judge(readBundle(pem), {kForged, text(host), readBundle(root.pem()).certificates});
    }

    /// The one problem that there is.
    static void expectProblem(const Verdict& verdict, bool isTrusted, const char* code,
                              const char* part)
    {
        EXPECT_EQ(verdict.isTrusted, isTrusted) << code;
        ASSERT_EQ(verdict.problems.size(), 1U) << code;
        const Problem& problem = verdict.problems.front();
        EXPECT_EQ(problem.code, text(code));
        EXPECT_EQ(problem.isError, !isTrusted) << code;
        EXPECT_TRUE((problem.text.english() + problem.cure.english()).contains(text(part)))
            << (problem.text.english() + QLatin1Char('\n') + problem.cure.english()).toStdString();
    }

    Forged root = forge(authorityWish(text("Root")));
    Forged issuer = forge(authorityWish(text("Issuer")), &root);
    Forged server = forge(serverWish(), &issuer);
};

TEST_F(CertificateJudge, AGoodChainIsOrderedAndHasNoRoot)
{
    const QByteArray pem = server.keyPem() + server.pem() + issuer.pem() + root.pem();
    const Verdict verdict = judged(pem, "a.example.org");
    EXPECT_TRUE(verdict.isTrusted);
    EXPECT_TRUE(verdict.problems.empty());
    ASSERT_EQ(verdict.chain.size(), 2U);
    EXPECT_EQ(verdict.chain[0].name, text("a.example.org"));
    EXPECT_EQ(verdict.chain[1].name, text("Issuer"));

    const Verdict shuffled = judged(root.pem() + issuer.pem() + server.pem());
    expectProblem(shuffled, true, "wrong-order", "server certificate first");
    EXPECT_EQ(shuffled.chain, verdict.chain);
}

TEST_F(CertificateJudge, WhyItIsNotTrustedIsSaid)
{
    CertificateWish wish = serverWish();
    wish.extensions.push_back({NID_info_access, "caIssuers;URI:http://ca.example.org/i.crt"});
    expectProblem(judged(forge(wish, &issuer).pem()), false, "missing-intermediate",
                  "The certificate of Issuer, which issued a.example.org, is missing");
    expectProblem(judged(forge(wish, &issuer).pem()), false, "missing-intermediate",
                  "http://ca.example.org/i.crt");
    expectProblem(judged(server.pem() + issuer.pem(), "b.example.org"), false, "wrong-host",
                  "is valid for a.example.org, not for b.example.org");
    wish = serverWish();
    wish.toDays = -1;
    expectProblem(judged(forge(wish, &issuer).pem() + issuer.pem()), false, "expired",
                  "2026-11-30");
    wish = serverWish();
    wish.fromDays = 1;
    expectProblem(judged(forge(wish, &issuer).pem() + issuer.pem()), false, "not-yet-valid",
                  "2026-12-02");
    wish = serverWish();
    wish.extensions[2].value = "clientAuth";
    expectProblem(judged(forge(wish, &issuer).pem() + issuer.pem()), false, "no-server-purpose",
                  "serverAuth");
    expectProblem(judged(forge(serverWish()).pem()), false, "self-signed", "is self-signed");
    const Forged stranger = forge(authorityWish(text("Stranger")));
    expectProblem(judged(forge(serverWish(), &stranger).pem() + stranger.pem()), false,
                  "unknown-authority", "Stranger");
    expectProblem(judged(server.keyPem()), false, "no-certificate", "private key");
}

TEST_F(CertificateJudge, WhatIsDoubtfulIsSaidOfTrustedOnesToo)
{
    const QByteArray above = issuer.pem();
    expectProblem(judged(server.pem() + above + issuer.keyPem()), true, "key-mismatch",
                  "a.example.org");
    CertificateWish wish = serverWish();
    wish.extensions.pop_back();
    expectProblem(judged(forge(wish, &issuer).pem() + above, "a.example.org"), true,
                  "name-only-in-cn", "a.example.org");
    wish = serverWish();
    wish.extensions[0].value = "CA:TRUE";
    expectProblem(judged(forge(wish, &issuer).pem() + above), true, "authority-as-server",
                  "a.example.org");
    wish = serverWish();
    wish.digest = EVP_sha1();
    expectProblem(judged(forge(wish, &issuer).pem() + above), true, "weak-signature", "SHA1");
    const std::shared_ptr<EVP_PKEY> weak(EVP_RSA_gen(1024), EVP_PKEY_free);
    expectProblem(judged(forge(serverWish(), &issuer, weak).pem() + above), true, "weak-key",
                  "RSA 1024");
    wish = authorityWish(text("Issuer"));
    wish.toDays = 50;
    const Forged brief = forge(wish, &root);
    expectProblem(judged(forge(serverWish(), &brief).pem() + brief.pem()), true,
                  "authority-ends-earlier", "2027-01-20");
}

TEST_F(CertificateJudge, TheServersCertificateIsThatOfTheKey)
{
    const Forged second = forge(serverWish(), &issuer);
    const Bundle bundle = readBundle(issuer.pem() + server.pem() + second.pem() + second.keyPem());
    ASSERT_NE(findLeaf(bundle), nullptr);
    EXPECT_EQ(*findLeaf(bundle), bundle.certificates[2]);
    EXPECT_EQ(findLeaf(Bundle{}), nullptr);
}

TEST_F(CertificateJudge, ARootCountsFromWhenTheSystemHasItUntilItIsGone)
{
    const test::TempDir folder;
    const QByteArray stranger = forge(authorityWish(text("Stranger"))).pem();
    qputenv("SSL_CERT_FILE", folder.write(text("roots.pem"), stranger).toLocal8Bit());
    const Bundle bundle = readBundle(server.pem() + issuer.pem());
    EXPECT_FALSE(judge(bundle, {kForged}).isTrusted);
    folder.write(text("roots.pem"), stranger + root.pem());
    EXPECT_TRUE(judge(bundle, {kForged}).isTrusted);
    EXPECT_FALSE(judge(bundle, {kForged, text("b.example.org")}).isTrusted);
    EXPECT_TRUE(judge(bundle, {kForged}).isTrusted) << "what was asked before is forgotten";
    folder.write(text("roots.pem"), stranger);
    EXPECT_FALSE(judge(bundle, {kForged}).isTrusted);
    qunsetenv("SSL_CERT_FILE");
}

TEST_F(CertificateJudge, ARootThatIsRejectedForServersIsNotTrusted)
{
    X509_add1_reject_object(root.x509.get(), OBJ_nid2obj(NID_server_auth));
    QByteArray der(i2d_X509_AUX(root.x509.get(), nullptr), '\0');
    auto* at = reinterpret_cast<unsigned char*>(der.data());
    i2d_X509_AUX(root.x509.get(), &at);
    const Bundle roots = readBundle(der);
    ASSERT_EQ(roots.certificates.size(), 1U);
    EXPECT_FALSE(judge(readBundle(server.pem() + issuer.pem()), {kForged, {}, roots.certificates})
                     .isTrusted);
}

} // namespace
} // namespace quorate::certificate
