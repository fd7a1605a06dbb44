// SPDX-License-Identifier: GPL-3.0-or-later
// What is written for certificates, and what is never written over.
#include "core/service/certificate/SigningRequests.h"
#include "core/certificate/Read.h"
#include "core/service/certificate/ExchangeService.h"
#include "core/service/certificate/ServerTrust.h"
#include "tests/support/TempDir.h"
#include "tests/support/Test.h"
#include "tests/transport/TestAuthority.h"

namespace quorate::service {
namespace {

using test::text;

class CertificateFiles : public testing::Test {
protected:
    [[nodiscard]] Result<RequestRecord> order(const QString& file, bool isNamed)
    {
        return test::waitFor(requests.make({.wish = {.commonName = text("a.example.org")},
                                            .requestFile = file,
                                            .isFileNamed = isNamed}));
    }

    test::TempDir folder;
    std::shared_ptr<const Clock> clock = std::make_shared<SystemClock>();
    std::unique_ptr<store::Store> store = *store::Store::open(folder.path(text("q.db")), *clock);
    std::unique_ptr<secret::SecretStore> secrets = secret::makeMemoryStore();
    Context context{.store = *store, .clock = clock, .secrets = *secrets};
    Pool pool;
    SigningRequests requests{context, pool};
};

TEST_F(CertificateFiles, ARequestTakesTheFileOfAnOlderOneOnlyWhenThatWasNamed)
{
    const QString file = folder.path(text("a.csr"));
    ASSERT_TRUE(order(file, false));
    const QByteArray first = folder.read(text("a.csr"));
    const auto again = order(file, false);
    ASSERT_FALSE(again);
    EXPECT_EQ(again.error().code, text("request-file-taken"));
    EXPECT_EQ(folder.read(text("a.csr")), first);
    EXPECT_EQ(requests.waiting().size(), 1U) << "nor is a key made for it";
    const auto named = order(file, true);
    ASSERT_TRUE(named);
    EXPECT_EQ(folder.read(text("a.csr")), named->pem);
    const auto shown = order({}, true);
    ASSERT_TRUE(shown);
    EXPECT_TRUE(shown->pem.startsWith("-----BEGIN CERTIFICATE REQUEST"));
}

TEST_F(CertificateFiles, CertificatesOfServersReplaceNothingUnlessTold)
{
    const test::TestAuthority one(text("One"));
    const test::TestAuthority other(text("Other"));
    const auto shown = [](const test::TestAuthority& of) {
        return certificate::readBundle(of.certificate().toPem()).certificates;
    };
    const TrustMembers before{{.name = text("a"), .shown = shown(one)}};
    const TrustMembers now{{.name = text("new"), .shown = shown(one)},
                           {.name = text("a"), .shown = shown(other)}};
    ASSERT_TRUE(saveCertificates(folder.path(text("s")), before, false));
    EXPECT_TRUE(saveCertificates(folder.path(text("s")), before, false)) << "the same again";
    const QByteArray kept = folder.read(text("s/a.crt"));
    const auto refused = saveCertificates(folder.path(text("s")), now, false);
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().code, text("file-taken"));
    EXPECT_EQ(folder.read(text("s/a.crt")), kept);
    EXPECT_FALSE(QFile::exists(folder.path(text("s/new.crt")))) << "all or nothing";
    ASSERT_TRUE(saveCertificates(folder.path(text("s")), now, true));
    EXPECT_NE(folder.read(text("s/a.crt")), kept);
}

TEST_F(CertificateFiles, AFormerPairStaysWhereAnotherOneIsToBeKept)
{
    const QString kept = folder.path(text("former"));
    ASSERT_TRUE(writePairApart(kept, "chain", Secret(QByteArray("key"))));
    EXPECT_TRUE(writePairApart(kept, "chain", Secret(QByteArray("key"))));
    const auto refused = writePairApart(kept, "chain", Secret(QByteArray("another")));
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().code, text("file-taken"));
    EXPECT_EQ(folder.read(text("former/key.pem")), "key");
}

} // namespace
} // namespace quorate::service
