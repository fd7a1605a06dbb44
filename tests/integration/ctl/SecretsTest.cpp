// SPDX-License-Identifier: GPL-3.0-or-later
// Secrets are planted in what hosts print, and every outlet is searched for them.
#include "core/report/Zip.h"
#include "tests/integration/ctl/HostsCtl.h"

#include <QDirIterator>

namespace quorate::ctltest {
namespace {

using testing::HasSubstr;
using testing::Not;

constexpr const char* kTalkativeSystem = R"yaml(
format: 2
id: demo
title: Demo
ssh: {sudo: false}
rules: [{at-least: 1}]
settings:
  - {id: key, secret: true, optional: true}
poll:
  answers: {up: {run: 'true'}}
  jq: '{ready: true, serving: true, version: "1.0", member: $node}'
actions:
  mint: {run: 'cat "$HOST/minted"; test ! -e "$HOST/broken"', takes-node-away: false, repeatable: true}
  quote: {run: 'cat "$HOST/quoted"; : "$key"', takes-node-away: false, repeatable: true}
  use:
    run: |
      printf '%s\n' "$join_token" "$database" >"$HOST/used"
      cat "$HOST/used" "$HOST/said"
      test -e "$HOST/mended" || { echo "$key"; false; }
    takes-node-away: false
)yaml";

constexpr const char* kTalkativeProcedure = R"yaml(
format: 1
id: demo-join
title: Join
system: demo
needs-package: false
users: {cut-off: false, impact: None.}
undo: Nothing.
checks: [all-nodes-ready]
values:
  - {id: join-token, title: Token, format: '\w+'}
  - {id: database, title: Database}
steps:
  - on-nodes:
      steps:
        - {do: run, action: mint, capture: join-token, pattern: 'made (\w+) now', title: Mint, limit: 1 min, retry: {attempts-max: 1}}
        - {do: run, action: quote, capture: database, title: Quote, limit: 1 min}
        - {do: run, action: use, title: Use, limit: 1 min, retry: {attempts-max: 1}}
)yaml";

class CtlSecrets : public HostsCtl {
protected:
    void SetUp() override
    {
        hosts.write("home/systems/demo/system.yaml", kTalkativeSystem);
        hosts.write("home/systems/demo/demo-join.yaml", kTalkativeProcedure);
        hosts.write("a/minted", "made CANARYminted now\n");
        hosts.write("a/quoted", "pg://app:CANARYurl@db/x?k=CANARYsetting\n");
        hosts.write("a/said",
                    "line 7: user=replicator password=CANARYlabel\n"
                    "-----BEGIN PRIVATE KEY-----\nCANARYkey\n-----END PRIVATE KEY-----\n");
        hosts.write("local/key", "CANARYsetting");
        QFile::setPermissions(hosts.path("local/key"), QFile::ReadOwner);
        call("connect --system demo --environment test --accept-system --ssh-config ~/config a", 0);
    }

    /// The names of the files that have one, also within an archive.
    QStringList leaksIn(const char* folder, const QStringList& names = {})
    {
        QStringList leaks;
        int searched = 0;
        QDirIterator files(hosts.path(folder), names, QDir::Files, QDirIterator::Subdirectories);
        for (; files.hasNext(); ++searched) {
            QFile file(files.next());
            EXPECT_TRUE(file.open(QIODevice::ReadOnly));
            QByteArray bytes = file.readAll();
            if (file.fileName().endsWith(u".zip")) {
                const auto entries = report::detail::unpackZip(bytes, {}).value();
                for (const auto& entry : entries) {
                    bytes += entry.content;
                }
            }
            if (bytes.contains("CANARY")) {
                leaks.append(file.fileName());
            }
        }
        EXPECT_GT(searched, 0) << folder;
        return leaks;
    }
};

TEST_F(CtlSecrets, NoOutletHasOneAndTheRunResumesWithThoseThatItCaptured)
{
    call("plan --procedure demo-join -o ~/plan.yaml", 0);
    QDir().mkpath(hosts.path("local/out"));
    qputenv("QUORATE_ALERT_COMMAND", "tee -a " + hosts.path("local/out/alerts").toUtf8());
    const std::string stopped =
        call("upgrade --plan ~/plan.yaml --yes --secret key=~/key --report ~/out/later", 1);
    qunsetenv("QUORATE_ALERT_COMMAND");
    EXPECT_THAT(stopped, Not(HasSubstr("CANARY")));
    EXPECT_THAT(hosts.read("local/out/alerts").toStdString(), HasSubstr("run-waits"));
    call("run report --report ~/out/stopped", 0);
    EXPECT_THAT(hosts.read("local/out/stopped/report.json").toStdString(),
                HasSubstr("user=replicator password=[redacted]"));

    hosts.write("a/used", "");
    hosts.write("a/mended", "");
    EXPECT_THAT(call("run retry --secret key=~/key", 0), Not(HasSubstr("CANARY")));
    EXPECT_EQ(hosts.read("a/used"), "CANARYminted\npg://app:CANARYurl@db/x?k=CANARYsetting\n");
    EXPECT_THAT(call("run show --json", 0), HasSubstr(R"("value":"CANARYminted")"));

    EXPECT_THAT(call("verify ~/out/later/evidence.zip", 3), HasSubstr("Consistent"));
    EXPECT_EQ(QFile::permissions(hosts.path("local/out/later/report.json")) & QFile::ReadOther, 0);
    EXPECT_EQ(leaksIn("local/out"), QStringList());
    EXPECT_EQ(leaksIn("home", {u"*.log"_s}), QStringList());
}

TEST_F(CtlSecrets, AStepThatFailsAfterPrintingItsSecretHidesItToo)
{
    hosts.write("a/broken", "");
    call("plan --procedure demo-join -o ~/plan.yaml", 0);
    EXPECT_THAT(call("upgrade --plan ~/plan.yaml --yes --secret key=~/key", 1),
                HasSubstr("made [secret-1] now"));
    call("run report --report ~/out", 0);
    EXPECT_EQ(leaksIn("local/out"), QStringList());
}

} // namespace
} // namespace quorate::ctltest
