// SPDX-License-Identifier: GPL-3.0-or-later
// What an operator chooses of a cluster when connecting it stays chosen: the lease's namespace,
// etcd's certificate.
#include "core/service/cluster/SecretSettings.h"
#include "core/service/cluster/Systems.h"
#include "core/service/connection/ClusterRegistryImpl.h"
#include "core/service/connection/ClusterServiceImpl.h"
#include "core/service/estate/ClusterExport.h"
#include "core/service/estate/ClusterImport.h"
#include "tests/support/TempDir.h"
#include "tests/support/Test.h"
#include "tests/unit/service/LeaseWorld.h"

namespace quorate::service {
namespace {

using platform::Lease;

using test::text;

class ClusterSettings : public testing::Test {
protected:
    void SetUp() override
    {
        auto opened = store::Store::open(m_folder.path(text("store.db")), *clock);
        ASSERT_TRUE(opened);
        m_store = *std::move(opened);
        context = std::make_unique<Context>(
            Context{.store = *m_store, .clock = clock, .secrets = keychain});
        context->userName = text("ops1");
        context->makePlatform = [this](const PlatformRequest& request) {
            world.made.push_back(request);
            return std::make_unique<LeasePlatform>(
                world, request.leaseNamespace.isEmpty() ? text("default") : request.leaseNamespace);
        };
        context->reach = [](const ReachRequest&) { return ready<bool>(true); };
        context->activeRun = [this](const ClusterId&) {
            return runIsActive ? std::optional(RunId{text("7f3a")}) : std::nullopt;
        };
        restart();
    }
    void TearDown() override { registry.reset(); }
    /// As a program that is started anew.
    void restart()
    {
        registry.reset();
        auto opened = ClusterRegistryImpl::open(*context);
        ASSERT_TRUE(opened);
        registry = *std::move(opened);
    }
    ConnectRequest request(const char* leaseNamespace = "", const char* etcd = "")
    {
        ConnectRequest wanted;
        wanted.file.name = text("shop");
        wanted.file.platform = text("kubernetes");
        wanted.file.nodes = {{NodeId{text("n1")}, text("n1"), QUrl(text("https://10.0.0.1:6443"))}};
        wanted.user = text("ops");
        wanted.password = std::make_shared<Secret>("sealed");
        wanted.leaseNamespace = text(leaseNamespace);
        if (*etcd != '\0') {
            wanted.etcd = std::make_shared<Secret>(QByteArray(etcd));
        }
        return wanted;
    }
    Result<ConnectOutcome> connect(ConnectRequest wanted)
    {
        return test::waitFor(registry->connectCluster(std::move(wanted)));
    }
    ClusterService& cluster() { return *registry->service(registry->clusters().front()); }
    QString place() { return test::waitFor(cluster().refresh()).value()->leaseNamespace; }
    Result<bool> move(const char* to)
    {
        return test::waitFor(cluster().setLeaseNamespace(text(to)));
    }
    QByteArray etcdInUse()
    {
        (void)place();
        const auto& etcd = world.made.back().etcd;
        return etcd ? etcd->reveal() : QByteArray();
    }

    LeaseWorld world;
    CountedKeychain keychain;
    bool runIsActive = false;
    std::shared_ptr<ManualClock> clock =
        std::make_shared<ManualClock>(TimePoint(Millis(1'800'000'000'000)));
    test::TempDir m_folder;
    std::unique_ptr<store::Store> m_store;
    std::unique_ptr<Context> context;
    std::unique_ptr<ClusterRegistryImpl> registry;
};

TEST_F(ClusterSettings, TheChosenNamespaceOutlivesRestartAndReconnection)
{
    ASSERT_TRUE(connect(request("ops")));
    EXPECT_EQ(place(), text("ops"));
    restart();
    EXPECT_EQ(place(), text("ops"));
    ASSERT_TRUE(connect(request())); // its credentials are sealed anew
    EXPECT_EQ(place(), text("ops"));
    ASSERT_TRUE(
        registry->reuse(request().file, text("ops"), std::make_shared<const Secret>("x"), nullptr));
    EXPECT_EQ(place(), text("ops"));
}

TEST_F(ClusterSettings, APromptThatNobodyAnswersIsNotShownAsConnected)
{
    world.now = clock->now();
    ASSERT_TRUE(connect(request()));
    EXPECT_EQ(test::waitFor(cluster().refresh()).value()->connection, ConnectionState::Connected);
    world.isPrompting = true;
    static_cast<void>(cluster().refresh());
    clock->advance(Seconds(61));
    test::waitUntil(
        [this] { return cluster().status()->connection == ConnectionState::NeedsPassword; });
    EXPECT_EQ(cluster().status()->connectionError.value_or(Error{}).code, text("sign-in-waits"));
    EXPECT_EQ(cluster().status()->unseenSince, world.now);
}

TEST_F(ClusterSettings, AnOverloadedComputerSaysSoAndBlamesNoSignIn)
{
    world.now = clock->now();
    ASSERT_TRUE(connect(request()));
    ASSERT_TRUE(test::waitFor(cluster().refresh()));
    world.isPrompting = true; // a sign-in that does not get on
    static_cast<void>(cluster().refresh());
    clock->advance(Seconds(61));
    clock->noteOverload();
    test::waitUntil([this] { return cluster().status()->connectionError.has_value(); });
    const StatusPtr status = cluster().status();
    EXPECT_EQ(status->connectionError, overloadError());
    EXPECT_EQ(status->connection, ConnectionState::Disconnected);
    EXPECT_EQ(status->assessment.state, quorum::ClusterState::Unknown);
    EXPECT_EQ(status->assessment.sentence.head, overloadError().message);
}

TEST_F(ClusterSettings, AMonitorSignsInOnceTheKeychainIsUnlocked)
{
    ASSERT_TRUE(connect(request("", "etcd-seal")));
    const auto waitForRetry = [this] {
        clock->advance(Seconds(30));
        (void)place();
        test::drainEvents();
    };
    keychain.isLocked = true;
    world.silent = true;
    restart();
    waitForRetry();
    waitForRetry();
    ASSERT_FALSE(world.made.back().password);

    keychain.isLocked = false;
    keychain.reads.clear();
    context->prompter = [](const Prompt&) {
        return ready<secret::SecretPtr>(fail(cancelledError()));
    };
    waitForRetry();
    EXPECT_TRUE(keychain.reads.empty()) << "a person is not prompted again and again";
    context->prompter = {};
    waitForRetry();
    ASSERT_TRUE(
        test::waitUntil([this] { return world.made.back().password && world.made.back().etcd; }));

    ASSERT_TRUE(test::waitFor(saveSecrets(*context, registry->clusters().front(),
                                          {{text("pin"), std::make_shared<const Secret>("1")}},
                                          registry.get())));
    keychain.isLocked = true;
    ASSERT_FALSE(test::waitFor(world.made.back().findSecret(text("pin"))));
    const std::size_t signIns = world.made.size();
    waitForRetry();
    EXPECT_EQ(world.made.size(), signIns);
    keychain.isLocked = false;
    waitForRetry();
    waitForRetry();
    EXPECT_EQ(world.made.size(), signIns + 1) << "the same for a secret setting";
}

/// A control plane that was replaced behind the same address.
TEST_F(ClusterSettings, NodesThatTookThePlaceOfTheKnownOnesAreFoundAndKept)
{
    ASSERT_TRUE(connect(request()));
    restart();
    world.gone = {NodeId{text("n1")}};
    world.found = {{NodeId{text("n7")}, text("n7"), QUrl(text("https://10.0.0.7:6443"))}};
    const auto status = test::waitFor(cluster().refresh());
    ASSERT_TRUE(status);
    ASSERT_EQ((*status)->snapshot->nodes.size(), 1U);
    EXPECT_EQ((*status)->snapshot->nodes.front().id, NodeId{text("n7")});
    EXPECT_EQ((*status)->nodesReachable, 1);
    EXPECT_EQ(m_store->clusters().profiles()->front().file.nodes, world.found);
}

TEST_F(ClusterSettings, WithoutAChoiceItStaysWhereTheFirstContextHadIt)
{
    ASSERT_TRUE(connect(request()));
    EXPECT_EQ(m_store->clusters().profiles()->front().leaseNamespace, text("default"));
    EXPECT_EQ(place(), text("default"));
}

TEST_F(ClusterSettings, ConnectingAgainLeavesReadOnlyAsItWasChosen)
{
    ASSERT_TRUE(connect(request()));
    EXPECT_TRUE(cluster().status()->readOnly);
    ASSERT_TRUE(cluster().setReadOnly(false));
    ASSERT_TRUE(connect(request()));
    EXPECT_FALSE(test::waitFor(cluster().refresh()).value()->readOnly);
}

TEST_F(ClusterSettings, WhoIsRefusedANodeThatARunHasOutIsToldHowItComesBack)
{
    ASSERT_TRUE(connect(request()));
    ASSERT_TRUE(cluster().setReadOnly(false));
    runIsActive = true;
    const auto cure = [this] {
        const auto done = test::waitFor(cluster().perform(NodeId{text("n1")}, act::Resume{}));
        return done ? QString() : done.error().cure.english();
    };
    EXPECT_EQ(cure(), text("Wait for the run to finish, or cancel it"));
    context->backByCancel = [](const ClusterId&) { return NodeId{text("n1")}; };
    EXPECT_EQ(cure(), text("Cancel the run. This returns n1 to service"));
    context->backByCancel = [](const ClusterId&) { return NodeId{text("n2")}; };
    EXPECT_EQ(cure(), text("Wait for the run to finish, or cancel it"));
    runIsActive = false;
}

TEST_F(ClusterSettings, ABadNameIsRefusedBeforeAnybodyIsAsked)
{
    const auto outcome = connect(request("Kube_System"));
    ASSERT_FALSE(outcome);
    EXPECT_EQ(outcome.error().code, text("bad-namespace"));
    EXPECT_TRUE(world.made.empty());
    ASSERT_TRUE(connect(request("ops")));
    EXPECT_EQ(move("-x").error().code, text("bad-namespace"));
}

TEST_F(ClusterSettings, ItCanBeMovedAndIsMovedByConnectingWithAnother)
{
    ASSERT_TRUE(connect(request("ops")));
    ASSERT_TRUE(move("kube-system"));
    EXPECT_EQ(place(), text("kube-system"));
    ASSERT_TRUE(connect(request("ops2")));
    EXPECT_EQ(place(), text("ops2"));
    restart();
    EXPECT_EQ(place(), text("ops2"));
    EXPECT_TRUE(m_store->log().activity(1)->front().text.english().contains(text("ops2")));
}

TEST_F(ClusterSettings, ARunKeepsItWhereItIs)
{
    ASSERT_TRUE(connect(request("ops")));
    runIsActive = true;
    const auto moved = move("other");
    ASSERT_FALSE(moved);
    EXPECT_EQ(moved.error().code, text("run-active"));
    EXPECT_TRUE(moved.error().message.english().contains(text("\"ops\"")))
        << moved.error().message.english().toStdString();
    const auto outcome = connect(request("other"));
    ASSERT_FALSE(outcome);
    EXPECT_EQ(outcome.error().code, text("run-active"));
    EXPECT_EQ(place(), text("ops"));
    EXPECT_TRUE(move("ops")) << "it is there already";
}

TEST_F(ClusterSettings, WhoeverHoldsTheLeaseKeepsItWhereItIs)
{
    ASSERT_TRUE(connect(request("ops")));
    world.leases[text("ops")] = leaseOf(text("ops2@elsewhere"));
    const auto moved = move("other");
    ASSERT_FALSE(moved);
    EXPECT_EQ(moved.error().code, text("lease-held"));
    EXPECT_TRUE(moved.error().message.english().contains(text("ops2@elsewhere")));
    world.leases.clear();
    EXPECT_TRUE(move("other"));
}

/// No longer than it takes to ask, though it is looked at but each 10 s.
TEST_F(ClusterSettings, WhatWasTakenOrGivenBackHereShowsAtOnce)
{
    ASSERT_TRUE(connect(request("ops")));
    (void)place();
    const auto shown = [this] {
        const auto& lease = cluster().status()->lease;
        return lease ? lease->owner : QString();
    };
    platform::Platform& platform = cluster().platform();
    ASSERT_TRUE(test::waitFor(platform.acquireLease(text("run 7"), text("an upgrade"), {})));
    EXPECT_TRUE(test::waitUntil([&] { return shown() == text("run 7"); }, Millis(5'000)))
        << shown().toStdString();
    ASSERT_TRUE(test::waitFor(platform.releaseLease(text("run 7"), {})));
    EXPECT_TRUE(test::waitUntil([&] { return shown().isEmpty(); }, Millis(5'000)))
        << shown().toStdString();
}

TEST_F(ClusterSettings, ItIsNotMovedWhileNobodyCanTellWhoHoldsIt)
{
    ASSERT_TRUE(connect(request("ops")));
    world.silent = true;
    EXPECT_EQ(move("other").error().code, text("offline"));
    world.silent = false;
    world.forbidden = {text("ops")};
    EXPECT_TRUE(move("other")) << "who may not look there never held anything there";
}

TEST_F(ClusterSettings, WhatAnotherProcessChoseIsTakenOver)
{
    ASSERT_TRUE(connect(request("ops")));
    EXPECT_EQ(place(), text("ops"));
    ASSERT_TRUE(m_store->clusters().setLeaseNamespace(registry->clusters().front(), text("other")));
    EXPECT_EQ(place(), text("other"));
    EXPECT_EQ(world.made.back().leaseNamespace, text("other"));
    ASSERT_TRUE(cluster().setReadOnly(false)); // writes the profile
    EXPECT_EQ(m_store->clusters().profiles()->front().leaseNamespace, text("other"));
    ASSERT_TRUE(m_store->clusters().setLeaseNamespace(registry->clusters().front(), text("third")));
    runIsActive = true;
    EXPECT_EQ(place(), text("other")) << "a run of ours holds its lease there";
}

/// `quoratectl cluster read-only on`, or a file with another publisher, while a window is open.
TEST_F(ClusterSettings, WhatAnotherProgramWasToldCountsHereAndIsNotUndone)
{
    ASSERT_TRUE(connect(request()));
    ASSERT_TRUE(cluster().setReadOnly(false));
    (void)place();
    store::ClusterProfile changed = m_store->clusters().profiles()->front();
    changed.readOnly = true;
    changed.file.publisherCertificate = "another";
    ASSERT_TRUE(m_store->clusters().saveProfile(changed));
    const auto refused = test::waitFor(cluster().perform(NodeId{text("n1")}, act::Cordon{}));
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().code, text("read-only"));
    EXPECT_EQ(cluster().clusterFile().publisherCertificate, QByteArray("another"));
    changed.file.publisherCertificate = "a third";
    ASSERT_TRUE(m_store->clusters().saveProfile(changed));
    ASSERT_TRUE(cluster().setReadOnly(false));
    EXPECT_EQ(m_store->clusters().profiles()->front().file.publisherCertificate,
              QByteArray("a third"));
    ASSERT_TRUE(m_store->clusters().removeProfile(changed.id));
    const auto gone = cluster().setReadOnly(true);
    ASSERT_FALSE(gone);
    EXPECT_EQ(gone.error().code, text("cluster-removed"));
    EXPECT_FALSE(cluster().status()->readOnly);
    EXPECT_TRUE(m_store->clusters().profiles()->empty()) << "it is not there again";
}

TEST_F(ClusterSettings, WithoutTheRightToALeaseNothingIsDone)
{
    ASSERT_TRUE(connect(request("ops")));
    ASSERT_TRUE(cluster().setReadOnly(false));
    world.forbidden = {text("ops")};
    (void)place();
    const auto done = test::waitFor(cluster().perform(NodeId{text("n1")}, act::Cordon{}));
    ASSERT_FALSE(done);
    EXPECT_EQ(done.error().code, text("lease-not-permitted"));
    EXPECT_TRUE(done.error().message.english().contains(text("\"ops\"")))
        << done.error().message.english().toStdString();
    EXPECT_TRUE(done.error().cure.english().contains(text("another namespace")))
        << done.error().cure.english().toStdString();
}

TEST_F(ClusterSettings, OfTwoNodesOfOneNameTheOneThatIsActedOnIsNamedByItsId)
{
    ConnectRequest wanted = request();
    wanted.file.nodes.push_back(
        {NodeId{text("n2")}, text("n1"), QUrl(text("https://10.0.0.2:6443"))});
    ASSERT_TRUE(connect(std::move(wanted)));
    (void)place();
    EXPECT_TRUE(cluster()
                    .preview(NodeId{text("n2")}, act::Cordon{})
                    .title.english()
                    .contains(text("n1 (n2)")));
}

TEST_F(ClusterSettings, WhatThePlatformCanStopIsStoppedByItsNode)
{
    world.stoppable = {text("cordon")};
    ASSERT_TRUE(connect(request("ops")));
    ASSERT_TRUE(cluster().setReadOnly(false));
    (void)place();
    const NodeId node{text("n1")};
    EXPECT_TRUE(cluster().preview(node, act::Cordon{}).canStop);
    EXPECT_FALSE(cluster().preview(node, act::Resume{}).canStop);
    const auto outcome = cluster().perform(node, act::Cordon{});
    EXPECT_TRUE(test::waitUntil([&] { return world.leases.contains(text("ops")); }));
    EXPECT_FALSE(cluster().stopWaiting(NodeId{text("n2")}));
    EXPECT_TRUE(cluster().stopWaiting(node));
    const auto ended = test::waitFor(outcome);
    ASSERT_FALSE(ended);
    EXPECT_EQ(ended.error().kind, ErrorKind::Cancelled);
    EXPECT_TRUE(world.leases.empty());
}

TEST_F(ClusterSettings, WhatWasOrderedIsNotSentOnceTheClusterIsReadOnly)
{
    ASSERT_TRUE(connect(request("ops")));
    ASSERT_TRUE(cluster().setReadOnly(false));
    (void)place();
    QObject::connect(&cluster(), &ClusterService::actChanged, &cluster(), [this] {
        ASSERT_TRUE(cluster().setReadOnly(true)); // while the lease is taken
    });
    const auto ended = test::waitFor(cluster().perform(NodeId{text("n1")}, act::Cordon{}));
    ASSERT_FALSE(ended);
    EXPECT_EQ(ended.error().code, text("read-only"));
    EXPECT_TRUE(world.leases.empty());
}

TEST_F(ClusterSettings, AnActThatACrashCutShortIsFoundWhenNobodyHoldsItsLease)
{
    world.stoppable = {text("cordon")}; // it goes on until it is stopped
    ASSERT_TRUE(connect(request("ops")));
    ASSERT_TRUE(cluster().setReadOnly(false));
    (void)place();
    const NodeId node{text("n1")};
    const auto outcome = cluster().perform(node, act::Cordon{});
    const auto kept = [this] { return *m_store->acts().openActs(registry->clusters().front()); };
    ASSERT_TRUE(test::waitUntil([&] { return kept().size() == 1; }));
    const store::OpenAct open = kept().front();
    EXPECT_EQ(m_store->acts().lastSent(open.cluster, node).value().at, open.at);
    restart();
    (void)place();
    ASSERT_TRUE(test::waitFor(cluster().platform().acquireLease(open.owner, {}, {})));
    test::drainEvents();
    EXPECT_TRUE(cluster().cutShort().empty()) << "another program is at work on it";
    ASSERT_TRUE(test::waitFor(cluster().platform().releaseLease(open.owner, {})));
    EXPECT_TRUE(test::waitUntil([&] { return cluster().cutShort() == std::vector{open}; }));
    EXPECT_TRUE(cluster()
                    .preview(node, act::Cordon{})
                    .consequence.english()
                    .contains(text("was interrupted")));
    EXPECT_FALSE(cluster()
                     .preview(node, act::Resume{})
                     .consequence.english()
                     .contains(text("was interrupted")));
}

TEST_F(ClusterSettings, EtcdsCertificateIsKeptInTheKeychain)
{
    ASSERT_TRUE(connect(request("", "etcd-seal")));
    EXPECT_EQ(etcdInUse(), QByteArray("etcd-seal"));
    ASSERT_TRUE(
        registry->reuse(request().file, text("ops"), std::make_shared<const Secret>("x"), nullptr));
    EXPECT_EQ(etcdInUse(), QByteArray("etcd-seal"));
    restart();
    EXPECT_EQ(etcdInUse(), QByteArray("etcd-seal"));
    ASSERT_TRUE(connect(request())); // without: as it was
    EXPECT_EQ(etcdInUse(), QByteArray("etcd-seal"));
    ASSERT_TRUE(
        registry->reuse(request().file, text("ops"), std::make_shared<const Secret>("x"), nullptr));
    EXPECT_EQ(etcdInUse(), QByteArray("etcd-seal"));
    EXPECT_TRUE(cluster().status()->asksEtcd);
    ASSERT_TRUE(connect(request("", "newer")));
    restart();
    EXPECT_EQ(etcdInUse(), QByteArray("newer"));
    const ClusterId id = registry->clusters().front();
    ASSERT_TRUE(registry->remove(id));
    EXPECT_FALSE(test::waitFor(keychain.read(etcdKeyOf(id))));
}

TEST_F(ClusterSettings, AKeychainThatHoldsNothingOfEtcdIsNotAsked)
{
    ASSERT_TRUE(connect(request()));
    restart();
    EXPECT_EQ(etcdInUse(), QByteArray());
    EXPECT_EQ(keychain.reads[etcdKeyOf(registry->clusters().front())], 0);
}

TEST_F(ClusterSettings, WhoBringsTheAccessDataNeedsNoKeychain)
{
    ASSERT_TRUE(connect(request()));
    const QString key = secretKeyOf(registry->clusters().front());
    restart();
    keychain.reads.clear();
    ASSERT_TRUE(
        registry->reuse(request().file, text("ops"), std::make_shared<const Secret>("x"), nullptr));
    (void)place();
    test::drainEvents();
    EXPECT_EQ(keychain.reads[key], 0);
    restart();
    (void)place(); // and nobody else brings them
    EXPECT_EQ(keychain.reads[key], 1);
}

TEST_F(ClusterSettings, AKeychainThatDamagedItIsReported)
{
    ASSERT_TRUE(connect(request("", "not a certificate")));
    restart();
    (void)place();
    EXPECT_TRUE(cluster().status()->etcdError);
    EXPECT_FALSE(cluster().status()->asksEtcd);
}

TEST_F(ClusterSettings, AKeychainThatLostItIsTold)
{
    ASSERT_TRUE(connect(request("", "etcd-seal")));
    const ClusterId id = registry->clusters().front();
    ASSERT_TRUE(test::waitFor(keychain.remove(etcdKeyOf(id))));
    restart();
    EXPECT_EQ(etcdInUse(), QByteArray());
    ASSERT_TRUE(cluster().status()->etcdError);
    EXPECT_FALSE(cluster().status()->asksEtcd);
}

TEST_F(ClusterSettings, WithoutAKeychainItLastsAsLongAsTheProgram)
{
    keychain.lasting = false;
    ASSERT_TRUE(connect(request("", "etcd-seal")));
    EXPECT_EQ(etcdInUse(), QByteArray("etcd-seal"));
    EXPECT_FALSE(m_store->clusters().profiles()->front().keepsEtcd);
    ASSERT_TRUE(connect(request())); // without: as it was
    EXPECT_EQ(etcdInUse(), QByteArray("etcd-seal"));
    EXPECT_TRUE(cluster().status()->asksEtcd);
    ASSERT_TRUE(
        registry->reuse(request().file, text("ops"), std::make_shared<const Secret>("x"), nullptr));
    EXPECT_EQ(etcdInUse(), QByteArray("etcd-seal"));
}

/// As after a certificate was changed: nobody brings the access data again.
TEST_F(ClusterSettings, ConnectingAgainTakesWhatTheOpenClusterSignsInWith)
{
    ConnectRequest first = request("", "etcd-seal");
    first.remember = false;
    ASSERT_TRUE(connect(std::move(first)));
    (void)place();
    secret::SecretPtr way; // which a proxy may be part of
    context->reach = [&way](const ReachRequest& asked) {
        way = asked.password;
        return ready<bool>(true);
    };
    world.made.clear();
    ConnectRequest again = request();
    again.password.reset();
    const auto outcome = connect(again);
    ASSERT_TRUE(outcome) << describe(outcome.error()).english().toStdString();
    EXPECT_EQ(outcome->need, ConnectOutcome::Need::Nothing);
    ASSERT_TRUE(way);
    EXPECT_EQ(way->reveal(), QByteArray("sealed"));
    EXPECT_EQ(etcdInUse(), QByteArray("etcd-seal"));
    for (const PlatformRequest& made : world.made) {
        ASSERT_TRUE(made.password && made.etcd);
        EXPECT_EQ(made.password->reveal(), QByteArray("sealed"));
    }
    const ClusterId id = registry->clusters().front();
    EXPECT_FALSE(test::waitFor(keychain.read(secretKeyOf(id)))) << "nobody asked to keep it";
    EXPECT_FALSE(test::waitFor(keychain.read(etcdKeyOf(id)))) << "nobody asked to keep it";
}

TEST_F(ClusterSettings, WhatItSignsInWithIsForTheSameUserAndPlatformOnly)
{
    ConnectRequest first = request();
    first.remember = false;
    ASSERT_TRUE(connect(std::move(first)));
    (void)place();
    ConnectRequest other = request();
    other.password.reset();
    other.user = text("somebody else");
    EXPECT_EQ(connect(other).value().need, ConnectOutcome::Need::Password);
    other.user = text("ops");
    const QString platform = std::exchange(other.file.platform, text("nodeadmin"));
    EXPECT_EQ(connect(other).value().need, ConnectOutcome::Need::Password);
    restart();
    other.file.platform = platform;
    EXPECT_EQ(connect(other).value().need, ConnectOutcome::Need::Password) << "it is not open";
}

TEST_F(ClusterSettings, AnExportSetsUpAKubernetesClusterOnceItsKubeconfigIsGiven)
{
    const test::TempDir folder;
    store::ClusterProfile shared{.id = ClusterId{u"0123456789ab"_s}, .file = request().file};
    shared.file.id = shared.id;
    shared.file.name = u"checkout"_s;
    shared.file.environment = Environment::Production;
    shared.leaseNamespace = u"ops"_s;
    store::ClusterProfile practice{.file = {.name = u"practice"_s, .practice = PracticeSettings()}};
    const auto exported = exportClusters({shared, practice}, nullptr, folder.path());
    ASSERT_TRUE(exported);
    EXPECT_EQ(exported->clusters.at(1).state, ExportedCluster::State::Skipped);
    const auto entries = readClusterFolder(folder.path()).value();
    ASSERT_EQ(entries.size(), 1U);
    const auto import = [&] {
        return test::waitFor(
                   importClusters(*registry, Systems(*context), entries, {}, registry.get()).at(0))
            .value();
    };
    EXPECT_EQ(import().error.value_or(Error()).code, u"needs-access-data");

    ASSERT_TRUE(test::waitFor(registry->connectCluster(request())));
    EXPECT_EQ(import().state, ImportedCluster::State::Updated);
    const store::ClusterProfile stored = profilesOf(*registry).at(0);
    EXPECT_EQ(stored.file.name, u"checkout");
    EXPECT_EQ(stored.file.environment, Environment::Production);
    EXPECT_EQ(stored.leaseNamespace, u"ops");
    EXPECT_EQ(import().state, ImportedCluster::State::Unchanged);
}

} // namespace
} // namespace quorate::service
