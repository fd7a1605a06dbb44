// SPDX-License-Identifier: GPL-3.0-or-later
// One complete upgrade whose program is killed at every record of its journal. A fresh cluster for
// each of some 200 records would take an hour; here one run is killed again and again instead. A
// process that always died after a fixed number of records could never get further than resuming,
// so each process dies at the first place where none died before it (see DyingJournal.h).
#include "tests/support/StandInHosts.h"
#include "tests/support/Test.h"

#include "tests/integration/ctl/Ctl.h"
#include "tests/support/Environment.h"

#include <QJsonArray>

namespace quorate::runtest {

namespace {

using ctltest::Ctl;
using sandboxtest::PracticeCluster;

constexpr int kSpeed = 3000;
/// An uninterrupted upgrade has some 210 records in some 180 writes, resuming some 20 places more.
constexpr int kLivesMax = 600;
constexpr int kPlacesMin = 100;
constexpr int kPlacesOnHostsMin = 35; ///< of some 50: that plan is shorter
constexpr int kKindsOnHostsMin = 9;   ///< of some 11: all its acts are of one kind
constexpr int kKindsMin = 12;         ///< of some 18; a few depend on timing
/// All lives together; each has a limit of its own. Some 4 min on two processors.
constexpr Millis kWalkLimit = Seconds(2300);

struct Lives {
    int killed = 0;
    ctltest::Said last;
    QByteArray places;
};

/// Starts the coordinator again and again, until it ends by itself.
Lives liveWith(const QStringList& arguments, const QString& places, const char* death)
{
    Lives lives;
    lives.last = ctltest::saidOf(
        test::runProgram(test::buildPath(QStringLiteral("bin/run_coordinator")),
                         arguments
                             + QStringList{QStringLiteral("--places"), places,
                                           QStringLiteral("--die"), QLatin1String(death),
                                           QStringLiteral("--lives"), QString::number(kLivesMax)},
                         kWalkLimit));
    QFile file(places);
    lives.places = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    lives.killed = static_cast<int>(lives.places.count('\n'));
    return lives;
}

class KilledRun {
public:
    KilledRun()
        : m_cluster(QStringLiteral("mss"), 3, kSpeed)
        , m_ctl(m_cluster)
    {
        m_plan = m_ctl.plan(m_cluster.package(QStringLiteral("14.2.0")));
    }

    Lives live(const char* death)
    {
        return liveWith({QStringLiteral("--home"), m_ctl.home(), QStringLiteral("--cluster"),
                         m_cluster.folder() + QStringLiteral("/cluster.json"),
                         QStringLiteral("--plan"), m_plan},
                        places(), death);
    }

    [[nodiscard]] QString places() const
    {
        return m_cluster.temporary().path(QStringLiteral("places"));
    }
    [[nodiscard]] PracticeCluster& cluster() { return m_cluster; }
    [[nodiscard]] Ctl& ctl() { return m_ctl; }

private:
    PracticeCluster m_cluster;
    Ctl m_ctl;
    QString m_plan;
};

void expectSucceeded(const Lives& lives, int killsMin = kPlacesMin)
{
    const QJsonObject last = lives.last.last();
    EXPECT_EQ(lives.last.exitCode, 0)
        << "after " << lives.killed << " lives: " << lives.last.output.toStdString()
        << lives.last.errors.toStdString() << lives.places.right(2000).toStdString();
    EXPECT_EQ(last.value(QStringLiteral("phase")).toString(), QStringLiteral("succeeded"));
    EXPECT_TRUE(last.value(QStringLiteral("chain")).toBool()) << "the journal is broken";
    EXPECT_GT(last.value(QStringLiteral("records")).toInt(), lives.killed)
        << "a life without a record";
    EXPECT_GE(lives.killed, killsMin) << "it was hardly killed at all";
    ::testing::Test::RecordProperty("lives", lives.killed);
    ::testing::Test::RecordProperty("records", last.value(QStringLiteral("records")).toInt());
}

/// As after an upgrade that nobody disturbed (see the test of the command line).
void expectEachNodeUpgradedOnce(PracticeCluster& cluster)
{
    for (const int node : {1, 2, 3}) {
        EXPECT_EQ(ctltest::versionOf(cluster, node), QStringLiteral("14.2.0")) << node;
        const QJsonObject counts = ctltest::counters(cluster, node);
        EXPECT_EQ(counts.value(QStringLiteral("upgrades")).toInt(), 1) << "node " << node;
        EXPECT_EQ(counts.value(QStringLiteral("reboots")).toInt(), 1) << "node " << node;
        EXPECT_EQ(counts.value(QStringLiteral("drains")).toInt(), 1) << "node " << node;
        EXPECT_LE(counts.value(QStringLiteral("installs")).toInt(), 2) << "node " << node;
        const QJsonObject self = cluster.node(node).node();
        EXPECT_EQ(self.value(QStringLiteral("state")).toString(), QStringLiteral("ready"));
        for (const QJsonValue& value : self.value(QStringLiteral("services")).toArray()) {
            if (value.toObject().value(QStringLiteral("id")).toString() == QLatin1String("ssh")) {
                EXPECT_FALSE(value.toObject().value(QStringLiteral("running")).toBool(true))
                    << "SSH still runs on node " << node;
            }
        }
    }
}

QJsonValue leaseOf(PracticeCluster& cluster)
{
    const QJsonObject answer = cluster.node(1).get(QStringLiteral("/cluster/lease")).json();
    EXPECT_TRUE(answer.contains(QStringLiteral("lease")));
    return answer.value(QStringLiteral("lease"));
}

/// The cluster is free for the next run: none is active in the store.
void expectNoRunActive(Ctl& ctl)
{
    const ctltest::Said removed = ctl.run(
        {QStringLiteral("clusters"), QStringLiteral("remove"), QStringLiteral("practice-mss")});
    EXPECT_EQ(removed.exitCode, 0) << removed.output.toStdString();
}

/// A pair with a witness, behind the stand-in for ssh. Its upgrade takes the paths that the
/// practice cluster cannot: jobs, host inspections, shared polls, kinds of host, and a handover
/// after which nobody leads for a while.
class KilledRunOnHosts : public testing::Test {
protected:
    void SetUp() override
    {
        m_hosts.write("home/systems/demo/system.yaml", R"yaml(
format: 2
id: demo
title: Demo
ssh: {sudo: false}
kinds: {witness: {title: Witness, upgrade: false}}
rules: [{exactly-one: primary}]
poll:
  answers:
    version: {run: 'cat "$HOST/version"'}
    leads: {run: 'read -r who since <"$HOST/../leader"; [ "$who" = "$node" ] && [ "$(date +%s)" -ge "$since" ]'}
  jq: |
    {ready: true, member: $node, version: (.version.text | rtrimstr("\n")), instance: .version.text, leader: .leads.ok}
    + if $node == "c" then {kind: "witness"} else {} end
actions:
  hand-over:
    run: |
      echo "hand-over $node" >>"$HOST/../done"
      echo "a $(($(date +%s) + 5))" >"$HOST/leader"
      mv "$HOST/leader" "$HOST/../leader"
  install:
    restarts: service
    run: |
      read -r who since <"$HOST/../leader"
      [ "$(date +%s)" -ge "$since" ] || who=nobody
      echo "install $node while $who leads" >>"$HOST/../done"
      echo "$target_version" >"$HOST/new"
      mv "$HOST/new" "$HOST/version"
procedures:
  upgrade:
    needs-package: false
    target: $version
    versions: [{from: ">=1.0.0 <2.0.0", to: ">=1.0.0 <2.0.0"}]
    parameters: [{id: version, type: text, title: Version}]
)yaml");
        m_hosts.write("leader", "b 0\n");
        for (const QByteArray host : {"a", "b", "c"}) {
            m_hosts.write(host + "/version", "1.0.0\n");
        }
        call("connect --system demo --accept-system --name pair --environment test --ssh-config "
             "~/config a b c");
        call("plan --procedure demo-upgrade --param version=1.1.0 --param stabilisation=10s -o "
             "~/plan.yaml");
    }

    void expectUpgradedOnce(const char* death, int killsMin)
    {
        const Lives lives = liveWith({QStringLiteral("--home"), m_hosts.path("home"),
                                      QStringLiteral("--plan"), m_hosts.path("local/plan.yaml")},
                                     m_hosts.path("places"), death);
        expectSucceeded(lives, killsMin);
        EXPECT_THAT(lives.places.toStdString(), testing::HasSubstr("inspected"));
        EXPECT_EQ(m_hosts.read("done").toStdString(),
                  "install a while b leads\nhand-over b\ninstall b while a leads\n");
        call("clusters remove pair"); // refused while a run is active
    }

private:
    void call(const QByteArray& line)
    {
        const QStringList words = QString::fromUtf8("--json --home ~/../home " + line)
                                      .split(u' ')
                                      .replaceInStrings(QStringLiteral("~"), m_hosts.path("local"));
        const ctltest::Said said = ctltest::saidOf(test::runProgram(Ctl::program(), words));
        EXPECT_EQ(said.exitCode, 0) << (said.errors + said.output).toStdString();
    }

    test::StandInHosts m_hosts;
};

} // namespace

TEST_F(KilledRunOnHosts, rightAfterOneRecordOfEachKind)
{
    expectUpgradedOnce("kinds", kKindsOnHostsMin);
}

TEST_F(KilledRunOnHosts, rightBeforeEachRecordIsWritten)
{
    expectUpgradedOnce("before", kPlacesOnHostsMin);
}

TEST_F(KilledRunOnHosts, rightAfterEachRecordIsDurable)
{
    expectUpgradedOnce("after", kPlacesOnHostsMin);
}

TEST(KilledRunTest, rightAfterOneRecordOfEachKind)
{
    KilledRun run;
    ASSERT_TRUE(run.cluster().isUp());
    expectSucceeded(run.live("kinds"), kKindsMin);
    expectEachNodeUpgradedOnce(run.cluster());
    EXPECT_TRUE(leaseOf(run.cluster()).isNull());
    expectNoRunActive(run.ctl());
}

TEST(KilledRunTest, rightBeforeEachRecordIsWritten)
{
    KilledRun run;
    ASSERT_TRUE(run.cluster().isUp());
    const Lives lives = run.live("before");
    expectSucceeded(lives);
    expectEachNodeUpgradedOnce(run.cluster());
    EXPECT_TRUE(leaseOf(run.cluster()).isNull());
    expectNoRunActive(run.ctl());
}

TEST(KilledRunTest, rightAfterEachRecordIsDurable)
{
    KilledRun run;
    ASSERT_TRUE(run.cluster().isUp());
    const Lives lives = run.live("after");
    expectSucceeded(lives);
    expectEachNodeUpgradedOnce(run.cluster());
    // Killed between the last record and giving the lease back: the next one to look gives it back.
    EXPECT_TRUE(leaseOf(run.cluster()).isNull());
    expectNoRunActive(run.ctl());
}

} // namespace quorate::runtest
