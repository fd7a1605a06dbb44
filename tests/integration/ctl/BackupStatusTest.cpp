// SPDX-License-Identifier: GPL-3.0-or-later
// The last backup that a poll reports, through the stand-in for ssh.
#include "tests/support/StandInHosts.h"

#include "tests/integration/ctl/Ctl.h"

namespace quorate::ctltest {
namespace {

constexpr const char* kBackedUpSystem = R"yaml(
format: 2
id: db
title: Database
ssh: {sudo: false}
rules: [{at-least: 1}]
poll:
  answers: {backup: {run: 'cat "$HOST/../backup"'}}
  jq: '{member: $node, ready: true, version: "1.0", backup: .backup.json}'
)yaml";

class CtlBackupStatus : public testing::Test {
protected:
    test::ProgramOutcome ctl(const QStringList& arguments)
    {
        auto outcome = test::runProgram(Ctl::program(),
                                        QStringList{u"--home"_s, hosts.path("home")} + arguments);
        EXPECT_EQ(outcome.exitCode, 0) << outcome.errors.toStdString();
        return outcome;
    }
    QJsonValue lastBackup(const QByteArray& reported)
    {
        hosts.write("backup", reported);
        const QStringList status{u"status"_s, u"--json"_s};
        return documented(saidOf(ctl(status)), status).last().value(u"lastBackup");
    }

    test::StandInHosts hosts;
};

TEST_F(CtlBackupStatus, IsInTheTextAndTheJsonAndChangesNoVerdict)
{
    hosts.write("home/systems/db/system.yaml", kBackedUpSystem);
    hosts.write("backup", "null");
    ctl(u"connect --system db --accept-system a b c --ssh-config"_s.split(u' ')
        << hosts.path("local/config"));
    EXPECT_TRUE(lastBackup("null").isUndefined());
    EXPECT_EQ(lastBackup(R"({"none": true})")[u"state"], u"none"_s);

    const QJsonValue known = lastBackup(R"({"ended": 1580637600, "checked": 1580641200})");
    EXPECT_EQ(known[u"state"], u"known"_s);
    EXPECT_TRUE(known[u"endedAt"].toString().startsWith(u"2020-02-02T10:00:00"));
    EXPECT_TRUE(known[u"checkedAt"].toString().startsWith(u"2020-02-02T11:00:00"));
    EXPECT_THAT(ctl({u"status"_s}).output.toStdString(),
                testing::ContainsRegex("Last backup: [0-9]+ d ago"));

    const QJsonValue future = lastBackup(R"({"ended": 4000000000})");
    EXPECT_EQ(future[u"state"], u"unknown"_s);
    EXPECT_TRUE(future[u"endedAt"].isNull());
    EXPECT_EQ(lastBackup(R"({"unknown": "It has failed."})")[u"reason"], u"It has failed."_s);
}

} // namespace
} // namespace quorate::ctltest
