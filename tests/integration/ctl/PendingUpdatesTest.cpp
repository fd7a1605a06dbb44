// SPDX-License-Identifier: GPL-3.0-or-later
// The ages and advisories of updates, and hosts that two clusters share. tests/library lets the
// real package managers list them.
#include "tests/integration/ctl/Ctl.h"
#include "tests/support/StandInHosts.h"

#include <QJsonArray>

namespace quorate::ctltest {
namespace {

class CtlPendingUpdates : public ::testing::Test {
protected:
    void SetUp() override
    {
        offer("ready=ssl 1 2 security\nadvisory=ssl 2 RHSA-1 Critical\ncve=RHSA-1 CVE-2026-1001\n");
        hosts.write("b/facts", "installed=tool 1\nready=tool 1 2\nunclassified=tool\n");
        connect("demo");
    }
    /// Like `list_updates`, its hosts list nothing if another cluster has just done that.
    void connect(const QByteArray& system)
    {
        hosts.write("home/systems/" + system + "/system.yaml", QByteArray(R"yaml(
format: 2
id: @ID@
title: @ID@
rules: [{at-least: 1}]
poll: {answers: {up: {run: 'true'}}, jq: '{ready: true, version: "1.0", rebootNeeded: false}'}
actions:
  patch-os:
    updates: |
      echo product=@ID@
      printf %s "${refresh_index:+refresh,}" >>"$HOST/work"
      [ -z "${q_listed-}" ] || exit 0
      printf list, >>"$HOST/work"
      printf '%s\n' os=Linux reboot= "indexed=$(date +%s)"
      cat "$HOST/facts"
    run: 'true'
)yaml")
                                                                   .replace("@ID@", system));
        call("connect --system " + system + " --name " + system
             + " --accept-system --ssh-config ~/config a b");
    }
    void offer(const QByteArray& lines) { hosts.write("a/facts", "installed=ssl 1\n" + lines); }
    Said call(const QByteArray& line, int exitCode = 0)
    {
        const QStringList words =
            QStringList{u"--home"_s, hosts.path("home")}
            + QString::fromUtf8(line).split(u' ').replaceInStrings(u"~"_s, hosts.path("local"));
        const auto ended = test::runProgram(Ctl::program(), words);
        EXPECT_EQ(ended.exitCode, exitCode) << (ended.errors + ended.output).toStdString();
        return line.contains("--json") ? documented(saidOf(ended), words)
                                       : Said{.output = ended.output};
    }
    QJsonObject firstUpdate(const QByteArray& cluster)
    {
        return call("updates --json --cluster " + cluster).last().value(u"updates")[0].toObject();
    }

    test::StandInHosts hosts;
};

TEST_F(CtlPendingUpdates, NamesAdvisoriesAndWhatIsNotClassified)
{
    const QJsonObject all = call("updates --json").last();
    EXPECT_EQ(all[u"updates"][0][u"severity"], u"critical"_s);
    EXPECT_EQ(all[u"updates"][0][u"advisories"][0][u"id"], u"RHSA-1"_s);
    EXPECT_EQ(all[u"updates"][0][u"cves"].toArray(), QJsonArray{u"CVE-2026-1001"_s});
    EXPECT_EQ(all[u"updates"][1][u"unclassified"], true);
    EXPECT_EQ(all[u"hosts"][1][u"unclassified"], 1);
    const QByteArray text = call("updates").output.simplified();
    for (const char* part :
         {"ssl 1 2 a less than a day Security", "RHSA-1 critical ssl CVE-2026-1001",
          "tool 1 2 b less than a day May be a security fix"}) {
        EXPECT_TRUE(text.contains(part)) << text.toStdString();
    }
}

TEST_F(CtlPendingUpdates, TheAgeOutlastsTheProgramAFailureAndANewerOffer)
{
    const QJsonValue since = firstUpdate("demo").value(u"pendingSince");
    ASSERT_TRUE(since.isString());
    hosts.write("a/facts", "");
    call("updates", 3);
    offer("ready=ssl 1 3 security\n");
    EXPECT_EQ(firstUpdate("demo").value(u"pendingSince"), since);
    connect("other");
    EXPECT_EQ(firstUpdate("other").value(u"pendingSince"), since) << "it has the same hosts";
    hosts.write("a/facts", "installed=ssl 3\nready=ssl 3 4 security\n");
    EXPECT_GT(firstUpdate("demo").value(u"pendingSince").toString(), since.toString());
}

TEST_F(CtlPendingUpdates, ASharedHostIsRefreshedAndListedOnce)
{
    connect("other");
    const QJsonArray clusters =
        call("updates --all --refresh --json").last().value(u"clusters").toArray();
    EXPECT_EQ(hosts.read("a/work") + hosts.read("b/work"), "refresh,list,refresh,list,");
    QStringList seen;
    for (const QJsonValue cluster : clusters) {
        const QJsonValue output = cluster[u"output"];
        seen.append(output[u"hosts"][0][u"product"].toString() + u':'
                    + output[u"updates"][0][u"package"].toString()
                    + output[u"updates"][1][u"nodes"][0].toString());
    }
    seen.sort();
    EXPECT_EQ(seen.join(u' '), u"demo:sslb other:sslb");
}

} // namespace
} // namespace quorate::ctltest
