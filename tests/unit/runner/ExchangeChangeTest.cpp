// SPDX-License-Identifier: GPL-3.0-or-later
// A certificate replacement, as ChangeRun carries it out.
#include "core/service/certificate/ExchangeChange.h"
#include "core/certificate/Read.h"
#include "tests/fixtures/FixtureCertificates.h"

#include "tests/unit/runner/NodeActFixture.h"

namespace quorate::service {
namespace {

/// Answers a replacement when the test does, after the scripted errors.
class ExchangingPlatform final : public WatchingPlatform, public platform::Certificates {
public:
    Resolver<bool> answer;
    int renewed = 0;
    std::vector<platform::CertificatePair> pairs;

    Result<void*> findOffered(std::type_index /*type*/) override
    {
        return static_cast<platform::Certificates*>(this);
    }
    Async<platform::Lease> renewLease(QString /*owner*/, std::stop_token /*stop*/) override
    {
        ++renewed;
        return ready<platform::Lease>(platform::Lease{});
    }
    Async<bool> exchange(platform::CertificateExchange /*exchange*/, platform::IdempotencyKey key,
                         std::stop_token /*stop*/) override
    {
        keys.append(key.value);
        const auto index = static_cast<std::size_t>(keys.size() - 1);
        return index < sendErrors.size() ? ready<bool>(fail(sendErrors[index])) : answer.future();
    }
    Async<std::vector<platform::CertificateSite>>
    certificateSites(std::stop_token /*stop*/) override
    {
        return refuse<std::vector<platform::CertificateSite>>();
    }
    Async<std::vector<platform::CertificatePair>>
    certificatePairs(std::stop_token /*stop*/) override
    {
        return ready<std::vector<platform::CertificatePair>>(pairs);
    }
    Async<std::shared_ptr<const Secret>> readPair(QString /*id*/, std::stop_token /*stop*/) override
    {
        return refuse<std::shared_ptr<const Secret>>();
    }
    Async<TextList> rehearseExchange(platform::CertificateExchange /*exchange*/,
                                     std::stop_token /*stop*/) override
    {
        return refuse<TextList>();
    }
};

class ExchangeChange : public testing::Test {
protected:
    Async<OperationStatus> start()
    {
        ChangeEnvironment environment{
            .platform = cluster, .clock = clock, .renewInterval = Millis(1)};
        environment.leaseOwner = text("ops");
        environment.note = [this](const Text& line) {
            notes.append(line.english());
            return noted;
        };
        run = std::make_unique<ChangeRun>(
            environment,
            exchangeChange({.id = text("web")}, wanted, text("Replace certificate web")), nullptr);
        return run->start();
    }

    QByteArray wanted;
    ManualClock clock;
    ExchangingPlatform cluster;
    Result<void> noted;
    QStringList notes;
    std::unique_ptr<ChangeRun> run;
};

TEST_F(ExchangeChange, SendsNothingIfTheActivityEntryCannotBeWritten)
{
    noted = fail(ErrorKind::Storage, text("disk-full"), text("The disk is full"));
    const auto ended = test::waitFor(start());
    ASSERT_FALSE(ended);
    EXPECT_EQ(ended.error().code, text("disk-full"));
    EXPECT_TRUE(cluster.keys.isEmpty());
    EXPECT_EQ(cluster.released, 1);
}

TEST_F(ExchangeChange, RenewsTheLeaseWhileItWaitsAndReleasesItAfterwards)
{
    const auto ended = start();
    ASSERT_TRUE(test::waitUntil([this] { return cluster.renewed >= 2; }));
    EXPECT_EQ(cluster.keys.size(), 1);
    EXPECT_EQ(cluster.released, 0);
    cluster.answer.resolve(true);
    EXPECT_TRUE(test::waitFor(ended));
    EXPECT_EQ(cluster.released, 1);
    EXPECT_EQ(notes, QStringList(text("Replace certificate web")));
}

TEST_F(ExchangeChange, ReportsAPairThatSomebodyElseChanged)
{
    cluster.answer.resolve(fail(ErrorKind::Conflict, text("pair-changed"), text("changed")));
    const auto ended = test::waitFor(start());
    ASSERT_FALSE(ended);
    EXPECT_EQ(ended.error().code, text("pair-changed"));
    EXPECT_EQ(cluster.released, 1);
}

TEST_F(ExchangeChange, SucceedsIfTheClusterHasTheCertificateAfterALostResponse)
{
    cluster.pairs = {{.id = text("web"), .chainPem = fixtures::serverPem()}};
    wanted = certificate::readBundle(fixtures::serverPem()).certificates.front().sha256;
    cluster.sendErrors = {kSilent, kSilent, kSilent};
    EXPECT_TRUE(test::waitFor(start()));
    EXPECT_EQ(cluster.keys.size(), 2);
}

TEST_F(ExchangeChange, IsSentAgainIfTheNodeCouldNotReachTheLeader)
{
    Error unavailable = makeError(ErrorKind::Server, text("peer-unreachable"), text("no leader"));
    unavailable.retryable = true;
    cluster.sendErrors = {unavailable};
    cluster.answer.resolve(true);
    EXPECT_TRUE(test::waitFor(start()));
    EXPECT_EQ(cluster.keys.size(), 2);
}

TEST_F(ExchangeChange, DoesNotBlameSomebodyElseAfterALostResponse)
{
    const Error changed = makeError(ErrorKind::Conflict, text("pair-changed"), text("changed"));
    cluster.sendErrors = {kSilent, changed, changed};
    const auto ended = test::waitFor(start());
    ASSERT_FALSE(ended);
    EXPECT_EQ(ended.error().code, kSilent.code);
    EXPECT_TRUE(ended.error().cure.english().contains(u"may have been carried out"));
    EXPECT_EQ(cluster.keys.count(cluster.keys.first()), cluster.keys.size());
}

} // namespace
} // namespace quorate::service
