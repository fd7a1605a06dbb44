// SPDX-License-Identifier: GPL-3.0-or-later
// Two instances of a system on the same hosts, and what a cluster keeps.
#include "tests/integration/ctl/HostsCtl.h"

namespace quorate::ctltest {
namespace {

using testing::HasSubstr;
using testing::Not;

constexpr const char* kInstancesSystem = R"yaml(
format: 2
id: demo
title: Demo
ssh: {sudo: false}
rules: [{at-least: $min_up}]
settings:
  - {id: unit, default: ""}
  - {id: port, default: "1"}
  - {id: health, default: ""}
  - {id: min-up, required: true}
discover: {answers: {any: {run: 'true'}}, jq: '{found: true, settings: {unit: "first.service"}}'}
poll:
  answers: {up: {run: 'test ! -e "$HOST/down"'}}
  jq: '{ready: .up.ok, version: "1.0", member: $node}'
actions:
  take-backup: {run: 'echo "$unit" >"$backup"', backup: demo.db, takes-node-away: false}
)yaml";

class CtlInstances : public HostsCtl {
protected:
    void SetUp() override { hosts.write("home/systems/demo/system.yaml", kInstancesSystem); }
    std::string connect(const QByteArray& rest, int exitCode = 0)
    {
        return call("connect --system demo --accept-system --ssh-config ~/config " + rest,
                    exitCode);
    }
    qsizetype count(const QByteArray& line, const char* word)
    {
        return QByteArray::fromStdString(call(line, 0)).count(word);
    }
};

TEST_F(CtlInstances, AnotherUnitIsAnotherClusterWithItsOwnBackups)
{
    connect("--name main a b c");
    call("backup create a --yes", 0);
    EXPECT_THAT(connect("--name events --setting port=2 a b c", 1), HasSubstr("give the setting"));
    connect("--setting unit=first a b c");
    EXPECT_EQ(count("clusters --json", R"("id")"), 1) << "that is the unit that was discovered";
    connect("--name events --setting unit=second a b c");
    EXPECT_EQ(count("clusters --json", R"("id")"), 2);
    EXPECT_THAT(call("backup list --cluster main", 0), HasSubstr("demo.db"));
    EXPECT_THAT(call("backup list --cluster events", 0), Not(HasSubstr("demo.db")));
    EXPECT_THAT(connect("a b c", 1), HasSubstr("already connected as main and events"));
    EXPECT_THAT(connect("--name main --setting unit=third a b c", 1), HasSubstr("already named"));
    EXPECT_THAT(call("cluster rename main --cluster events", 1), HasSubstr("already named"));
}

TEST_F(CtlInstances, ConnectingAgainKeepsWhatIsNotGiven)
{
    connect("--name main --setting port=7777 --setting b:port=8888 a b c");
    call("connect --system demo a b c", 0);
    const std::string settings = call("cluster settings --cluster main", 0);
    EXPECT_THAT(settings, HasSubstr("7777"));
    EXPECT_THAT(settings, HasSubstr("8888"));
}

TEST_F(CtlInstances, DownloadsFollowARename)
{
    connect("--name main a b c");
    call("backup create a --yes", 0);
    call("cluster rename shop", 0);
    EXPECT_FALSE(has("home/backups/main"));
    connect("--name main --setting unit=second a b c");
    EXPECT_THAT(call("backup list --cluster shop --json", 0), HasSubstr("/backups/shop/a-"));
    EXPECT_THAT(call("backup list --cluster main", 0), Not(HasSubstr("demo.db")));
}

TEST_F(CtlInstances, TheDefaultMajorityFollowsTheHosts)
{
    connect("a b");
    hosts.write("d/demo", "");
    call("cluster edit --add c --add d", 0);
    hosts.write("a/down", "");
    hosts.write("b/down", "");
    call("status", 2);
    call("cluster edit --setting min-up=2", 0);
    call("status", 1);
}

TEST_F(CtlInstances, ASupportBundleHasOnlyTheProgramOfACommand)
{
    const auto run = [this](const QStringList& words) {
        return test::runProgram(Ctl::program(),
                                QStringList{u"--home"_s, hosts.path("home")} + words);
    };
    connect("a b");
    ASSERT_EQ(run({u"cluster"_s, u"edit"_s, u"--setting"_s, u"health=redis-cli -a CANARY ping"_s})
                  .exitCode,
              0);
    call("support-bundle -o ~/bundle.zip", 0);
    const QByteArray bundled =
        test::runProgram(u"python3"_s, {u"-c"_s,
                                        u"import sys, zipfile; z = zipfile.ZipFile(sys.argv[1]); "
                                        "print([z.read(n) for n in z.namelist()])"_s,
                                        hosts.path("local/bundle.zip")})
            .output;
    EXPECT_TRUE(bundled.contains("health=redis-cli"));
    EXPECT_FALSE(bundled.contains("CANARY"));
}

} // namespace
} // namespace quorate::ctltest
