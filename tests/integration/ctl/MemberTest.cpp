// SPDX-License-Identifier: GPL-3.0-or-later
// Members of a real practice cluster: replaced, joined, and not removed where it costs the
// majority.
#include "tests/support/Test.h"

#include "core/base/Clock.h"
#include "tests/integration/ctl/Ctl.h"

#include <QFile>
#include <QJsonArray>
#include <QProcess>

namespace quorate::ctltest {
namespace {

int voters(Ctl& ctl)
{
    return ctl.run({test::text("status")})
        .last()
        .value(test::text("quorum"))
        .toObject()
        .value(test::text("voters"))
        .toInt();
}

TEST(CtlMember, ALostNodeIsReplacedAndTheConsoleFollows)
{
    PracticeCluster cluster(test::text("mss"), 3, 600, 1);
    ASSERT_TRUE(cluster.isUp());
    Ctl ctl(cluster);
    EXPECT_EQ(voters(ctl), 3);
    cluster.power(3, "off");
    ASSERT_TRUE(
        sandboxtest::eventually([&] { return ctl.run({test::text("status")}).exitCode == 1; }));
    const Said tried = ctl.run(
        {test::text("member"), test::text("remove"), test::text("node-2"), test::text("--yes")});
    EXPECT_EQ(tried.exitCode, 1) << "one of two that are left";
    EXPECT_TRUE(tried.error("message").contains(test::text("only 1 of 2")))
        << tried.output.toStdString();

    const Said replaced =
        ctl.run({test::text("member"), test::text("replace"), test::text("node-3"),
                 test::text("node-4"), test::text("--yes")});
    EXPECT_EQ(replaced.exitCode, 0) << replaced.output.toStdString();
    EXPECT_EQ(replaced.last().value(test::text("steps")).toInt(), 2);
    ASSERT_TRUE(
        sandboxtest::eventually([&] { return ctl.run({test::text("status")}).exitCode == 0; }));
    const QJsonArray nodes =
        ctl.run({test::text("status")}).last().value(test::text("nodes")).toArray();
    ASSERT_EQ(nodes.size(), 3);
    EXPECT_EQ(nodes[2].toObject().value(test::text("id")).toString(), test::text("node-4"));
}

TEST(CtlMember, ANewMemberStartsWithTheCurrentProperties)
{
    PracticeCluster cluster(test::text("mss"), 3, 600, 1);
    ASSERT_TRUE(cluster.isUp());
    Ctl ctl(cluster);
    const auto run = [&ctl](const char* line) { return ctl.run(test::text(line).split(u' ')); };
    ASSERT_TRUE(sandboxtest::eventually(
        [&] { return run("member replace node-3 node-4 --dry-run").exitCode == 0; }));
    const Said set = run("service set session-server session.timeout.minutes=45 --redeploy --yes");
    ASSERT_EQ(set.exitCode, 0);
    EXPECT_TRUE(set.output.contains("will follow, one at a time")) << set.output.toStdString();
    ASSERT_EQ(run("member replace node-3 node-4 --yes").exitCode, 0);
    EXPECT_TRUE(sandboxtest::eventually([&] {
        const QByteArray listed = run("service list").output;
        return listed.contains("\"node-4\"") && !listed.contains("the old properties");
    }));
}
TEST(CtlMember, NobodyIsRemovedForANewcomerWhoCannotJoin)
{
    PracticeCluster cluster(test::text("mss"), 3, 600, 1);
    ASSERT_TRUE(cluster.isUp());
    Ctl ctl(cluster);
    const QStringList replace = test::text("member replace node-3 node-4 --yes").split(u' ');
    const auto tried = [&] { return ctl.run(replace + QStringList{test::text("--dry-run")}); };
    ASSERT_TRUE(sandboxtest::eventually([&] { return tried().exitCode == 0; }));
    cluster.power(4, "off");
    ASSERT_TRUE(
        sandboxtest::eventually([&] { return tried().output.contains("node-4 is not ready"); }));
    EXPECT_EQ(ctl.run(replace).exitCode, 1);
    EXPECT_EQ(voters(ctl), 3);
}

TEST(CtlMember, ANodeThatDiesWhileJoiningCanBeReplaced)
{
    PracticeCluster cluster(test::text("mss"), 3, 60, 2);
    ASSERT_TRUE(cluster.isUp());
    Ctl ctl(cluster);
    const auto run = [&ctl](const char* line) { return ctl.run(test::text(line).split(u' ')); };
    const auto says = [&run](const char* line, const char* piece) {
        return sandboxtest::eventually([&] { return run(line).output.contains(piece); });
    };
    for (const char* line : {"member join node-4 --dry-run", "member join node-5 --dry-run"}) {
        ASSERT_TRUE(sandboxtest::eventually([&] { return run(line).exitCode == 0; }));
    }
    QProcess join;
    QStringList words = ctl.options() + test::text("member join node-4 --yes").split(u' ');
    words.removeAll(test::text("--json")); // which reports no progress
    join.start(Ctl::program(), words);
    QByteArray shown;
    ASSERT_TRUE(sandboxtest::eventually([&] {
        join.waitForReadyRead(0);
        return (shown += join.readAll()).contains("Copying");
    })) << shown.toStdString();
    cluster.power(4, "off");
    EXPECT_TRUE(says("member replace node-3 node-5 --dry-run", "node-4 has not finished joining"));
    ASSERT_TRUE(join.state() == QProcess::NotRunning || join.waitForFinished(60'000));
    EXPECT_NE(join.exitCode(), 0);
    EXPECT_TRUE(join.readAll().contains("The new member is not responding"));
    const Said replaced = run("member replace node-4 node-5 --yes");
    EXPECT_EQ(replaced.exitCode, 0) << replaced.output.toStdString();
    EXPECT_TRUE(sandboxtest::eventually([&] { return voters(ctl) == 4; }));
}

#ifdef Q_OS_LINUX // the options of `script`, which provides the terminal, differ elsewhere
TEST(CtlMember, NobodyIsRemovedIfTheNewcomerFailsBeforeTheConfirmation)
{
    PracticeCluster cluster(test::text("mss"), 3, 600, 1);
    ASSERT_TRUE(cluster.isUp());
    Ctl ctl(cluster);
    const QStringList replace = test::text("member replace node-3 node-4").split(u' ');
    const auto tried = [&] { return ctl.run(replace + QStringList{test::text("--dry-run")}); };
    ASSERT_TRUE(sandboxtest::eventually([&] { return tried().exitCode == 0; }));
    QStringList words = QStringList{Ctl::program()} + ctl.options() + replace;
    words.removeAll(test::text("--json"));
    QProcess terminal;
    terminal.start(test::text("script"), {test::text("-qec"), u'\'' + words.join(u"' '") + u'\'',
                                          test::text("/dev/null")});
    QByteArray shown;
    const auto shows = [&](const char* piece) {
        return sandboxtest::eventually([&] {
            terminal.waitForReadyRead(0);
            return (shown += terminal.readAll()).contains(piece);
        });
    };
    ASSERT_TRUE(shows("Type yes")) << shown.toStdString();
    cluster.power(4, "off");
    ASSERT_TRUE(sandboxtest::eventually([&] { return tried().exitCode == 1; }));
    terminal.write("yes\n");
    EXPECT_TRUE(shows("node-4 is no longer ready to join")) << shown.toStdString();
    terminal.waitForFinished();
    EXPECT_EQ(terminal.exitCode(), 1);
    EXPECT_EQ(voters(ctl), 3);
}
#endif

TEST(CtlBackup, ADamagedCopyIsNotCompleteAndASilentNodeIsNamed)
{
    PracticeCluster cluster(test::text("cm"), 3, 600);
    ASSERT_TRUE(cluster.isUp());
    Ctl ctl(cluster);
    const Said made = ctl.run(test::text("backup create node-3 --yes").split(u' '));
    ASSERT_EQ(made.exitCode, 0);
    const auto list = [&] { return ctl.run({test::text("backup"), test::text("list")}).last(); };
    const QJsonValue taken = list().value(u"backups")[0];
    EXPECT_TRUE(taken[u"complete"].toBool());
    EXPECT_EQ(made.last().value(u"files")[0].toString(), taken[u"path"].toString());
    QFile copy(taken[u"path"].toString());
    ASSERT_TRUE(copy.open(QIODevice::ReadWrite));
    copy.write("the same size, other bytes");
    copy.close();
    EXPECT_FALSE(list().value(u"backups")[0][u"complete"].toBool(true));
    cluster.power(3, "off");
    EXPECT_TRUE(list().value(u"sentence").toString().contains(u"No response from node-3"));
}

TEST(CtlMember, OneThatWasRemovedIsNotCountedThoughItStillAnswers)
{
    PracticeCluster cluster(test::text("mss"), 3, 600);
    ASSERT_TRUE(cluster.isUp());
    Ctl ctl(cluster);
    ASSERT_EQ(ctl.run(test::text("member remove node-3 --yes").split(u' ')).exitCode, 0);
    EXPECT_TRUE(sandboxtest::eventually([&] {
        return ctl.run(test::text("service list").split(u' '))
                   .last()
                   .value(u"workloads")[0][u"wanted"]
                   .toInt()
               == 2;
    }));
    const QByteArray endpoints = ctl.run(test::text("cert list").split(u' ')).output;
    EXPECT_TRUE(endpoints.contains(R"("endpoint":"node-2.)")) << endpoints.toStdString();
    EXPECT_FALSE(endpoints.contains(R"("endpoint":"node-3.)")) << endpoints.toStdString();
}

TEST(CtlMember, TheCertificateListFollowsAReplacementAtOnce)
{
    PracticeCluster cluster(test::text("mss"), 3, 600, 1);
    ASSERT_TRUE(cluster.isUp());
    Ctl ctl(cluster);
    const auto run = [&ctl](const char* line) { return ctl.run(test::text(line).split(u' ')); };
    ASSERT_TRUE(sandboxtest::eventually(
        [&] { return run("member replace node-1 node-4 --dry-run").exitCode == 0; }));
    ASSERT_EQ(run("member replace node-1 node-4 --yes").exitCode, 0);
    const Said listed = run("cert list");
    EXPECT_EQ(listed.exitCode, 0) << listed.output.toStdString();
    for (const char* removed : {R"("name":"node-1")", R"("endpoint":"node-1.)"}) {
        EXPECT_FALSE(listed.output.contains(removed)) << listed.output.toStdString();
    }
    EXPECT_TRUE(listed.output.contains(R"("name":"node-4")")) << listed.output.toStdString();
}

TEST(CtlMember, ANewcomersMissingProductIsNamedAndCopiedBeforeItReplacesAMember)
{
    PracticeCluster cluster(test::text("mss"), 3, 600, 1);
    ASSERT_TRUE(cluster.isUp());
    Ctl ctl(cluster);
    const auto run = [&ctl](const char* words) { return ctl.run(test::text(words).split(u' ')); };
    const auto made = cluster.run(
        test::text("activation --product host_access_for_the_cloud --version 14.2.0 -o").split(u' ')
        << cluster.temporary().path());
    ASSERT_EQ(made.exitCode, 0);
    ASSERT_EQ(ctl.run({test::text("product"), test::text("add"),
                       QString::fromUtf8(made.output).trimmed(), test::text("--yes")})
                  .exitCode,
              0);
    ASSERT_EQ(run("product compare --mend --yes").exitCode, 0) << "14.1.0 is now only on node-4";
    const auto tried = [&] { return run("member replace node-3 node-4 --dry-run"); };
    ASSERT_TRUE(sandboxtest::eventually([&] {
        return tried().output.contains("node-4 cannot join: it is missing");
    })) << tried().output.toStdString();
    const Said refused = run("member replace node-3 node-4 --yes");
    EXPECT_EQ(refused.exitCode, 1);
    EXPECT_TRUE(refused.error("message").contains(test::text("14.2.0, and it has")));
    EXPECT_EQ(voters(ctl), 3);

    const Said synced = run("member sync node-4 --yes");
    EXPECT_EQ(synced.last().value(u"steps").toInt(), 2) << synced.output.toStdString();
    ASSERT_TRUE(sandboxtest::eventually([&] { return tried().exitCode == 0; }));
    EXPECT_EQ(run("member replace node-3 node-4 --yes").exitCode, 0);
}

TEST(CtlMember, TheSpareCanReplaceAMemberAfterAScheduledUpgrade)
{
    PracticeCluster cluster(test::text("mss"), 3, kSpeed, 1);
    ASSERT_TRUE(cluster.isUp());
    Ctl ctl(cluster);
    const QString package = cluster.package(test::text("14.2.0"));
    const QString plan = ctl.plan(package);
    ASSERT_EQ(
        ctl.run({u"plan"_s, u"--procedure"_s, u"mss-appliance"_s, u"--package"_s, package,
                 u"--earliest-start"_s, toIso(SystemClock().now() + Seconds(20)), u"-o"_s, plan})
            .exitCode,
        0);
    const Said done = ctl.upgrade(plan);
    ASSERT_EQ(done.exitCode, 0) << done.output.toStdString();
    EXPECT_EQ(done.lines.front().value(u"phase").toString(), u"scheduled"_s);
    const Said replaced = ctl.run(test::text("member replace node-3 node-4 --yes").split(u' '));
    EXPECT_EQ(replaced.exitCode, 0) << replaced.output.toStdString();
}

} // namespace
} // namespace quorate::ctltest
