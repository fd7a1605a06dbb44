// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/Test.h"

#include "core/certificate/Files.h"
#include "core/certificate/Summary.h"
#include "core/service/certificate/CertificateServiceImpl.h"
#include "core/service/certificate/ExchangeServiceImpl.h"
#include "tests/fixtures/FixtureRuns.h"
#include "tests/fixtures/FixtureServices.h"
#include "tests/integration/certificate/RealServers.h"
#include "tests/support/Canary.h"

#include <QFileInfo>

/// A product that takes certificates only by hand, and a request whose answer comes much later:
/// from the names to the endpoint that serves it.
namespace quorate::service {
namespace {

using test::text;

class ByHand : public testing::Test {
protected:
    ByHand()
    {
        context.home = home.path();
        context.userName = text("ops1");
        clusters.at(0).fileNodes = {
            {.id = NodeId{text("n1")},
             .name = text("n1"),
             .address = QUrl(text("https://127.0.0.1:%1").arg(test::freePort()))}};
        EXPECT_TRUE(certificates.setEndpoints({text("127.0.0.1:%1").arg(port)}));
    }
    /// What the product does when a person has given it a pair.
    void serve(test::ChildProcess& nginx, const QString& certificate, const QString& key)
    {
        ASSERT_TRUE(test::startNginx(nginx, shelf,
                                     "server { listen 127.0.0.1:" + QByteArray::number(port)
                                         + " ssl; ssl_certificate " + certificate.toLocal8Bit()
                                         + "; ssl_certificate_key " + key.toLocal8Bit() + "; }\n"));
        ASSERT_TRUE(test::isListening(port)) << nginx.errors().toStdString();
    }
    /// Signed by the authority on the shelf, as any authority does.
    std::shared_ptr<const certificate::Bundle> answerTo(const QString& request) const
    {
        const QString authority = shelf.put("authority.pem", {&shelf.root});
        const QString answer = shelf.folder().path(text("answer.pem"));
        const auto done = test::runProgram(
            text("openssl"), {text("x509"), text("-req"), text("-in"), request, text("-CA"),
                              authority, text("-CAkey"), authority, text("-copy_extensions"),
                              text("copyall"), text("-days"), text("300"), text("-out"), answer});
        EXPECT_EQ(done.exitCode, 0) << done.errors.toStdString();
        auto bundle = certificate::readFiles({answer, authority});
        bundle->keys.clear(); // the authority's own
        return std::make_shared<const certificate::Bundle>(*std::move(bundle));
    }

    test::Shelf shelf;
    test::TempDir home;
    std::shared_ptr<const Clock> clock = std::make_shared<SystemClock>();
    std::unique_ptr<store::Store> store =
        *store::Store::open(home.path(text("quorate.db")), *clock);
    std::unique_ptr<secret::SecretStore> keychain = secret::makeMemoryStore();
    Context context{.store = *store, .clock = clock, .secrets = *keychain};
    fixtures::FixtureRegistry clusters{{fixtures::gatewayProd()}};
    Pool pool;
    CertificateServiceImpl certificates{context, clusters};
    SigningRequests requests{context, pool};
    fixtures::FixtureUpgradeService upgrades;
    fixtures::FixtureRunService runs;
    ExchangeServiceImpl exchanges{context, clusters, certificates, requests, upgrades, runs};
    quint16 port = test::freePort();
};

TEST_F(ByHand, TheEndOfAnyRunOutdatesTheBoard)
{
    ASSERT_TRUE(test::waitFor(certificates.look()));
    run::RunView view = fixtures::runAtNodeTwo();
    runs.plans[view.id] = {};
    runs.add(view);
    runs.update(view);
    EXPECT_EQ(certificates.board()->waiting, 0);
    view.phase = run::RunPhase::Succeeded;
    runs.update(view);
    EXPECT_GT(certificates.board()->waiting, 0);
}

TEST_F(ByHand, AClusterWhoseNodesHaveChangedIsScannedAlone)
{
    fixtures::FixtureRegistry two{{fixtures::gatewayProd(), fixtures::hostAccess()}};
    const auto moveTo = [&two](int cluster, const QString& host) {
        two.at(cluster).fileNodes = {
            {.id = NodeId{host},
             .address = QUrl(text("https://%1:%2").arg(host).arg(test::freePort()))}};
    };
    moveTo(0, text("127.0.0.1"));
    moveTo(1, text("127.0.0.2"));
    ASSERT_TRUE(certificates.setEndpoints({}));
    CertificateServiceImpl watched{context, two};
    watched.watch();
    ASSERT_TRUE(test::waitFor(watched.look()));
    moveTo(0, text("127.0.0.3"));
    moveTo(1, text("127.0.0.4")); // without a status that would tell of it
    two.at(0).setStatus(*two.at(0).status());
    ASSERT_GT(watched.board()->waiting, 0);
    test::waitUntil([&] { return watched.board()->waiting == 0; });
    QSet<QString> hosts;
    for (const certificate::BoardRow& row : watched.board()->rows) {
        hosts.insert(row.place.host);
    }
    EXPECT_EQ(hosts, (QSet{text("127.0.0.2"), text("127.0.0.3")}));
}

TEST_F(ByHand, TheFilesAreReadyAndTheEndpointsWatchedUntilTheyServeIt)
{
    const ClusterId cluster = clusters.at(0).status()->identity.id;
    const QString former = shelf.put("former.pem", {&shelf.server, &shelf.middle});
    auto nginx = std::make_unique<test::ChildProcess>();
    serve(*nginx, former, former);

    const QString file = shelf.folder().path(text("ours.csr"));
    const auto made = test::waitFor(
        requests.make({.wish = {.commonName = text("127.0.0.1"), .names = {text("127.0.0.1")}},
                       .requestFile = file}));
    ASSERT_TRUE(made) << describe(made.error()).english().toStdString();
    SigningRequests later(context, pool); // the program was started anew in between
    ASSERT_EQ(later.waiting().size(), 1U);
    EXPECT_EQ(later.waiting().front().keyPrint, made->keyPrint);

    const auto answer = answerTo(file);
    const QString folder = shelf.folder().path(text("hand"));
    const ExchangeWish wish{cluster, {}, answer, folder};
    const auto preview = test::waitFor(exchanges.rehearse(wish));
    ASSERT_TRUE(preview) << describe(preview.error()).english().toStdString();
    EXPECT_TRUE(preview->isByHand);
    EXPECT_TRUE(preview->rehearsal.isGood())
        << english(preview->rehearsal.blocking).join(QLatin1Char('\n')).toStdString();
    EXPECT_EQ(preview->rehearsal.places.size(), 1U) << "once, though it was typed in too";
    EXPECT_FALSE(QFileInfo::exists(folder));

    test::ValueSpy told(&exchanges, &ExchangeService::progressed);
    const auto applied = exchanges.apply(wish);
    ASSERT_TRUE(told.waitForCount(2));
    EXPECT_FALSE(std::get<0>(told.values().front()).steps.isEmpty());
    EXPECT_EQ(told.last().sites.front().state, SiteProgress::State::Former);
    const auto othersMay = QFileDevice::ReadGroup | QFileDevice::ReadOther | QFileDevice::ExeGroup
                           | QFileDevice::ExeOther;
    for (const char* each : {"", "/certificate.pem", "/key.pem", "/key-and-certificate.pem"}) {
        EXPECT_EQ(QFile::permissions(folder + text(each)) & othersMay, QFileDevice::Permissions())
            << each;
    }

    ASSERT_TRUE(test::waitFor(certificates.look()));
    nginx.reset(); // a person does it
    nginx = std::make_unique<test::ChildProcess>();
    serve(*nginx, folder + text("/certificate.pem"), folder + text("/key.pem"));
    const auto end = test::waitFor(applied, Seconds(20));
    ASSERT_TRUE(end);
    EXPECT_TRUE(end->isComplete());
    EXPECT_TRUE(test::waitUntil([&] {
        return std::ranges::any_of(
            certificates.board()->rows, [&](const certificate::BoardRow& row) {
                return !row.chain.empty() && row.chain.front().sha256 == end->sha256;
            });
    })) << "the list follows each endpoint that changes";

    test::Canary canary;
    canary.watch(text("the key"), shelf.folder().read(text("hand/key.pem")).split('\n').at(1));
    EXPECT_GT(canary.expectNotBelow(context.home), 0);
    EXPECT_TRUE(test::waitFor(requests.forget(made->keyPrint)));
    const auto bare = test::waitFor(requests.complete(answer));
    EXPECT_TRUE((*bare)->keys.empty()) << "nobody has it any more";
}

TEST_F(ByHand, AChangeDuringAScanIsNotMissed)
{
    const auto scanning = certificates.look();
    const QString late = text("127.0.0.1:%1").arg(test::freePort());
    ASSERT_TRUE(certificates.setEndpoints({text("https://me:pw@%1/path").arg(late)}));
    EXPECT_EQ(certificates.endpoints(), QStringList(late)) << "without the password";
    const auto board = test::waitFor(scanning);
    ASSERT_TRUE(board);
    EXPECT_TRUE(summarize((*board)->rows, clock->now()).unchecked.contains(late));

    certificates.watch();
    Q_EMIT clusters.clustersChanged();
    EXPECT_GT(certificates.board()->waiting, 0) << "a new cluster has not been checked";
    EXPECT_TRUE(test::waitUntil([this] { return certificates.board()->waiting == 0; }));
}

TEST_F(ByHand, AnAddedCaIsTrustedWithoutARefreshAndIsRecorded)
{
    const QString pair = shelf.put("pair.pem", {&shelf.server, &shelf.middle});
    test::ChildProcess nginx;
    serve(nginx, pair, pair);
    const auto isUnknown = [this] {
        return std::ranges::any_of(
            certificates.board()->rows, [](const certificate::BoardRow& row) {
                return std::ranges::count(row.problems, text("unknown-authority"),
                                          &certificate::Problem::code)
                       > 0;
            });
    };
    ASSERT_TRUE(test::waitFor(certificates.look()));
    ASSERT_TRUE(isUnknown());
    ASSERT_TRUE(certificates.addAuthorities(
        certificate::readFiles({shelf.put("root.pem", {&shelf.root})})->certificates));
    ASSERT_TRUE(test::waitUntil([this] { return certificates.board()->waiting == 0; }));
    EXPECT_FALSE(isUnknown());

    ASSERT_TRUE(certificates.setAuthorities({}));
    const auto log = store->log().activity(3).value();
    ASSERT_EQ(log.size(), 2U);
    EXPECT_TRUE(log[0].text.english().startsWith(text("Trusted CA removed")));
    EXPECT_TRUE(log[1].text.english().startsWith(text("Trusted CA added")));
    EXPECT_TRUE(log[1].text.english().contains(text("SHA-256")));
}

TEST_F(ByHand, AKnownProblemOutlastsAFailedCheck)
{
    const QString pair = shelf.put("pair.pem", {&shelf.server, &shelf.middle});
    {
        test::ChildProcess nginx;
        serve(nginx, pair, pair);
        ASSERT_TRUE(test::waitFor(certificates.look()));
    }
    const auto scanned = test::waitFor(certificates.look());
    ASSERT_TRUE(scanned);
    EXPECT_EQ(summarize((*scanned)->rows, clock->now()).untrusted, 0) << "only what was seen now";
    const auto shown = summarize(certificates.board()->rows, clock->now());
    EXPECT_EQ(shown.untrusted, 1);
    EXPECT_EQ(shown.checked, 0);
}

TEST_F(ByHand, TheListIsCheckedAgainWhenANodeFailsOrReturns)
{
    auto& cluster = clusters.at(0);
    certificates.watch();
    ASSERT_TRUE(test::waitFor(certificates.look()));
    ClusterStatus status = *cluster.status();
    cluster.setStatus(status);
    EXPECT_EQ(certificates.board()->waiting, 0);
    --status.nodesReachable;
    cluster.setStatus(status);
    EXPECT_GT(certificates.board()->waiting, 0);
}

TEST_F(ByHand, ARemovedNodeLeavesTheList)
{
    auto& cluster = clusters.at(0);
    const QString removed = cluster.fileNodes.front().address.authority();
    const auto isListed = [&] {
        return summarize(certificates.board()->rows, clock->now()).unchecked.contains(removed);
    };
    certificates.watch();
    ASSERT_TRUE(test::waitFor(certificates.look()));
    ASSERT_TRUE(isListed());
    cluster.fileNodes.clear();
    cluster.setStatus(*cluster.status());
    EXPECT_TRUE(test::waitUntil([&] { return !isListed(); }));
}

} // namespace
} // namespace quorate::service
