// SPDX-License-Identifier: GPL-3.0-or-later
// --all and --environment, and the hosts that a command about one cluster signs in to.
#include "tests/integration/ctl/PatchedDemo.h"

#include "tests/integration/ctl/Ctl.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <random>

namespace quorate::ctltest {
namespace {

/// The hosts a, b and c run commands on this machine, so Quorate sees them as one. Those with a
/// number are machines of their own, and only answer polls.
class CtlAllClusters : public ::testing::Test {
protected:
    void SetUp() override
    {
        QFile system(test::sourcePath(u"tests/bench/estate/system.yaml"_s));
        ASSERT_TRUE(system.open(QIODevice::ReadOnly));
        hosts.write("home/systems/idle/system.yaml",
                    system.readAll().replace("id: demo", "id: idle"));
        QFile::rename(hosts.path("local/ssh"), hosts.path("local/shell"));
        hosts.write("local/ssh", "#!/bin/sh\ncase \" $* \" in *host-[0-9]*) exec "
                                     + test::sourcePath(u"tests/bench/estate/ssh"_s).toUtf8()
                                     + " \"$@\" ;; esac\nexec \"${0%/*}/shell\" \"$@\"\n");
        QFile::setPermissions(hosts.path("local/ssh"), QFile::ReadOwner | QFile::ExeOwner);
    }
    [[nodiscard]] QStringList wordsOf(const QByteArray& line) const
    {
        return QStringList{u"--home"_s, hosts.path("home")}
               + QString::fromUtf8(line).split(u' ').replaceInStrings(u"~"_s, hosts.path("local"));
    }
    Said call(const QByteArray& line)
    {
        const QStringList words = wordsOf(line + " --json");
        return documented(saidOf(test::runProgram(Ctl::program(), words, Seconds(120))), words);
    }
    void connectIdle(const QByteArray& name, const QByteArray& options = {})
    {
        QByteArray line = "connect --system idle --accept-system --name " + name + options;
        for (const QByteArray& host : hostsOf(name)) {
            hosts.write(host + "/logins", "");
            line += ' ' + host;
        }
        const Said said = call(line);
        ASSERT_EQ(said.exitCode, 0) << said.errors.toStdString();
    }
    void connectPatched()
    {
        definePatchedDemo(hosts);
        ASSERT_EQ(call("connect --system demo --accept-system --name db a b c").exitCode, 0);
    }
    static QByteArrayList hostsOf(const QByteArray& name)
    {
        return {name + "host-1", name + "host-2", name + "host-3"};
    }
    /// Makes `status` of that cluster exit with this code.
    void arrange(const QByteArray& name, int code) const
    {
        const QByteArrayList all = hostsOf(name);
        for (int at = 0; at < 3; ++at) {
            QDir(hosts.path(all[at].constData())).removeRecursively();
            if (code != 3) { // without its folder, a host is unreachable
                hosts.write(all[at] + (at < code ? "/down" : "/logins"), "");
            }
        }
    }
    static QStringList namesIn(const Said& said)
    {
        QStringList names;
        for (const QJsonValue cluster : said.last().value(u"clusters").toArray()) {
            names.append(cluster[u"name"].toString());
        }
        return names;
    }

    test::StandInHosts hosts;
};

TEST_F(CtlAllClusters, StatusHasEachClustersOwnVerdictWithTheWorstFirst)
{
    const QByteArrayList names{"w", "x", "y", "z"};
    for (const QByteArray& name : names) {
        connectIdle(name);
    }
    const QList<int> worstFirst{2, 3, 1, 0};
    std::seed_seq seed{113};
    std::mt19937 random(seed);
    for (qsizetype round = 0; round < 8; ++round) {
        QList<int> codes;
        std::map<QString, int> byName;
        for (const QByteArray& name : names) {
            // Later rounds leave out the worse states, so that each code wins once.
            codes.append(
                worstFirst[std::uniform_int_distribution<qsizetype>(round / 2, 3)(random)]);
            arrange(name, codes.last());
            byName[QString::fromUtf8(name)] = codes.last();
        }
        std::ranges::sort(codes, {}, [&](int code) { return worstFirst.indexOf(code); });
        const Said said = call("status --all");
        EXPECT_EQ(said.exitCode, codes.first());
        QList<int> listed;
        for (const QJsonValue cluster : said.last().value(u"clusters").toArray()) {
            listed.append(cluster[u"exitCode"].toInt());
            EXPECT_EQ(listed.last(), byName[cluster[u"name"].toString()]);
            EXPECT_EQ(cluster[u"output"][u"nodes"].toArray().size(), 3);
        }
        EXPECT_EQ(listed, codes);
    }
}

TEST_F(CtlAllClusters, AnEnvironmentNarrowsItAndNeverMatchesNothingSilently)
{
    EXPECT_EQ(call("status --all").exitCode, 3);
    connectIdle("tagged", " --environment production");
    connectIdle("untagged");
    connectIdle("trial", " --environment test");
    arrange("trial", 2);
    const Said production = call("status --all --environment production");
    EXPECT_EQ(namesIn(production), (QStringList{u"tagged"_s, u"untagged"_s}));
    EXPECT_EQ(production.exitCode, 0);
    EXPECT_EQ(hosts.logins("trialhost-3"), 0);

    const auto text = test::runProgram(Ctl::program(), wordsOf("status --environment test"));
    EXPECT_EQ(text.exitCode, 2);
    EXPECT_THAT(text.output.toStdString(),
                testing::MatchesRegex("1 of 1 clusters needs attention.\nCLUSTER [^\n]*\n"
                                      "trial +Test [^\n]*\n"));
    for (const char* mistake : {"--environment staging", "--environment prod", "--cluster trial",
                                "--secret pin=~/config", "--watch"}) {
        const Said said = call(QByteArray("status --all ") + mistake);
        EXPECT_EQ(said.exitCode, 3) << mistake;
        EXPECT_EQ(said.error(), u"usage") << mistake;
    }
}

TEST_F(CtlAllClusters, AnInterruptionKeepsTheAnswersThatHaveCome)
{
    connectIdle("mute");
    connectIdle("down");
    arrange("down", 2);
    for (const QByteArray& host : hostsOf("mute")) {
        hosts.write(host + "/mute", "");
    }
    test::ChildProcess process;
    process.start(Ctl::program(), wordsOf("status --all --verbose"));
    ASSERT_TRUE(
        test::waitUntil([&] { return process.errors().contains("answered cluster=\"down"); }));
    process.terminate();
    EXPECT_EQ(process.waitForEnd(), 2);
    EXPECT_THAT(process.output().toStdString(),
                testing::ContainsRegex("\ndown [^\n]*\nmute +Not set +Unknown +The command was"));
}

TEST_F(CtlAllClusters, UpdatesChecksAndBackupsAreThoseOfEachClusterAlone)
{
    connectPatched();
    connectIdle("gone");
    hosts.write("a/facts", "installed=tool 1\nready=tool 1 2 security\n");
    arrange("gone", 3);
    for (const QByteArray command : {"updates", "preflight", "backup list"}) {
        const Said all = call(command + " --all");
        ASSERT_EQ(namesIn(all).size(), 2) << all.output.toStdString();
        EXPECT_NE(all.exitCode, 0) << command.toStdString();
        for (const QJsonValue cluster : all.last().value(u"clusters").toArray()) {
            const QByteArray name = cluster[u"name"].toString().toUtf8();
            if (name == "gone") {
                EXPECT_TRUE(cluster[u"covered"].toBool()) << command.toStdString();
                EXPECT_NE(cluster[u"exitCode"], 0) << command.toStdString();
                continue;
            }
            const QJsonObject alone = call(command + " --cluster " + name).last();
            EXPECT_EQ(cluster[u"output"].toObject().keys(), alone.keys());
            EXPECT_EQ(cluster[u"output"][u"sentence"], alone[u"sentence"]);
        }
    }
}

TEST_F(CtlAllClusters, AHeldUpdateOfAReadOnlyClusterIsNotUpToDate)
{
    connectPatched();
    hosts.write("a/facts", "installed=tool 1\nheld=tool 1 2\n");
    call("cluster read-only on");
    const Said said = call("updates --all --refresh");
    EXPECT_EQ(said.exitCode, 0);
    EXPECT_EQ(said.last().value(u"sentence"), u"1 of 1 clusters needs attention."_s);
}

TEST_F(CtlAllClusters, ATestPlanThatRebootsAHostOfProductionSaysSo)
{
    connectPatched();
    hosts.write("a/facts", "installed=tool 1\nready=tool 1 2\n");
    hosts.write("d/facts", "");
    call("connect --system demo --name live d");
    const auto plan = [this](const QByteArray& procedure) {
        const Said said = call("plan --cluster db --procedure " + procedure);
        EXPECT_EQ(said.exitCode, 0) << said.errors.toStdString();
        return said.output;
    };
    const char* notice = "This affects production, because live also uses a";
    call("cluster environment test --cluster db");
    EXPECT_TRUE(plan("demo-patch-os").contains(notice));
    EXPECT_FALSE(plan("demo-live").contains(notice));
    call("cluster environment staging --cluster live");
    EXPECT_FALSE(plan("demo-patch-os").contains(notice));
}

TEST_F(CtlAllClusters, ACommandAboutOneClusterOrRunSignsInToNoOther)
{
    connectIdle("other");
    connectPatched();
    hosts.write("a/facts", "installed=tool 1\nready=tool 1 2\n");
    hosts.write("otherhost-1/logins", "");
    const auto expectAlone = [this](const QByteArray& line) {
        test::ChildProcess process;
        process.setWorkingDirectory(hosts.path("local")); // some commands write files
        process.start(Ctl::program(), wordsOf(line));
        const int exitCode = process.waitForEnd(Seconds(120));
        EXPECT_EQ(hosts.logins("otherhost-1"), 0) << line.toStdString();
        hosts.write("otherhost-1/logins", "");
        return exitCode;
    };
    expectAlone("plan --cluster db --procedure demo-live -o ~/plan.yaml");
    ASSERT_EQ(expectAlone("upgrade --plan ~/plan.yaml --yes"), 0);
    const QByteArray run =
        call("run list --cluster db").last().value(u"runs")[0][u"id"].toString().toUtf8();
    ASSERT_FALSE(run.isEmpty());
    for (const QByteArray verb :
         {"show", "follow", "report -o ~/report", "resume", "cancel --yes", "rollback --yes"}) {
        expectAlone("run " + verb + ' ' + run);
    }

    QFile reference(test::sourcePath(u"docs/quoratectl.schema.json"_s));
    ASSERT_TRUE(reference.open(QIODevice::ReadOnly));
    for (QString command :
         QJsonDocument::fromJson(reference.readAll())[u"$defs"].toObject().keys()) {
        if (command.front().isLower() && command != u"monitor") {
            const qsizetype dash = command.indexOf(u'-');
            expectAlone((dash < 0 ? command : command.replace(dash, 1, u' ')).toUtf8()
                        + " --cluster db");
        }
    }
}

} // namespace
} // namespace quorate::ctltest
