// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/store/Sql.h"
#include "tests/unit/store/StoreSupport.h"

namespace quorate::store {
namespace {

ClusterProfile sampleProfile(const QString& id)
{
    ClusterFile file;
    file.name = QStringLiteral("Practice “Ö”");
    file.system = SystemKind::Mss;
    file.platform = QStringLiteral("nodeadmin");
    file.environment = Environment::Practice;
    file.nodes = {{NodeId{QStringLiteral("node-1")}, QStringLiteral("n1"),
                   QUrl(QStringLiteral("https://127.0.0.1:19443"))},
                  {NodeId{QStringLiteral("node-2")}, QStringLiteral("n2"),
                   QUrl(QStringLiteral("https://[::1]:19444"))}};
    file.caPem = "-----BEGIN CERTIFICATE-----\nMII\n-----END CERTIFICATE-----\n";
    file.publisherName = QStringLiteral("Practice publisher");
    file.publisherCertificate = "-----BEGIN CERTIFICATE-----\nMIJ\n-----END CERTIFICATE-----\n";
    file.practice = PracticeSettings{
        .speed = 60,
        .credentialsFile = QDir::rootPath() + QStringLiteral("srv/practice/credentials")};
    return {.id = ClusterId{id}, .file = file, .user = QStringLiteral("admin"), .readOnly = true};
}

TEST_F(StoreTest, ProfilesComeBackInTheirOrder)
{
    ASSERT_TRUE(m_store->clusters().profiles()->empty());
    ClusterProfile first = sampleProfile(QStringLiteral("b"));
    ClusterProfile second = sampleProfile(QStringLiteral("a"));
    second.file.practice.reset();
    second.file.caPem.clear();
    second.file.environment = Environment::Production;
    ASSERT_TRUE(m_store->clusters().saveProfile(first));
    ASSERT_TRUE(m_store->clusters().saveProfile(second));
    first.user = QStringLiteral("ops");
    first.readOnly = false;
    ASSERT_TRUE(m_store->clusters().saveProfile(first)); // keeps its place
    reopen();
    const auto profiles = m_store->clusters().profiles();
    ASSERT_TRUE(profiles) << describe(profiles.error()).english().toStdString();
    EXPECT_EQ(*profiles, (std::vector<ClusterProfile>{first, second}));
    ASSERT_TRUE(m_store->clusters().removeProfile(first.id));
    EXPECT_EQ(m_store->clusters().profiles()->size(), 1U);
}

TEST_F(StoreTest, WhatHappenedAndWhatWasKnownLastOutliveTheProgramAndGoWithTheCluster)
{
    const ClusterProfile profile = sampleProfile(QStringLiteral("a"));
    ASSERT_TRUE(m_store->clusters().saveProfile(profile));
    Incident incident{.cluster = profile.id,
                      .at = TimePoint(Millis(5000)),
                      .knownUntil = TimePoint(Millis(4000)),
                      .node = NodeId{QStringLiteral("node-2")},
                      .name = QStringLiteral("n2"),
                      .from = QStringLiteral("ready"),
                      .to = QStringLiteral("down"),
                      .seenBy = QStringLiteral("node-1"),
                      .plannedBy = QStringLiteral("Reboot")};
    LastKnown known{.cluster = profile.id,
                    .node = incident.node,
                    .name = incident.name,
                    .state = QStringLiteral("ready"),
                    .version = QStringLiteral("14.1.0"),
                    .at = incident.at};
    ASSERT_TRUE(m_store->timeline().addIncident(incident));
    ASSERT_TRUE(m_store->timeline().setLastKnown(known));
    known.state = incident.to;
    ASSERT_TRUE(m_store->timeline().setLastKnown(known));
    reopen();
    EXPECT_EQ(m_store->timeline().incidents(incident.at).value(), std::vector{incident});
    EXPECT_TRUE(m_store->timeline().incidents(incident.at + Millis(1))->empty());
    EXPECT_EQ(m_store->timeline().lastKnown().value(), std::vector{known});
    ASSERT_TRUE(m_store->clusters().removeProfile(profile.id));
    EXPECT_TRUE(m_store->timeline().incidents({})->empty());
    EXPECT_TRUE(m_store->timeline().lastKnown()->empty());
}

TEST_F(StoreTest, AnActThatIsUnderWayIsFoundUntilItEndsOrForADay)
{
    const ClusterId cluster{QStringLiteral("c1")};
    act::Drain drain;
    drain.graceSeconds = 30;
    OpenAct open{.cluster = cluster,
                 .node = NodeId{QStringLiteral("n1")},
                 .act = drain,
                 .key = QStringLiteral("k1"),
                 .bootId = QStringLiteral("b1"),
                 .owner = QStringLiteral("ops1@here, act 1"),
                 .at = m_clock.now()};
    ASSERT_TRUE(m_store->acts().keepAct(open));
    open.key = QStringLiteral("k2");
    ASSERT_TRUE(m_store->acts().keepAct(open));
    EXPECT_EQ(*m_store->acts().openActs(cluster), std::vector{open}) << "one for each node";
    EXPECT_TRUE(m_store->acts().openActs(ClusterId{QStringLiteral("c2")})->empty());
    m_clock.advance(std::chrono::hours(25));
    EXPECT_TRUE(m_store->acts().openActs(cluster)->empty());
    open.at = m_clock.now();
    ASSERT_TRUE(m_store->acts().keepAct(open));
    ASSERT_TRUE(m_store->acts().forgetAct(cluster, open.node));
    EXPECT_TRUE(m_store->acts().openActs(cluster)->empty());
}

TEST_F(StoreTest, SavingAProfileLeavesWhatHasAWayOfItsOwn)
{
    ClusterProfile profile = sampleProfile(QStringLiteral("a"));
    profile.leaseNamespace = QStringLiteral("ops");
    ASSERT_TRUE(m_store->clusters().saveProfile(profile));
    EXPECT_EQ(m_store->clusters().profiles()->front(), profile);
    ASSERT_TRUE(m_store->clusters().setLeaseNamespace(profile.id, QStringLiteral("kube-system")));
    ASSERT_TRUE(m_store->clusters().setKeepsEtcd(profile.id, true));
    ASSERT_TRUE(
        m_store->clusters().saveProfile(profile)); // of somebody who has not heard of it yet
    reopen();
    EXPECT_EQ(m_store->clusters().profiles()->front().leaseNamespace,
              QStringLiteral("kube-system"));
    EXPECT_TRUE(m_store->clusters().profiles()->front().keepsEtcd);
    EXPECT_EQ(m_store->clusters().leaseNamespace(profile.id).value(),
              QStringLiteral("kube-system"));
    EXPECT_EQ(m_store->clusters().leaseNamespace(ClusterId{QStringLiteral("none")}).value(),
              QString());
}

TEST_F(StoreTest, TheEnvironmentIsWhatTheOperatorSaidLast)
{
    const ClusterProfile profile = sampleProfile(QStringLiteral("a")); // with practice settings
    ASSERT_TRUE(m_store->clusters().saveProfile(profile));
    EXPECT_EQ(m_store->clusters().profile(profile.id).value().file.environment,
              Environment::Practice);
    ASSERT_TRUE(m_store->clusters().setEnvironment(profile.id, Environment::Production));
    ASSERT_TRUE(
        m_store->clusters().saveProfile(profile)); // of somebody who has not heard of it yet
    reopen();
    const auto known = m_store->clusters().profiles();
    ASSERT_TRUE(known) << describe(known.error()).english().toStdString();
    EXPECT_EQ(known->front().file.environment, Environment::Production);
    ASSERT_TRUE(m_store->clusters().saveProfile(known->front()));
    EXPECT_EQ(*m_store->clusters().profiles(), *known);
    ASSERT_TRUE(m_store->clusters().removeProfile(profile.id));
    ASSERT_TRUE(m_store->clusters().saveProfile(profile));
    EXPECT_EQ(m_store->clusters().profile(profile.id).value().file.environment,
              Environment::Practice);
}

TEST_F(StoreTest, WhoAClusterIsIsNotForgottenByThoseWhoDoNotKnow)
{
    ClusterProfile profile = sampleProfile(QStringLiteral("a"));
    profile.server = QStringLiteral("https://lb.example.com:6443");
    profile.ownId = QStringLiteral("5d6c");
    ASSERT_TRUE(m_store->clusters().saveProfile(profile));
    ASSERT_TRUE(m_store->clusters().saveProfile(sampleProfile(QStringLiteral("a"))));
    reopen();
    EXPECT_EQ(m_store->clusters().profiles()->front(), profile);
}

TEST_F(StoreTest, PinsAreReplacedByHostAndPort)
{
    PinnedCertificate pin{.hostPort = QStringLiteral("10.0.0.1:9443"),
                          .sha256 = QByteArray(32, 'a'),
                          .acceptedAt = m_clock.now(),
                          .acceptedBy = QStringLiteral("ops1")};
    ASSERT_TRUE(m_store->clusters().savePin(pin));
    pin.sha256 = QByteArray(32, '\0');
    ASSERT_TRUE(m_store->clusters().savePin(pin));
    reopen();
    EXPECT_EQ(*m_store->clusters().pins(), std::vector<PinnedCertificate>{pin});
    ASSERT_TRUE(m_store->clusters().removePin(pin.hostPort));
    EXPECT_TRUE(m_store->clusters().pins()->empty());
}

TEST_F(StoreTest, SettingsFallBack)
{
    EXPECT_EQ(*m_store->setting(QStringLiteral("theme"), QStringLiteral("light")),
              QStringLiteral("light"));
    ASSERT_TRUE(m_store->setSetting(QStringLiteral("theme"), QStringLiteral("dark")));
    ASSERT_TRUE(m_store->setSetting(QStringLiteral("theme"), {}));
    EXPECT_EQ(*m_store->setting(QStringLiteral("theme"), QStringLiteral("light")), QString());
}

TEST_F(StoreTest, HistoryIsOldestFirstAndPruned)
{
    const ClusterId cluster{QStringLiteral("c1")};
    const TimePoint start = m_clock.now();
    for (int day = 0; day <= 31; ++day) {
        ASSERT_TRUE(m_store->log().addHistory(cluster, {.at = start + std::chrono::hours(24 * day),
                                                        .ready = 3,
                                                        .voters = 3,
                                                        .state = QStringLiteral("quorate")}));
    }
    ASSERT_TRUE(m_store->log().addHistory(ClusterId{QStringLiteral("c2")}, {.at = start}));
    const auto points = m_store->log().history(cluster, start);
    ASSERT_EQ(points->size(), 31U); // day 0 is older than a month by then
    EXPECT_LT(points->front().at, points->back().at);
    EXPECT_EQ(m_store->log().history(cluster, start + std::chrono::days(31))->size(), 1U);
}

TEST_F(StoreTest, AClockThatIsYearsAheadDeletesNothing)
{
    const ClusterId cluster{QStringLiteral("c1")};
    const TimePoint start = m_clock.now();
    const TimePoint wrong = start + std::chrono::days(3 * 365);
    for (const TimePoint at : {start, wrong, wrong + Seconds(7200), start + Seconds(7200)}) {
        ASSERT_TRUE(m_store->log().addHistory(cluster, {.at = at, .state = u"quorate"_s}));
        reopen();
    }
    EXPECT_EQ(m_store->log().history(cluster, start)->size(), 4U);

    for (int day = 0; day <= 7; ++day) { // it was right after all
        const TimePoint at = wrong + std::chrono::days(day);
        ASSERT_TRUE(m_store->log().addHistory(cluster, {.at = at, .state = u"quorate"_s}));
    }
    EXPECT_EQ(m_store->log().history(cluster, start)->front().at, wrong);
}

TEST_F(StoreTest, ActivityIsFoundByClusterAndTime)
{
    const ClusterId cluster{QStringLiteral("c1")};
    const TimePoint start = m_clock.now();
    for (const ClusterId& of : {cluster, cluster, ClusterId{u"c2"_s}}) {
        ASSERT_TRUE(m_store->log().addActivity(u"ops"_s, of, u"act"_s, u"Restarted"_s));
        m_clock.advance(Seconds(1));
    }
    EXPECT_EQ(m_store->log().activityOf(cluster, start)->size(), 2U);
    EXPECT_EQ(m_store->log().activityOf(cluster, start + Seconds(1))->size(), 1U);
    const auto only = [this](int countMax, const ActivityRange& range) {
        const auto found = m_store->log().activity(countMax, range).value();
        return found.size() == 1 ? found.front().sequence : 0;
    };
    EXPECT_EQ(only(1, {.cluster = cluster}), 2);
    EXPECT_EQ(only(9, {.cluster = cluster, .before = 2}), 1);
    EXPECT_EQ(only(9, {.after = 1, .before = 3}), 2);
}

TEST_F(StoreTest, ActivityIsChainedAndTamperingShows)
{
    for (const int n : {1, 2, 3}) {
        m_clock.advance(Seconds(1));
        ASSERT_TRUE(m_store->log().addActivity(
            QStringLiteral("ops1"),
            n == 2 ? std::optional<ClusterId>() : ClusterId{QStringLiteral("c1")},
            QStringLiteral("act"), QStringLiteral("Drained node-%1").arg(n)));
    }
    ASSERT_TRUE(m_store->log().verifyActivity());
    const auto newest = m_store->log().activity(2);
    ASSERT_EQ(newest->size(), 2U);
    EXPECT_EQ((*newest)[0].text, QStringLiteral("Drained node-3"));
    EXPECT_EQ((*newest)[1].cluster, std::nullopt);

    const auto tamper = [this](const QString& statement) {
        QSqlDatabase direct =
            QSqlDatabase::addDatabase(QStringLiteral("QSQLITE"), QStringLiteral("tamper"));
        direct.setDatabaseName(path());
        EXPECT_TRUE(direct.open());
        EXPECT_TRUE(detail::execute(direct, statement));
        direct.close();
        direct = {};
        QSqlDatabase::removeDatabase(QStringLiteral("tamper"));
    };
    tamper(QStringLiteral("UPDATE activity SET actor = 'someone' WHERE sequence = 2"));
    const auto changed = m_store->log().verifyActivity();
    ASSERT_FALSE(changed);
    EXPECT_EQ(changed.error().code, QStringLiteral("activity-broken"));
    EXPECT_TRUE(changed.error().message.english().contains(QStringLiteral("entry 2")));
    tamper(QStringLiteral("UPDATE activity SET actor = 'ops1' WHERE sequence = 2"));
    EXPECT_TRUE(m_store->log().verifyActivity());
    tamper(QStringLiteral("DELETE FROM activity WHERE sequence = 2"));
    EXPECT_FALSE(m_store->log().verifyActivity());
}

TEST_F(StoreTest, TwoProcessesAddToOneChain)
{
    auto other = Store::open(path(), m_clock);
    ASSERT_TRUE(other);
    for (int i = 0; i < 5; ++i) {
        ASSERT_TRUE(m_store->log().addActivity(QStringLiteral("a"), {}, QStringLiteral("act"),
                                               QStringLiteral("one")));
        ASSERT_TRUE((*other)->log().addActivity(QStringLiteral("b"), {}, QStringLiteral("act"),
                                                QStringLiteral("two")));
    }
    EXPECT_EQ(m_store->log().activity(100)->size(), 10U);
    EXPECT_TRUE(m_store->log().verifyActivity());
}

} // namespace
} // namespace quorate::store
