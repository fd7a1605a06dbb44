// SPDX-License-Identifier: GPL-3.0-or-later
// A cluster's lasting exclusions. tests/library has what real package managers make of them.
#include "tests/integration/ctl/PatchedDemo.h"

#include "core/base/Clock.h"
#include "core/store/Store.h"
#include "tests/integration/ctl/Ctl.h"

#include <gmock/gmock.h>

namespace quorate::ctltest {
namespace {

using testing::HasSubstr;
using testing::Not;

class CtlExclusions : public ::testing::Test {
protected:
    /// Each host has updates of "tool" and "agent". Its stand-in for a package manager holds back
    /// the latter if it is excluded, unless the host has the file "deaf".
    void SetUp() override
    {
        definePatchedDemo(hosts);
        const QByteArray definition = "home/systems/demo/system.yaml";
        hosts.write(definition, hosts.read(definition).replace(R"(updates: cat "$HOST/facts")", R"(
    updates: |
      state=ready
      [ -e "$HOST/deaf" ] || case " ${q_excluded-} " in *" age"*) state=held ;; esac
      printf '%s\n' 'installed=tool 1' 'ready=tool 1 2' "$state=agent 1 2" filtered=yes)"));
        hosts.write("d/facts", "");
        call(kConnect);
    }
    Said said(const QByteArray& line, int exitCode = 0)
    {
        const QStringList words = QStringList{u"--home"_s, hosts.path("home")}
                                  + QString::fromUtf8(line + " --json")
                                        .split(u' ')
                                        .replaceInStrings(u"~"_s, hosts.path("local"));
        Said answer = documented(saidOf(test::runProgram(Ctl::program(), words)), words);
        EXPECT_EQ(answer.exitCode, exitCode) << (answer.errors + answer.output).toStdString();
        return answer;
    }
    std::string call(const QByteArray& line, int exitCode = 0)
    {
        return said(line, exitCode).output.toStdString();
    }
    QJsonArray excluded(const QByteArray& change = {})
    {
        return said("cluster exclude" + change).last().value(u"excludedPackages").toArray();
    }

    static constexpr const char* kConnect =
        "connect --system demo --name db --accept-system --ssh-config ~/config a b c";
    test::StandInHosts hosts;
};

TEST_F(CtlExclusions, AreKeptLoggedAndSurviveConnectingAgain)
{
    EXPECT_EQ(excluded(" linux-* agent"), (QJsonArray{u"agent"_s, u"linux-*"_s}));
    call(kConnect);
    EXPECT_EQ(excluded(" --remove agent"), QJsonArray{u"linux-*"_s});
    EXPECT_EQ(said("cluster exclude --remove linux-image", 1).error(), u"not-excluded");
    for (const QByteArray pattern : {"a;b", "curl=8", "libc6:i386", "[a"}) {
        EXPECT_EQ(said("cluster exclude " + pattern, 1).error(), u"bad-pattern");
    }
    EXPECT_EQ(excluded(), QJsonArray{u"linux-*"_s});

    const SystemClock clock;
    const auto store = store::Store::open(hosts.path("home/quorate.db"), clock).value();
    QStringList settings;
    for (const store::ActivityEntry& entry : store->log().activity(100).value()) {
        if (entry.kind == u"setting") {
            settings.prepend(entry.text.english());
        }
    }
    EXPECT_EQ(settings, (QStringList{u"Packages excluded: agent, linux-*"_s,
                                     u"Packages no longer excluded: agent"_s}));
}

TEST_F(CtlExclusions, APatchHonoursThemAndItsPlanAndReportNameThem)
{
    call("cluster exclude age*");
    const char* notice = "db excludes these packages: age*.";
    EXPECT_THAT(call("plan --procedure demo-live"), HasSubstr(notice));
    call("patch --yes --procedure demo-live");
    call("run report --report ~/report");
    EXPECT_EQ(hosts.read("a/got"), "tool 1 2\n");
    EXPECT_TRUE(hosts.read("local/report/report.html").contains(notice));
    EXPECT_TRUE(hosts.read("local/report/report.json").contains(notice));
}

TEST_F(CtlExclusions, TheChoiceForOnePatchIsNamedAndNotKept)
{
    call("patch --yes --procedure demo-live --exclude agent");
    EXPECT_EQ(hosts.read("a/got"), "tool 1 2\n");
    EXPECT_THAT(call("plan --procedure demo-live --exclude agent"),
                HasSubstr("This patch leaves out these packages: agent."));
    call("patch --yes --procedure demo-live");
    EXPECT_THAT(hosts.read("a/got").toStdString(), HasSubstr("agent 1 2"));
}

TEST_F(CtlExclusions, APlanIsRefusedIfAHostListsAnExcludedPackageAllTheSame)
{
    call("cluster exclude agent");
    hosts.write("b/deaf", "");
    EXPECT_THAT(call("patch --yes --procedure demo-live", 1),
                HasSubstr("The plan would install agent, which db excludes"));
    EXPECT_EQ(hosts.read("a/got"), "");
}

TEST_F(CtlExclusions, AnOlderPlanIsRefusedOnlyIfItHasTheExcludedPackage)
{
    call("plan --procedure demo-live -o ~/plan.yaml");
    call("cluster exclude agent");
    EXPECT_EQ(said("upgrade --plan ~/plan.yaml --yes", 1).error(), u"package-excluded");
    EXPECT_EQ(hosts.read("a/got"), "");
    call("cluster exclude --remove agent");
    call("cluster exclude other");
    call("upgrade --plan ~/plan.yaml --yes");
}

TEST_F(CtlExclusions, AScheduledPatchStopsForAnExclusionThatWasSetMeanwhile)
{
    test::ChildProcess patch;
    patch.start(Ctl::program(),
                QStringList{u"--home"_s, hosts.path("home")}
                    + u"patch --yes --json --procedure demo-live --earliest-start %1"_s
                          .arg(toIso(SystemClock().now() + Seconds(20)))
                          .split(u' '));
    ASSERT_TRUE(test::waitUntil([&patch] { return patch.output().contains("scheduled"); }));
    call("cluster exclude agent");
    EXPECT_EQ(patch.waitForEnd(Seconds(120)), 1);
    EXPECT_THAT(patch.output().toStdString(),
                HasSubstr("The plan would install agent, which db excludes"));
    EXPECT_EQ(hosts.read("a/got"), "");
}

// All stand-in hosts are one machine.
TEST_F(CtlExclusions, ThoseOfAClusterOnTheSameHostHoldToo)
{
    call("connect --system demo --name web --accept-system --ssh-config ~/config d");
    call("cluster exclude agent --cluster web");
    const std::string plan = call("plan --procedure demo-live --cluster db");
    EXPECT_THAT(plan, HasSubstr("web also uses a, b and c, and excludes these packages: agent."));
    EXPECT_THAT(plan, HasSubstr(R"("package":"tool")"));
    EXPECT_THAT(plan, Not(HasSubstr(R"("package":"agent")")));
}

TEST_F(CtlExclusions, RemovingAClusterSaysWhichOfThemEnd)
{
    call("cluster exclude agent");
    EXPECT_THAT(said("clusters remove db").errors.toStdString(), HasSubstr("agent"));
}

} // namespace
} // namespace quorate::ctltest
