// SPDX-License-Identifier: GPL-3.0-or-later
// Servers from before version 14: set up in the vendor's order, taken apart, and the passphrase
// seen nowhere.
#include "tests/support/Test.h"

#include "tests/integration/ctl/Ctl.h"

#include <QFile>
#include <QJsonArray>

namespace quorate::ctltest {
namespace {

constexpr const char* kPhrase = "correct horse 42";

QStringList setUpWords(const PracticeCluster& cluster)
{
    const QString file =
        cluster.temporary().write(test::text("phrase"), QByteArray(kPhrase) + '\n');
    QFile::setPermissions(file, QFile::ReadOwner);
    return {test::text("replication"),
            test::text("setup"),
            test::text("node-1"),
            test::text("--yes"),
            test::text("--passphrase-file"),
            file};
}

TEST(CtlReplication, IsSetUpTestedInBothDirectionsAndTakenApart)
{
    PracticeCluster cluster(test::text("msr"), 3);
    ASSERT_TRUE(cluster.isUp());
    Ctl ctl(cluster);
    const QStringList setUp = setUpWords(cluster);
    QFile::setPermissions(setUp.back(), QFile::ReadOwner | QFile::ReadOther);
    EXPECT_EQ(ctl.run(setUp).exitCode, 2) << "others can read it";
    QFile::setPermissions(setUp.back(), QFile::ReadOwner);
    const Said done = ctl.run(setUp);
    EXPECT_EQ(done.exitCode, 0) << done.output.toStdString();
    EXPECT_EQ(done.last().value(test::text("steps")).toInt(), 1 + 2 * 3 + 2 * 2 + 2);
    const Said shown = ctl.run({test::text("replication"), test::text("show")});
    EXPECT_EQ(shown.exitCode, 0) << shown.output.toStdString();

    const auto refused = cluster.node(1).act("PUT", test::text("/replication"),
                                             {{test::text("role"), test::text("standalone")},
                                              {test::text("transport"), test::text("https")}});
    EXPECT_EQ(refused.code(), test::text("replicas-first"));
    (void)cluster.node(3).act("PUT", test::text("/replication"),
                              {{test::text("role"), test::text("replica")},
                               {test::text("transport"), test::text("https")},
                               {test::text("passphrase"), test::text("another one")}});
    (void)cluster.node(1).act("POST", test::text("/replication/peers/node-3/test"));
    EXPECT_TRUE(ctl.run({test::text("replication"), test::text("show")})
                    .output.contains("passphrase-differs"));

    EXPECT_EQ(
        ctl.run({test::text("replication"), test::text("disable"), test::text("--yes")}).exitCode,
        0);
    EXPECT_EQ(ctl.run({test::text("replication"), test::text("show")}).exitCode, 0)
        << "nobody replicates";
    EXPECT_FALSE(ctl.heard().contains(kPhrase));
}

/// "node-1 primary 2": each server's role, and how many ways from it were tested and work.
QStringList rolesOf(Ctl& ctl)
{
    QStringList out;
    const QJsonArray servers = ctl.run({test::text("replication"), test::text("show")})
                                   .last()
                                   .value(test::text("servers"))
                                   .toArray();
    for (const QJsonValue& server : servers) {
        int passed = 0;
        for (const QJsonValue& peer : server[QLatin1String("peers")].toArray()) {
            passed += peer[QLatin1String("outcome")].toString() == test::text("passed") ? 1 : 0;
        }
        out.append(test::text("%1 %2 %3")
                       .arg(server[QLatin1String("node")].toString(),
                            server[QLatin1String("role")].toString())
                       .arg(passed));
    }
    return out;
}

/// The obligations of the newest run that are open.
QStringList owed(Ctl& ctl)
{
    QStringList out;
    const QJsonObject run =
        ctl.run({test::text("run"), test::text("show")}).last().value(test::text("run")).toObject();
    for (const QJsonValue& each : run.value(test::text("obligations")).toArray()) {
        if (each[QLatin1String("openedAt")].isString()
            && each[QLatin1String("closedAt")].isNull()) {
            out.append(each[QLatin1String("id")].toString());
        }
    }
    return out;
}

TEST(CtlReplication, AnUpgradeTakesItApartAndOwesItsReturnThroughACrash)
{
    PracticeCluster cluster(test::text("msr"), 3, kSpeed);
    ASSERT_TRUE(cluster.isUp());
    Ctl ctl(cluster);
    ASSERT_EQ(ctl.run(setUpWords(cluster)).exitCode, 0);
    const QStringList before = rolesOf(ctl);
    ASSERT_EQ(before, (QStringList{test::text("node-1 primary 2"), test::text("node-2 replica 1"),
                                   test::text("node-3 replica 1")}));
    const QString plan =
        ctl.plan(cluster.package(test::text("13.2.0")), test::text("mss-replicated"));
    const std::vector<int> order = orderOf(plan);
    ASSERT_EQ(order.size(), 3U);

    Followed upgrade(ctl, Ctl::upgradeArguments(plan));
    ASSERT_TRUE(upgrade.reach(test::text("Install the package"), nodeName(order[0])));
    upgrade.process().killNow();
    EXPECT_EQ(rolesOf(ctl),
              (QStringList{test::text("node-1 standalone 0"), test::text("node-2 standalone 0"),
                           test::text("node-3 standalone 0")}));
    EXPECT_EQ(owed(ctl), QStringList{test::text("replication-apart")});

    const Said done = Followed(ctl, {test::text("run"), test::text("resume")}).end();
    EXPECT_EQ(done.exitCode, 0) << done.output.right(2000).toStdString();
    EXPECT_EQ(owed(ctl), QStringList());
    EXPECT_EQ(rolesOf(ctl), before) << "without a passphrase from anybody";
    for (const int node : order) {
        EXPECT_EQ(versionOf(cluster, node), test::text("13.2.0")) << "node " << node;
    }
}

TEST(CtlReplication, GetsAnotherPrimaryAndIsNotChangedWhileAServerIsSilent)
{
    PracticeCluster cluster(test::text("msr"), 3);
    ASSERT_TRUE(cluster.isUp());
    Ctl ctl(cluster);
    QStringList setUp = setUpWords(cluster);
    ASSERT_EQ(ctl.run(setUp).exitCode, 0);
    setUp[2] = test::text("node-2");
    const Said moved = ctl.run(setUp);
    EXPECT_EQ(moved.exitCode, 0) << moved.output.toStdString();
    cluster.power(3, "off");
    EXPECT_EQ(ctl.run(test::text("replication disable --yes").split(u' ')).exitCode, 1);
    EXPECT_EQ(rolesOf(ctl).join(u','), test::text("node-1 replica 1,node-2 primary 2,node-3  0"));
}

} // namespace
} // namespace quorate::ctltest
