// SPDX-License-Identifier: GPL-3.0-or-later
// Exporting clusters to a folder, connecting a folder, and finding clusters in an inventory.
#include "tests/integration/ctl/Ctl.h"
#include "tests/support/StandInHosts.h"

#include <QJsonArray>
#include <QSysInfo>

#include <filesystem>

namespace quorate::ctltest {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

constexpr const char* kCommandSystem = R"yaml(
format: 2
id: any
title: Any
ssh: {sudo: false}
rules: [{at-least: 1}]
settings: [{id: health, default: "true", needs-review: true}, {id: unit, default: ""}]
poll:
  answers: {up: {run: 'cd "$HOST" && sh -c "$health"'}}
  jq: '{ready: .up.ok, version: "1.0", member: $node}'
)yaml";

/// The operator has the data folder "home", and the colleague "colleague". Both have the same
/// definitions. "~" stands for the folder of the hosts.
class CtlShare : public ::testing::Test {
protected:
    void SetUp() override
    {
        hosts.write("home/systems/any/system.yaml", kCommandSystem);
        QDir(hosts.path("home/systems/other")).removeRecursively();
        std::filesystem::copy(hosts.path("home").toStdString(),
                              hosts.path("colleague").toStdString(),
                              std::filesystem::copy_options::recursive);
        hosts.write("d/demo", "{}");
    }
    QStringList wordsOf(const char* home, const QByteArray& line)
    {
        return QStringList{u"--home"_s, hosts.path(home)}
               + QString::fromUtf8(line)
                     .split(u' ')
                     .replaceInStrings(u"~"_s, hosts.path(""))
                     .replaceInStrings(u"·"_s, u" "_s);
    }
    std::string call(const char* home, const QByteArray& line, int exitCode = 0)
    {
        test::ChildProcess process;
        process.start(Ctl::program(), wordsOf(home, line));
        const auto ended = process.waitForEnd(Seconds(120));
        std::string said = process.output().toStdString() + process.errors().toStdString();
        EXPECT_EQ(ended, exitCode) << line.toStdString() << '\n' << said;
        return said;
    }
    QJsonObject json(const char* home, const QByteArray& line, int exitCode = 0)
    {
        const QStringList words = wordsOf(home, line + " --json");
        const Said said =
            documented(saidOf(test::runProgram(Ctl::program(), words, Seconds(120))), words);
        EXPECT_EQ(said.exitCode, exitCode)
            << said.output.toStdString() << said.errors.toStdString();
        return said.last();
    }
    void connect(const QByteArray& rest)
    {
        call("home", "connect --accept-system --ssh-config ~/local/config --system " + rest);
    }
    void share() { json("home", "clusters export -o ~/out"); }
    std::string take(int exitCode = 0, const QByteArray& more = " --accept-system")
    {
        return call("colleague", "connect ~/out --ssh-config ~/local/config" + more, exitCode);
    }
    std::map<std::string, std::string> files(const QByteArray& folder)
    {
        std::map<std::string, std::string> all;
        for (const QString& name :
             QDir(hosts.path(folder.constData())).entryList(QDir::Files | QDir::Hidden)) {
            all[name.toStdString()] = hosts.read(folder + '/' + name.toUtf8()).toStdString();
        }
        return all;
    }
    void expectSameExport()
    {
        call("colleague", "clusters export -o ~/back");
        EXPECT_EQ(files("back"), files("out"));
    }
    void edit(const QByteArray& file, const char* from, const char* to)
    {
        ASSERT_TRUE(hosts.read(file).contains(from)) << hosts.read(file).toStdString();
        hosts.write(file, hosts.read(file).replace(from, to));
    }
    /// The fields of each object in a list, with a space between them.
    static std::vector<std::string> rows(const QJsonValue& list, const QStringList& fields)
    {
        std::vector<std::string> lines;
        for (const QJsonValue each : list.toArray()) {
            QStringList values;
            for (const QString& field : fields) {
                values.append(each[field].toString());
            }
            lines.push_back(values.join(u' ').toStdString());
        }
        return lines;
    }
    std::vector<std::string> clustersOf(const char* home)
    {
        auto lines = rows(json(home, "clusters")[u"clusters"], {u"name"_s, u"environment"_s});
        std::ranges::sort(lines);
        return lines;
    }

    test::StandInHosts hosts;
};

TEST_F(CtlShare, AColleagueGetsTheSameClustersAndFollowsTheirChanges)
{
    connect("demo --name kv --environment production --setting port=7 --setting b:port=8 a b");
    connect("demo --name cache --environment test d");
    call("home",
         "cluster edit --cluster kv --add witness=c"); // its id is no longer that of its hosts
    const qsizetype logins = hosts.logins("a");
    share();
    EXPECT_EQ(hosts.logins("a"), logins);
    EXPECT_THAT(files("out").at("kv.json"), Not(HasSubstr("config")));
    take(1, "");
    EXPECT_EQ(hosts.logins("a"), logins) << "the definition has not been accepted";
    take();
    expectSameExport();

    call("home", "cluster edit --cluster kv --unset port --setting b:port=9 --remove c");
    call("home", "cluster rename orders --cluster kv");
    call("home", "cluster rename kv --cluster cache");
    call("home", "cluster environment staging --cluster kv");
    EXPECT_THAT(call("home", "clusters export -o ~/out"), HasSubstr("cache.json was deleted"));
    edit("out/kv.json", R"("format")", R"("excludedPackages": ["linux-*"], "format")");
    EXPECT_THAT(take(1, ""), testing::AllOf(HasSubstr("b:port = 9"), HasSubstr("port = \"\"")));
    take();
    EXPECT_THAT(clustersOf("colleague"), ElementsAre("kv staging", "orders production"));
    call("home", "connect ~/out");
    share();
    EXPECT_THAT(files("out").at("kv.json"), HasSubstr("linux-*"));
    expectSameExport();
    EXPECT_THAT(rows(json("colleague", "connect ~/out")[u"clusters"], {u"state"_s}),
                ElementsAre("unchanged", "unchanged"));
}

TEST_F(CtlShare, InstancesOnTheSameHostsStayApart)
{
    connect("any a b");
    connect("any --name second --setting unit=second a b");
    share();
    const QByteArray first = hosts.read("out/any-a.json");
    QFile::remove(hosts.path("out/any-a.json"));
    take();
    hosts.write("out/any-a.json", first);
    take();
    expectSameExport();
}

TEST_F(CtlShare, NoFileTakesAClusterOutOfProduction)
{
    connect("demo --name kv --environment production a");
    share();
    edit("out/kv.json", "production", "test");
    EXPECT_THAT(call("home", "connect ~/out", 1), HasSubstr("cluster environment test"));
    edit("out/kv.json", R"("test")", R"("untagged")");
    call("home", "connect ~/out");
    EXPECT_THAT(clustersOf("home"), ElementsAre("kv production"));

    connect("demo --name cache b"); // it counts as production
    share();
    edit("out/cache.json", "untagged", "test");
    call("home", "connect ~/out", 1);
    EXPECT_THAT(clustersOf("home"), ElementsAre("cache untagged", "kv production"));
}

TEST_F(CtlShare, ACommandInAFileRunsOnlyAfterConsent)
{
    connect("any --name queue a");
    share();
    take();
    edit("out/queue.json", R"("format")", R"("settings": {"health": "touch ran"}, "format")");
    EXPECT_THAT(take(1, ""), HasSubstr("health = touch ran"));
    call("colleague", "connect ~/out/queue.json", 1);
    call("colleague", "status --cluster ~/out/queue.json", 3);
    EXPECT_FALSE(QFile::exists(hosts.path("a/ran")));
    take();
    EXPECT_TRUE(QFile::exists(hosts.path("a/ran")));
    take(0, "");

    edit("out/queue.json", R"("nodes": [)", R"("nodes": [{"id": "b", "address": "ssh://b"},)");
    take(1, "");
    EXPECT_FALSE(QFile::exists(hosts.path("b/ran"))) << "it was accepted only for the other host";
    edit("out/queue.json", R"("format")", R"("sshConfig": "/config", "format")");
    EXPECT_THAT(take(1), HasSubstr("sshConfig is not allowed"));
}

TEST_F(CtlShare, SecretsStayOnThisComputer)
{
    int number = 0;
    for (const QByteArray command : {"true·redis-cli·-a·hunter2·ping", "true·mysql·-phunter2",
                                     "true·https://u:hunter2@db/", "PGPASSWORD=hunter2·true"}) {
        const QByteArray n = QByteArray::number(++number);
        connect("any --name q" + n + " --setting unit=u" + n + " --setting a:health=" + command
                + " a");
    }
    EXPECT_THAT(call("home", "clusters export -o ~/out"), Not(HasSubstr("hunter2")));
    for (const auto& file : files("out")) {
        EXPECT_THAT(file.second, Not(HasSubstr("hunter2")));
    }
    EXPECT_THAT(call("home", "connect ~/out"), Not(HasSubstr("Updated")));
    EXPECT_THAT(take(1), HasSubstr("--setting"));
    call("colleague", "connect ~/out/q1.json --setting a:health=true·--password=own");
    EXPECT_THAT(take(1), HasSubstr("3 of 4"));
    call("colleague", "clusters export -o ~/back");
    EXPECT_EQ(files("back").at("q1.json"), files("out").at("q1.json"));
}

TEST_F(CtlShare, AnyNameGivesASafeFileAndNoOtherFileIsTouched)
{
    int number = 0;
    for (const QByteArray name :
         {"../Zürich/DB", "zurich:db", "NUL", "数据库", "package", "gone"}) {
        connect("any --name " + name + " --setting unit=u" + QByteArray::number(++number) + " a");
    }
    hosts.write("out/Package.json", R"({"name": "tools"})");
    share();
    call("home", "clusters remove gone");
    const QJsonObject said = json("home", "clusters export -o ~/out");
    const auto named = [](const char* pattern) { return testing::MatchesRegex(pattern); };
    EXPECT_THAT(rows(said[u"clusters"], {u"file"_s, u"state"_s}),
                ElementsAre(named("zurich-db-[-0-9a-f]+.json unchanged"),
                            named("[-0-9a-f]+.json unchanged"),
                            named("package-[-0-9a-f]+.json unchanged"),
                            named("zurich-db-[-0-9a-f]+.json unchanged"),
                            named("[-0-9a-f]+.json unchanged")));
    EXPECT_EQ(said[u"leftOver"].toArray(), QJsonArray{u"gone.json"_s});
    EXPECT_EQ(files("out").size(), 7U);
    EXPECT_EQ(hosts.read("out/Package.json"), R"({"name": "tools"})");
}

TEST_F(CtlShare, OneBadClusterOrFileStopsNoOther)
{
    connect("demo --name hung a");
    connect("demo --name refused b");
    connect("demo --name well c");
    connect("demo --name twice d");
    share();
    hosts.write("out/twice-old.json", hosts.read("out/twice.json"));
    hosts.write("out/broken.json", "<<<<<<< HEAD\n{}");
    for (const QByteArray other : {"README.md", "renovate.json", ".git/x.json", ".hidden.json"}) {
        hosts.write("out/" + other, other == "renovate.json" ? "{}" : "text");
    }
    hosts.write("a/notice", "Touch your key");
    hosts.write("b/refusal", "ssh: connect to host b port 22: Connection refused");
    test::ChildProcess process;
    process.start(Ctl::program(), wordsOf("colleague", "connect ~/out --accept-system"));
    ASSERT_TRUE(
        test::waitUntil([&] { return process.output().contains("well: Connected"); }, Seconds(90)))
        << process.output().toStdString();
    QFile::remove(hosts.path("a/notice"));
    EXPECT_EQ(process.waitForEnd(Seconds(90)), 1);
    const std::string said = process.output().toStdString();
    EXPECT_THAT(said, HasSubstr("broken.json: "));
    EXPECT_THAT(said, HasSubstr("twice.json and twice-old.json describe the same cluster"));
    EXPECT_THAT(said, HasSubstr("4 of 6 clusters need attention"));
    EXPECT_THAT(clustersOf("colleague"), ElementsAre("hung untagged", "well untagged"));

    QFile::remove(hosts.path("out/twice-old.json"));
    QFile::remove(hosts.path("out/broken.json"));
    json("colleague", "connect ~/out", 3);
}

TEST_F(CtlShare, AnInventoryBecomesConnectedClusters)
{
    connect("demo --name cache d");
    hosts.write("e/refusal", "ssh: connect to host e port 22: Connection refused");
    hosts.write("f/nothing", "");
    hosts.write("g/demo", "{}");
    hosts.write("g/members", "[\"" + QSysInfo::machineHostName().toUtf8() + "\"]");
    hosts.write("inventory.json", R"({
      "_meta": {"hostvars": {"first": {"ansible_host": "a", "ansible_password": "hunter2"},
                             "pc": {"ansible_connection": "winrm"}}},
      "prod": {"children": ["kv"]}, "kv": {"hosts": ["first", "b", "c"]}, "qa": {"hosts": ["g"]},
      "ungrouped": {"hosts": ["d", "e", "f", "pc"]}})");
    const QByteArray discover = "discover --inventory ~/inventory.json --ssh-config ~/local/config";
    const QJsonObject said = json("home", discover + " -o ~/out", 3);
    EXPECT_THAT(rows(said[u"clusters"], {u"name"_s, u"environment"_s}),
                ElementsAre("cache untagged", "demo@g test", "kv production"));
    EXPECT_TRUE(said[u"clusters"][0][u"connected"].isString());
    EXPECT_THAT(rows(said[u"otherHosts"], {u"name"_s, u"state"_s}),
                ElementsAre("e no-answer", "pc not-ssh", "f nothing-known"));
    EXPECT_EQ(hosts.logins("a"), 1);
    EXPECT_EQ(said[u"clusters"][1][u"hosts"].toArray().size(), 1) << "g has only named itself";
    take();
    EXPECT_THAT(clustersOf("colleague"), ElementsAre("demo@g test", "kv production"));
    expectSameExport();
    call("colleague", "cluster edit --cluster kv --setting first:port=1");

    edit("out/kv.json", R"("format")", R"("settings": {"port": "7"}, "format")");
    EXPECT_THAT(call("home", discover + " -o ~/out --verbose", 3), Not(HasSubstr("hunter2")));
    EXPECT_THAT(files("out").at("kv.json"), HasSubstr("port")) << "a proposal replaces no file";
    const QStringList command = said[u"clusters"][2][u"command"].toString().split(u' ');
    EXPECT_EQ(saidOf(test::runProgram(Ctl::program(), command.mid(1) << u"--json"_s, Seconds(120)))
                  .exitCode,
              0);
    EXPECT_THAT(clustersOf("home"), ElementsAre("cache untagged", "kv production"));
}

} // namespace
} // namespace quorate::ctltest
