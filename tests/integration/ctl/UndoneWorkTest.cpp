// SPDX-License-Identifier: GPL-3.0-or-later
// An unattended command that does not do its work says so on the alert channels.
#include "tests/integration/ctl/PatchedDemo.h"

#include "tests/integration/ctl/Ctl.h"

#include <QJsonDocument>

namespace quorate::ctltest {
namespace {

class CtlUndoneWork : public ::testing::Test {
protected:
    void SetUp() override
    {
        definePatchedDemo(hosts);
        call("connect --system demo --name shop --accept-system --ssh-config ~/config a b", 0);
    }

    /// Returns the alerts that the command has sent.
    QList<QJsonObject> call(const QByteArray& line, int exitCode, const char* home = "home")
    {
        hosts.write("alerts", "");
        test::ChildProcess process;
        process.setEnvironment(u"QUORATE_ALERT_COMMAND"_s,
                               u"tee -a \"%1\""_s.arg(hosts.path("alerts")));
        process.start(Ctl::program(), QStringList{u"--home"_s, hosts.path(home)}
                                          + QString::fromUtf8(line).split(u' ').replaceInStrings(
                                              u"~"_s, hosts.path("local")));
        EXPECT_EQ(process.waitForEnd(), exitCode)
            << line.toStdString() << process.errors().toStdString();
        QList<QJsonObject> alerts;
        for (const QByteArray& alert : hosts.read("alerts").split('\n')) {
            if (!alert.isEmpty()) {
                alerts.append(QJsonDocument::fromJson(alert).object());
            }
        }
        return alerts;
    }

    test::StandInHosts hosts;
};

TEST_F(CtlUndoneWork, ARefusalIsAnAlertThatTheNextGoodRunOfThatCommandResolves)
{
    hosts.write("b/facts", "stale=The repository changed its label");
    const QList<QJsonObject> refused = call("patch --yes", 1);
    ASSERT_EQ(refused.size(), 1);
    EXPECT_EQ(refused[0][u"kind"], u"refused"_s);
    EXPECT_EQ(refused[0][u"cluster"], u"shop"_s);
    EXPECT_THAT(refused[0][u"text"].toString().toStdString(),
                testing::HasSubstr("changed its label"));
    EXPECT_EQ(call("cert renew --yes", 1).size(), 1);
    EXPECT_EQ(call("upgrade --to latest --yes", 1).size(), 1);

    hosts.write("b/facts", "installed=tool 2");
    const QList<QJsonObject> resolved = call("patch --cluster shop --yes", 0);
    ASSERT_EQ(resolved.size(), 1);
    EXPECT_EQ(resolved[0][u"resolves"], u"refused"_s);
    EXPECT_EQ(resolved[0][u"key"], refused[0][u"key"]);
    EXPECT_EQ(call("patch --yes", 0).size(), 0);
}

TEST_F(CtlUndoneWork, AGoodRunOnSomeNodesResolvesNoRefusalForOthers)
{
    hosts.write("b/facts", "installed=ssl 1\nblocked=ssl 1 2 security\n");
    EXPECT_EQ(call("patch --yes", 1).size(), 1);
    EXPECT_EQ(call("patch --yes --nodes b", 1).size(), 1);
    EXPECT_EQ(call("patch --yes --nodes a", 0).size(), 0);
    hosts.write("b/facts", "installed=ssl 2");
    EXPECT_EQ(call("patch --yes", 0).size(), 2);
}

TEST_F(CtlUndoneWork, ABlockedSecurityFixIsReportedByTheCommandThatFinishesItsPatch)
{
    hosts.write("b/facts", "installed=tool 1\nready=tool 1 2\nblocked=ssl 1 2 security\n");
    const auto isRefusal = [](const QJsonObject& alert) {
        return alert[u"kind"] == u"refused"_s && alert[u"text"].toString().contains(u"ssl");
    };
    hosts.write("b/fails", "yes");
    EXPECT_EQ(std::ranges::count_if(call("patch --yes --procedure demo-live", 1), isRefusal), 0);
    hosts.write("b/fails", "");
    EXPECT_EQ(std::ranges::count_if(call("run retry", 0), isRefusal), 1);
    EXPECT_EQ(std::ranges::count_if(call("patch --yes --procedure demo-live", 1), isRefusal), 1);
}

TEST_F(CtlUndoneWork, ADryRunOrAMistakeInTheArgumentsIsNone)
{
    for (const auto& [line, exitCode] :
         {std::pair("patch --yes --reserve many", 2), std::pair("patch --yes --nodes z", 1),
          std::pair("patch --yes --param colour=red", 1),
          std::pair("patch --yes --procedure none", 1),
          std::pair("patch --yes --cluster ~/none.json", 1), std::pair("upgrade --yes", 2),
          std::pair("upgrade --yes --plan ~/none.yaml", 1),
          std::pair("cert renew --yes --dry-run", 1), std::pair("cert renew", 1),
          std::pair("switchover --yes", 1)}) {
        EXPECT_EQ(call(line, exitCode).size(), 0) << line;
    }
}

TEST_F(CtlUndoneWork, NeitherARefusedSignInNorAnUnusableDataFolderHidesIt)
{
    hosts.write("a/refusal", "Permission denied (publickey).");
    hosts.write("b/refusal", "Permission denied (publickey).");
    const QList<QJsonObject> refused = call("patch --yes", 1);
    ASSERT_EQ(refused.size(), 1);
    EXPECT_THAT(refused[0][u"text"].toString().toStdString(),
                testing::HasSubstr("Permission denied"));
    hosts.write("broken/quorate.db", QByteArray(4096, 'x'));
    const QList<QJsonObject> alerts = call("patch --yes", 1, "broken");
    ASSERT_EQ(alerts.size(), 1);
    EXPECT_THAT(alerts[0][u"text"].toString().toStdString(), testing::HasSubstr("quorate.db"));
}

} // namespace
} // namespace quorate::ctltest
