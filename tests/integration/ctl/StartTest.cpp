// SPDX-License-Identifier: GPL-3.0-or-later
// Each command that can start a procedure, through the stand-in for ssh.
#include "tests/support/StandInHosts.h"

#include "tests/integration/ctl/Ctl.h"

namespace quorate::ctltest {
namespace {

using testing::HasSubstr;

/// Host c is kept on the former version while it has the file "kept".
constexpr const char* kKeepingSystem = R"yaml(
format: 2
id: db
title: Database
ssh: {sudo: false}
rules: [{at-least: 1}]
poll:
  answers: {kept: {run: 'test -e "$HOST/kept"'}}
  jq: '{member: $node, ready: true, version: "1.0"} + if .kept.ok then {kept: {version: "1", since: 1}} else {} end'
preflight:
  writes-lost: {title: No write is lost, run: 'die "Nine writes are lost."', before: [lose], severity: warning}
actions:
  lose: {run: 'touch "$HOST/../lost"', takes-node-away: false}
  keep: {run: 'touch "$HOST/kept"', takes-node-away: false}
tasks:
  rollback: {procedure: db-back}
  member-rejoin: {procedure: db-reset}
)yaml";

class CtlStart : public testing::Test {
protected:
    void SetUp() override
    {
        hosts.write("home/systems/db/system.yaml", kKeepingSystem);
        define("major", "keeps: {node: $keep, finish: db-finish}\nrollback: db-back", false,
               "action: keep, point-of-no-return: true");
        define("finish", "releases: $keep", false, "action: lose");
        define("back", "releases: $keep\npurpose: rollback", true, "action: lose");
        define("reset", "purpose: recovery", true, "action: lose");
        said("connect --system db --name shop --environment production --accept-system "
             "--ssh-config ~/config a b c",
             0);
    }
    void define(const QByteArray& name, const QByteArray& fields, bool cutsOff, const char* step)
    {
        hosts.write("home/systems/db/db-" + name + ".yaml",
                    "format: 1\nid: db-" + name + "\ntitle: " + name + "\nsystem: db\n" + fields
                        + "\nneeds-package: false\nchecks: []\nusers: {impact: Some., cut-off: "
                        + (cutsOff ? "true" : "false")
                        + "}\nparameters: [{id: keep, type: text, title: Node, default: c}]\n"
                          "steps: [{on-nodes: {nodes: $keep, steps: [{do: run, title: Do, "
                          "limit: 1 min, "
                        + step + "}]}}]\n");
    }
    std::string said(const QByteArray& line, int exitCode)
    {
        const auto outcome = test::runProgram(
            Ctl::program(), QStringList{u"--home"_s, hosts.path("home")}
                                + QString::fromUtf8(line).split(u' ').replaceInStrings(
                                    u"~/"_s, hosts.path("local") + u'/'));
        std::string all = QByteArray(outcome.output + outcome.errors).toStdString();
        EXPECT_EQ(outcome.exitCode, exitCode) << line.toStdString() << '\n' << all;
        return all;
    }
    [[nodiscard]] bool hasLost() const { return QFile::exists(hosts.path("lost")); }

    test::StandInHosts hosts;
};

TEST_F(CtlStart, ARollbackThatLosesWritesNeedsItsConsentsByEveryCommand)
{
    said("plan --procedure db-major -o ~/major.yaml", 0);
    said("upgrade --plan ~/major.yaml --yes --accept writes-lost --accept users-cut-off", 0);
    said("plan --procedure db-back -o ~/back.yaml", 0);
    for (const QByteArray way : {"recover db-back", "rollback", "run rollback", "task rollback",
                                 "upgrade --plan ~/back.yaml"}) {
        EXPECT_THAT(said(way + " --yes --accept writes-lost --accept users-cut-off", 2),
                    HasSubstr("--confirm shop"));
        EXPECT_THAT(said(way + " --yes --confirm shop --accept users-cut-off", 1),
                    HasSubstr("Warning writes-lost has not been accepted"));
        EXPECT_THAT(said(way + " --yes --confirm shop --accept writes-lost", 1),
                    HasSubstr("Warning users-cut-off has not been accepted"));
    }
    EXPECT_THAT(said("recover db-back", 2), HasSubstr("Nine writes are lost."));
    EXPECT_FALSE(hasLost());
    said("recover db-back --yes --confirm shop --accept writes-lost --accept users-cut-off", 0);
    EXPECT_TRUE(hasLost());
    EXPECT_THAT(said("run list", 0), HasSubstr("Rolled back")) << "it is linked to the upgrade";
}

TEST_F(CtlStart, ARecoveryOfAClusterThatServesNeedsThemToo)
{
    said("plan --procedure db-reset -o ~/reset.yaml", 0);
    for (const QByteArray way :
         {"recover db-reset", "task member-rejoin", "upgrade --plan ~/reset.yaml"}) {
        EXPECT_THAT(said(way + " --yes", 1), testing::AllOf(HasSubstr("Warning users-cut-off"),
                                                            HasSubstr("Warning writes-lost")));
    }
    EXPECT_FALSE(hasLost());
    said("recover db-reset --yes --accept users-cut-off --accept writes-lost", 0);
    EXPECT_TRUE(hasLost());
}

} // namespace
} // namespace quorate::ctltest
