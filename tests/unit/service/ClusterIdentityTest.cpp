// SPDX-License-Identifier: GPL-3.0-or-later
// Clusters that look alike are kept apart, and what one is for is kept with it.
#include "core/service/connection/ClusterRegistryImpl.h"
#include "core/service/connection/ClusterServiceImpl.h"
#include "tests/fixtures/OfflinePlatform.h"
#include "tests/support/TempDir.h"
#include "tests/support/Test.h"

namespace quorate::service {
namespace {

using test::text;

/// Lets everything through and says which cluster it is.
class NamedPlatform final : public fixtures::OfflinePlatform {
public:
    explicit NamedPlatform(const QString& clusterId)
    {
        able.acts = {text("cordon"), text("reboot")};
        able.lease = true;
        able.clusterId = clusterId;
    }
    Async<Observation> observe(NodeId node, std::stop_token) override
    {
        Observation seen;
        seen.node = node;
        seen.self.name = node.value;
        return ready<Observation>(seen);
    }
    Async<platform::Lease> acquireLease(QString owner, QString, std::stop_token) override
    {
        m_lease = platform::Lease{.owner = owner, .expiresAt = TimePoint::max()};
        return ready<platform::Lease>(*m_lease);
    }
    Async<bool> releaseLease(QString, std::stop_token) override
    {
        m_lease.reset();
        return ready<bool>(true);
    }
    Async<std::optional<platform::Lease>> readLease(std::stop_token) override
    {
        return ready<std::optional<platform::Lease>>(m_lease);
    }

private:
    std::optional<platform::Lease> m_lease;
};

/// Answers only while it is taken apart, as one whose requests end with it.
class LeavingPlatform final : public fixtures::OfflinePlatform {
public:
    ~LeavingPlatform() override
    {
        m_isLeaving = true;
        m_rights.resolve(true);
    }
    platform::Capabilities capabilities() const override
    {
        EXPECT_FALSE(m_isLeaving) << "asked while it is taken apart";
        return able;
    }
    Async<bool> prepare(std::stop_token) override { return m_rights.future(); }

private:
    Resolver<bool> m_rights;
    bool m_isLeaving = false;
};

TEST(PlatformHandleTest, AsksNothingOfAPlatformThatIsTakenApart)
{
    auto handle = std::make_unique<PlatformHandle>();
    handle->set(std::make_unique<LeavingPlatform>());
    const auto asked = handle->prepare({});
    handle.reset();
    EXPECT_TRUE(asked.isFinished());
}

TEST(PlatformHandleTest, AsksTheNewOneWhenThePlatformIsExchangedMeanwhile)
{
    PlatformHandle handle;
    handle.set(std::make_unique<LeavingPlatform>());
    const auto asked = handle.prepare({});
    auto next = std::make_unique<fixtures::OfflinePlatform>();
    const auto* seen = next.get();
    handle.set(std::move(next));
    EXPECT_EQ(seen->rightsAsked, 1);
    EXPECT_TRUE(test::waitFor(asked));
}

class ClusterIdentityTest : public testing::Test {
protected:
    void SetUp() override
    {
        store = store::Store::open(folder.path(text("store.db")), *clock).value();
        context = std::make_unique<Context>(
            Context{.store = *store, .clock = clock, .secrets = *secrets});
        context->makePlatform = [this](const PlatformRequest&) {
            return std::make_unique<NamedPlatform>(answering);
        };
        context->reach = [](const ReachRequest&) { return ready<bool>(true); };
        context->lookUp = [](const PlatformRequest& request) {
            ClusterFile found = request.file; // behind a load balancer, at both sites alike
            found.nodes = {{NodeId{text("cp1")}, text("cp1"), QUrl(text("https://10.0.0.1:6443"))}};
            return ready<ClusterFile>(found);
        };
        restart();
    }
    void TearDown() override { registry.reset(); }
    void restart()
    {
        registry.reset();
        registry = ClusterRegistryImpl::open(*context).value();
    }
    static ClusterFile kubeconfig(const char* server)
    {
        ClusterFile file;
        file.name = text("admin@shop");
        file.platform = text("kubernetes");
        file.nodes = {{{}, text("lb"), QUrl(text(server))}};
        return file;
    }
    ClusterId connect(const char* server)
    {
        ConnectRequest request;
        request.file = kubeconfig(server);
        request.user = text("admin");
        request.password = std::make_shared<Secret>(QByteArray(server));
        const auto outcome = test::waitFor(registry->connectCluster(std::move(request)));
        EXPECT_TRUE(outcome) << describe(outcome.error()).english().toStdString();
        return outcome && outcome->cluster ? *outcome->cluster : ClusterId{};
    }
    std::optional<ClusterId> reuse(const char* server)
    {
        return registry->reuse(kubeconfig(server), text("admin"),
                               std::make_shared<const Secret>("x"), nullptr);
    }

    QString answering = text("uid-a");
    std::shared_ptr<ManualClock> clock =
        std::make_shared<ManualClock>(TimePoint(Millis(1'800'000'000'000)));
    test::TempDir folder;
    std::unique_ptr<secret::SecretStore> secrets = secret::makeMemoryStore();
    std::unique_ptr<store::Store> store;
    std::unique_ptr<Context> context;
    std::unique_ptr<ClusterRegistryImpl> registry;
};

constexpr auto kHere = "https://lb-a.example.com:6443";
constexpr auto kThere = "https://lb-b.example.com:6443";

TEST_F(ClusterIdentityTest, OfTwoThatLookAlikeEachKeepsItsOwn)
{
    const ClusterId first = connect(kHere);
    ASSERT_TRUE(registry->service(first)->setReadOnly(false));
    ASSERT_TRUE(registry->service(first)->setEnvironment(Environment::Test));
    EXPECT_EQ(reuse(kThere), std::nullopt);
    answering = text("uid-b");
    const ClusterId second = connect(kThere);
    EXPECT_NE(second, first);
    EXPECT_TRUE(registry->service(second)->status()->readOnly);
    EXPECT_EQ(registry->service(second)->status()->identity.environment, Environment::Untagged);
    restart();
    EXPECT_EQ(reuse(kThere), second);
    EXPECT_EQ(reuse(kHere), first);
    EXPECT_EQ(connect(kThere), second);
    for (const auto& [id, server] : {std::pair(first, kHere), std::pair(second, kThere)}) {
        const auto kept = test::waitFor(secrets->read(secretKeyOf(id)));
        ASSERT_TRUE(kept);
        EXPECT_TRUE((*kept)->reveal().contains(server)) << "signs in with what it was given";
    }
}

TEST_F(ClusterIdentityTest, ALeaseThatIsReleasedInTheBackgroundIsNoLongerShown)
{
    ClusterService& cluster = *registry->service(connect(kHere));
    cluster.setForeground(true);
    ASSERT_TRUE(test::waitFor(cluster.refresh()));
    ASSERT_TRUE(test::waitFor(cluster.platform().acquireLease(text("a"), {}, {})));
    ASSERT_TRUE(test::waitUntil([&] { return cluster.status()->lease.has_value(); }));
    cluster.setForeground(false);
    ASSERT_TRUE(test::waitFor(cluster.platform().releaseLease(text("a"), {})));
    EXPECT_TRUE(test::waitUntil([&] { return !cluster.status()->lease; }));
}

TEST_F(ClusterIdentityTest, AnotherClusterAtTheSameAddressIsNotActedOn)
{
    const ClusterId id = connect(kHere);
    ASSERT_TRUE(registry->service(id)->setReadOnly(false));
    answering = text("uid-b");
    restart();
    ASSERT_EQ(reuse(kHere), id) << "nobody was asked yet";
    ClusterService& cluster = *registry->service(id);
    ASSERT_TRUE(test::waitFor(cluster.refresh()));
    const auto done = test::waitFor(cluster.perform(NodeId{text("cp1")}, act::Cordon{}));
    ASSERT_FALSE(done);
    EXPECT_EQ(done.error().code, text("another-cluster"));
    EXPECT_EQ(test::waitFor(cluster.platform().acquireLease(text("a"), {}, {})).error().code,
              text("another-cluster"));
    EXPECT_EQ(test::waitFor(cluster.refresh()).value()->connection, ConnectionState::NeedsTrust);
    EXPECT_NE(connect(kHere), id) << "it is kept beside the one that was there";
}

TEST_F(ClusterIdentityTest, WhatAnEarlierVersionConnectedIsLearnedAndKeepsItsId)
{
    const ClusterId id = connect(kHere);
    ASSERT_TRUE(registry->service(id)->setReadOnly(false));
    store::ClusterProfile before = store->clusters().profiles()->front();
    ASSERT_TRUE(store->clusters().removeProfile(id));
    before.server.clear();
    before.ownId.clear();
    ASSERT_TRUE(store->clusters().saveProfile(before));
    restart();
    EXPECT_EQ(connect(kHere), id);
    EXPECT_FALSE(registry->service(id)->status()->readOnly);
    EXPECT_EQ(store->clusters().profiles()->front().ownId, text("uid-a"));
}

TEST_F(ClusterIdentityTest, UntilItIsKnownWhatItIsForItCountsAsProduction)
{
    const ClusterId id = connect(kHere);
    ClusterService& cluster = *registry->service(id);
    const NodeId node{text("cp1")};
    const auto wantsName = [&] { return cluster.preview(node, act::Reboot{}).needsTypedName; };
    EXPECT_TRUE(wantsName());
    ASSERT_TRUE(cluster.setEnvironment(Environment::Test));
    EXPECT_FALSE(wantsName());
    EXPECT_TRUE(store->log().activity(1)->front().text.english().endsWith(text("to Test")));
    connect(kHere); // says nothing of it
    EXPECT_FALSE(wantsName());
    ASSERT_TRUE(
        store->clusters().setEnvironment(id, Environment::Production)); // by another process
    ASSERT_TRUE(test::waitFor(cluster.refresh()));
    EXPECT_TRUE(wantsName());
    EXPECT_EQ(cluster.status()->identity.environment, Environment::Production);
    restart();
    EXPECT_EQ(registry->service(id)->status()->identity.environment, Environment::Production);
}

TEST_F(ClusterIdentityTest, AChosenNameSurvivesReconnectingButNotRemoval)
{
    const ClusterId id = connect(kHere);
    const auto name = [&] { return store->clusters().profile(id)->file.name; };
    EXPECT_EQ(registry->service(id)->rename(text("  ")).error().code, text("bad-name"));
    ASSERT_TRUE(registry->service(id)->rename(text(" shop east ")));
    EXPECT_EQ(test::waitFor(registry->service(id)->refresh()).value()->identity.name,
              text("shop east"));
    restart();
    EXPECT_EQ(connect(kHere), id);
    EXPECT_EQ(name(), text("shop east"));
    ASSERT_TRUE(registry->remove(id));
    ASSERT_EQ(connect(kHere), id);
    ASSERT_EQ(connect(kHere), id);
    EXPECT_EQ(name(), text("admin@shop"));
}

} // namespace
} // namespace quorate::service
