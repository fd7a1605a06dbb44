// SPDX-License-Identifier: GPL-3.0-or-later
// Files of strangers: which secrets of this computer they can have sent, and whom they can have
// trusted.
#include "core/os/Os.h"
#include "core/platform/kubernetes/KubeconfigOpening.h"
#include "core/service/connection/ClusterRegistryImpl.h"
#include "tests/fixtures/OfflinePlatform.h"
#include "tests/support/TempDir.h"
#include "tests/support/Test.h"
#include "tests/transport/TestAuthority.h"

#include <QFile>

#include <algorithm>

namespace quorate::service {
namespace {

using platform::kubernetes::readKubeconfig;
using test::text;

/// Lets everybody in.
class OpenPlatform final : public fixtures::OfflinePlatform {
public:
    explicit OpenPlatform(bool isSandbox)
        : m_isSandbox(isSandbox)
    {
        able.clusterId = text("own-id");
    }
    Async<Observation> observe(NodeId node, std::stop_token) override
    {
        Observation seen;
        seen.node = std::move(node);
        seen.self.sandbox = m_isSandbox;
        return ready<Observation>(seen);
    }

private:
    bool m_isSandbox;
};

/// One keychain for all homes of a person; with `silent` it waits for somebody to unlock it.
class Keychain final : public secret::SecretStore {
public:
    Async<secret::SecretPtr> read(QString key) override { return m_inner->read(std::move(key)); }
    Async<bool> write(QString key, Secret secret) override
    {
        return silent ? m_never.future() : m_inner->write(std::move(key), std::move(secret));
    }
    Async<bool> remove(QString key) override { return m_inner->remove(std::move(key)); }
    bool silent = false;

private:
    std::unique_ptr<SecretStore> m_inner = secret::makeMemoryStore();
    Resolver<bool> m_never;
};

/// A --home folder and the program in it.
class Home {
public:
    explicit Home(Keychain& keychain)
        : store(*store::Store::open(m_folder.path(text("store.db")), *m_clock))
        , m_context{.store = *store, .clock = m_clock, .secrets = keychain}
    {
        m_context.userName = text("ops1");
        m_context.makePlatform = [this](const PlatformRequest& request) {
            sent.push_back(request.password ? request.password->reveal() : QByteArray());
            return std::make_unique<OpenPlatform>(isSandbox);
        };
        m_context.reach = [](const ReachRequest&) { return ready<bool>(true); };
        start();
    }
    void start()
    {
        m_registry.reset();
        m_registry = *ClusterRegistryImpl::open(m_context);
    }
    ConnectOutcome connect(ConnectRequest request)
    {
        sent.clear();
        const auto outcome = test::waitFor(m_registry->connectCluster(std::move(request)));
        EXPECT_TRUE(outcome) << (outcome ? "" : describe(outcome.error()).english().toStdString());
        return outcome.value_or(ConnectOutcome{});
    }
    QStringList trustActivity()
    {
        QStringList out;
        const auto entries = store->log().activity(100).value();
        for (const store::ActivityEntry& entry : entries) {
            if (entry.kind == text("trust")) {
                out.append(entry.text.english());
            }
        }
        return out;
    }

private:
    test::TempDir m_folder;
    std::shared_ptr<ManualClock> m_clock =
        std::make_shared<ManualClock>(TimePoint(Millis(1'800'000'000'000)));

public:
    std::unique_ptr<store::Store> store;
    bool isSandbox = true;        ///< what the nodes say of themselves
    std::vector<QByteArray> sent; ///< passwords that nodes were given since the last connect

private:
    Context m_context;
    std::unique_ptr<ClusterRegistryImpl> m_registry;
};

class Trust : public testing::Test {
protected:
    static QByteArray pem(const test::TestAuthority& authority)
    {
        return authority.certificate().toPem();
    }
    static ConnectRequest request(const QByteArray& ca, const char* password = "")
    {
        ConnectRequest wanted;
        wanted.file.name = text("lab");
        wanted.file.platform = text("nodeadmin");
        wanted.file.nodes = {{NodeId{text("n1")}, text("n1"), QUrl(text("https://10.0.0.1:9443"))}};
        wanted.file.caPem = ca;
        wanted.user = text("ops");
        if (*password != '\0') {
            wanted.password = std::make_shared<Secret>(QByteArray(password));
        }
        return wanted;
    }
    static ConnectRequest accepting(ConnectRequest wanted, const test::TestAuthority& authority)
    {
        wanted.acceptFingerprints = {net::certificateSha256(authority.certificate())};
        return wanted;
    }

    test::TestAuthority ours{text("Ours")};
    test::TestAuthority strangers{text("Strangers")};
    Keychain keychain;
    Home home{keychain};
};

TEST_F(Trust, AKeptPasswordIsSentOnlyUnderTheAuthorityThatItWasGivenFor)
{
    ASSERT_EQ(home.connect(request(pem(ours), "pw")).need, ConnectOutcome::Need::Nothing);
    home.start();
    EXPECT_EQ(home.connect(request(pem(ours))).need, ConnectOutcome::Need::Nothing);
    EXPECT_EQ(home.sent.front(), QByteArray("pw"));

    Home other(keychain); // where the cluster is not known
    EXPECT_EQ(other.connect(request(pem(strangers))).need, ConnectOutcome::Need::Password);
    EXPECT_TRUE(other.sent.empty());
    EXPECT_EQ(other.connect(request(pem(ours))).need, ConnectOutcome::Need::Nothing);
}

TEST_F(Trust, AnotherAuthorityOfAKnownClusterIsAskedAboutAndTold)
{
    ASSERT_EQ(home.connect(request(pem(ours), "pw")).need, ConnectOutcome::Need::Nothing);
    for (const QByteArray& ca : {pem(strangers), pem(ours) + pem(strangers)}) {
        const ConnectOutcome asked = home.connect(request(ca));
        EXPECT_EQ(asked.need, ConnectOutcome::Need::Trust);
        ASSERT_EQ(asked.certificates.size(), 1U);
        EXPECT_EQ(asked.certificates[0].subject, text("CN=Strangers"));
        EXPECT_EQ(asked.hostPorts[0], text("CA of lab"));
        EXPECT_EQ(asked.reason->code, text("trust-widened"));
        EXPECT_EQ(home.connect(accepting(request(ca), strangers)).need,
                  ConnectOutcome::Need::Password)
            << "neither the running cluster's password nor the kept one was given for it";
        EXPECT_TRUE(home.sent.empty());
    }
    EXPECT_TRUE(home.trustActivity().isEmpty());
    EXPECT_EQ(home.connect(accepting(request(pem(strangers), "new"), strangers)).need,
              ConnectOutcome::Need::Nothing);
    const QStringList told = home.trustActivity();
    ASSERT_EQ(told.size(), 2);
    EXPECT_TRUE(told[1].startsWith(text("Trusted certificate added (CA of lab): CN=Strangers")));
    EXPECT_TRUE(told[0].startsWith(text("Trusted certificate removed (CA of lab): CN=Ours")));
}

TEST_F(Trust, AnotherPublisherIsAskedAboutToo)
{
    ConnectRequest first = request(pem(ours), "pw");
    first.file.publisherCertificate = pem(ours);
    ASSERT_EQ(home.connect(first).need, ConnectOutcome::Need::Nothing);
    ConnectRequest changed = request(pem(ours));
    changed.file.publisherCertificate = pem(strangers);
    const ConnectOutcome asked = home.connect(changed);
    EXPECT_EQ(asked.need, ConnectOutcome::Need::Trust);
    ASSERT_EQ(asked.hostPorts.size(), 1U);
    EXPECT_EQ(asked.hostPorts[0], text("package publisher for lab"));
    EXPECT_EQ(home.store->clusters().profiles()->front().file.publisherCertificate, pem(ours));
}

TEST_F(Trust, AClusterThatIsRecognisedOnlyByItsAnswerIsAskedAboutToo)
{
    const auto kubernetes = [](const QByteArray& ca, const char* further) {
        ConnectRequest wanted = request(ca, "sealed");
        wanted.file.platform = text("kubernetes");
        wanted.file.nodes.push_back({NodeId{text(further)}, text(further),
                                     QUrl(text("https://") + text(further) + text(":6443"))});
        return wanted;
    };
    ASSERT_EQ(home.connect(kubernetes(pem(ours), "n2")).need, ConnectOutcome::Need::Nothing);
    const ConnectRequest other = kubernetes(pem(strangers), "n3"); // other addresses, the same id
    EXPECT_EQ(home.connect(other).need, ConnectOutcome::Need::Trust);
    EXPECT_EQ(home.store->clusters().profiles()->front().file.caPem, pem(ours));
    EXPECT_EQ(home.connect(accepting(other, strangers)).need, ConnectOutcome::Need::Nothing);
    EXPECT_EQ(home.store->clusters().profiles()->size(), 1U);
}

TEST_F(Trust, WhatAFileLeavesOutStaysAsItWas)
{
    ConnectRequest first = request(pem(ours), "pw");
    first.file.publisherCertificate = pem(ours);
    ASSERT_EQ(home.connect(first).need, ConnectOutcome::Need::Nothing);
    EXPECT_EQ(home.connect(request({})).need, ConnectOutcome::Need::Nothing);
    const ClusterFile kept = home.store->clusters().profiles()->front().file;
    EXPECT_EQ(kept.caPem, pem(ours)) << "not the authorities of the system";
    EXPECT_EQ(kept.publisherCertificate, pem(ours));
}

TEST_F(Trust, PasswordsOfEarlierVersionsAreFoundWhereTheTrustIsUnchanged)
{
    const auto asEarlier = [this](Home& where) {
        const ConnectRequest old = request(pem(ours));
        const ClusterId id = clusterIdOf(old.file);
        EXPECT_TRUE(where.store->setSetting(text("old-passwords-marked"), {}));
        EXPECT_TRUE(
            where.store->clusters().saveProfile({.id = id, .file = old.file, .user = old.user}));
        EXPECT_TRUE(test::waitFor(keychain.write(secretKeyOf(id), Secret("old"))));
        where.start();
    };
    asEarlier(home);
    EXPECT_EQ(home.connect(accepting(request(pem(strangers)), strangers)).need,
              ConnectOutcome::Need::Password);
    EXPECT_EQ(home.connect(request(pem(ours))).need, ConnectOutcome::Need::Nothing);
    EXPECT_EQ(home.sent.front(), QByteArray("old"));
    Home other(keychain);
    EXPECT_EQ(other.connect(request(pem(ours))).need, ConnectOutcome::Need::Nothing)
        << "it has a mark by now";
    Home third(keychain);
    EXPECT_TRUE(test::waitFor(
        keychain.write(secretKeyOf(clusterIdOf(request(pem(ours)).file)), Secret("old"))));
    EXPECT_EQ(third.connect(request(pem(ours))).need, ConnectOutcome::Need::Password)
        << "nobody knows for whom it was given";
}

TEST_F(Trust, CredentialsOfAPracticeClusterAreForItsOwnAuthorityOnly)
{
    const test::TempDir folder;
    const auto practice = [&](const QByteArray& ca, const QByteArray& authority) {
        const QString path = folder.write(text("credentials.json"),
                                          R"({"user":"ops","password":"secret","authority":")"
                                              + authority + R"("})");
        EXPECT_TRUE(os::makePrivate(path));
        ConnectRequest wanted = request(ca);
        wanted.file.environment = Environment::Practice;
        wanted.file.practice = PracticeSettings{.credentialsFile = path};
        return wanted;
    };
    const QByteArray own = net::certificateSha256(ours.certificate()).toHex();
    for (const ConnectRequest& stranger :
         {practice(pem(strangers), {}), practice(pem(strangers), own),
          practice(pem(ours) + pem(strangers), own), practice({}, {})}) {
        EXPECT_EQ(home.connect(stranger).need, ConnectOutcome::Need::Password);
        EXPECT_TRUE(home.sent.empty());
    }
    EXPECT_EQ(home.connect(practice(pem(ours), own)).need, ConnectOutcome::Need::Nothing);
    EXPECT_EQ(home.sent.front(), QByteArray("secret"));
    const QByteArray anew = net::certificateSha256(strangers.certificate()).toHex();
    EXPECT_EQ(home.connect(practice(pem(strangers), anew)).need, ConnectOutcome::Need::Nothing)
        << "made anew on the same ports: its own credentials vouch for it";
}

/// On a practice cluster nobody is asked to type the name of the node that is shut down.
TEST_F(Trust, NoFileMakesRealNodesAPracticeCluster)
{
    home.isSandbox = false;
    ConnectRequest wanted = request(pem(ours), "pw");
    wanted.file.environment = Environment::Practice;
    ASSERT_EQ(home.connect(wanted).need, ConnectOutcome::Need::Nothing);
    EXPECT_EQ(home.store->clusters().profiles()->front().file.environment, Environment::Untagged);
}

TEST_F(Trust, AKeychainThatNobodyUnlocksHoldsNobodyUp)
{
    keychain.silent = true;
    const ConnectOutcome outcome = home.connect(request(pem(ours), "pw"));
    EXPECT_EQ(outcome.need, ConnectOutcome::Need::Nothing);
    ASSERT_TRUE(outcome.reason);
    EXPECT_EQ(outcome.reason->code, text("keychain-slow"));
}

TEST(Kubeconfig, ReadsFilesOfThisComputerOnlyBesideItselfAndWhenAllowed)
{
    const test::TempDir folder;
    folder.write(text("outside"), "secret");
    const QString beside = folder.write(text("in/token"), "secret");
    const auto kubeconfig = [&folder](const QByteArray& user) {
        return folder.write(
            text("in/config"),
            "apiVersion: v1\nkind: Config\ncurrent-context: c\n"
            "clusters: [{name: k, cluster: {server: 'https://10.0.0.1:6443'}}]\n"
            "contexts: [{name: c, context: {cluster: k, user: u}}]\nusers: [{name: u, user: {"
                + user + "}}]\n");
    };
    ASSERT_TRUE(QFile::link(folder.path(text("outside")), folder.path(text("in/link"))));
    for (const char* user : {"tokenFile: ../outside", "tokenFile: link", "tokenFile: /etc/hostname",
                             "client-certificate: ../outside, client-key: ../outside"}) {
        const auto refused = readKubeconfig({kubeconfig(user)}, {}, {});
        ASSERT_FALSE(refused) << user;
        EXPECT_EQ(refused.error().code, text("file-elsewhere"));
    }
    const QString file = kubeconfig("tokenFile: token");
    const auto asked = readKubeconfig({file}, {}, {});
    ASSERT_TRUE(asked);
    EXPECT_EQ(asked->localFiles, QStringList{beside});
    EXPECT_FALSE(asked->sealed);
    const auto allowed = readKubeconfig({file}, {}, {beside.toUtf8()});
    ASSERT_TRUE(allowed) << describe(allowed.error()).english().toStdString();
    EXPECT_TRUE(allowed->sealed);
    ASSERT_TRUE(qputenv("KUBECONFIG", file.toUtf8()));
    EXPECT_TRUE(readKubeconfig({file}, {}, {})->sealed) << "the user's own";
    EXPECT_TRUE(readKubeconfig({}, {}, {})->sealed);
    qunsetenv("KUBECONFIG");
}

} // namespace
} // namespace quorate::service
