// SPDX-License-Identifier: GPL-3.0-or-later
// Cleanup tasks, acknowledgements and maintenance, through the stand-in for ssh.
#include "core/service/Services.h"
#include "tests/integration/ctl/HostsCtl.h"

#include <QJsonArray>

namespace quorate::ctltest {
namespace {

/// A restart of b leaves a task of each kind. The poll reports one more while the file "slot"
/// exists.
constexpr const char* kLeavingSystem = R"yaml(
format: 2
id: demo
title: demo
ssh: {sudo: false}
rules: [{at-least: 1}]
poll:
  answers:
    started: {run: 'cat "$HOST/started"'}
    slot: {run: 'cat "$HOST/slot"'}
    ill: {run: 'rm -f "$HOST/unpolled"; cat "$HOST/ill"'}
  jq: |
    {ready: true, serving: (.ill.ok | not), version: "1.0", member: $node, instance: "\($node)\(.started.text)",
     cleanup: [.slot.text | select(. != "")]}
actions:
  restart:
    restarts: service
    run: |
      printf 1 >"$HOST/started"
      [ "$node" = b ] || exit 0
      mkdir -p "$QUORATE_DIR/due-demo" "$HOST/old data"
      touch "$QUORATE_DIR/due-demo/backup" "$HOST/strict" "$HOST/old data/table"
      cleanup_task "$QUORATE_DIR/due-demo/backup" 'Take a backup.'
      cleanup_task "$HOST/old data" ''
      cleanup_task "$HOST/strict" 'Strict mode is off.'
    check: 'true'
)yaml";

class CtlAnswers : public HostsCtl {
protected:
    void SetUp() override
    {
        hosts.write("home/systems/demo/system.yaml", kLeavingSystem);
        call("connect --system demo --accept-system a b c --environment production", 0);
    }
    QJsonObject json(const QString& line, int exitCode = 0)
    {
        const QStringList words =
            QStringList{u"--home"_s, hosts.path("home"), u"--json"_s} + line.split(u' ');
        const Said said = documented(saidOf(test::runProgram(Ctl::program(), words)), words.mid(3));
        EXPECT_EQ(said.exitCode, exitCode) << line.toStdString() << '\n'
                                           << (said.errors + said.output).toStdString();
        return said.last();
    }
    QString refusal(const QString& line, int exitCode = 1)
    {
        return json(line, exitCode).value(u"error")[u"code"].toString();
    }
    /// Their IDs, by the first word of their titles.
    QMap<QString, QString> tasks(int exitCode = 0)
    {
        QMap<QString, QString> ids;
        for (const QJsonValue task : json(u"cleanup list"_s, exitCode).value(u"tasks").toArray()) {
            ids[task[u"title"].toString().section(u' ', 0, 0)] = task[u"id"].toString();
        }
        return ids;
    }
    std::string activity()
    {
        const auto services =
            service::Services::open({.home = hosts.path("home"), .useKeychain = false}).value();
        std::string lines;
        const auto entries = services->store().log().activity(100).value();
        for (const store::ActivityEntry& entry : entries) {
            lines += entry.text.english().toStdString() + '\n';
        }
        return lines;
    }
    /// While no command runs, it is the monitor's.
    bool awaitPollOfB()
    {
        hosts.write("b/unpolled", "");
        return test::waitUntil([this] { return !has("b/unpolled"); }, Seconds(60));
    }
};

TEST_F(CtlAnswers, MarkAsDoneRemovesAReminderAndNeverDataOrAStateThatHolds)
{
    call("cluster environment test", 0);
    call("plan --procedure demo-restart --param stabilisation=1s -o ~/plan.yaml", 0);
    call("upgrade --plan ~/plan.yaml --yes", 0);
    hosts.write("c/slot", "Drop the slot");
    const auto ids = tasks();
    ASSERT_THAT(ids.keys(), testing::ElementsAre(u"Drop", u"Former", u"Strict", u"Take"));
    const auto done = [&ids](const char* word) {
        return u"cleanup done --yes "_s + ids[test::text(word)];
    };

    EXPECT_EQ(refusal(done("Drop")), u"still-holds");
    EXPECT_EQ(refusal(done("Strict") + u" --keep-data"_s), u"still-holds");
    EXPECT_EQ(refusal(done("Former")), u"data-kept");
    EXPECT_EQ(tasks(), ids);

    ASSERT_TRUE(has("b/quorate/due-demo/backup"));
    EXPECT_TRUE(json(done("Take")).value(u"task")[u"since"].isString());
    EXPECT_FALSE(has("b/quorate/due-demo/backup"));
    EXPECT_EQ(refusal(done("Take")), u"task-unknown");
    json(done("Former") + u" --keep-data"_s);
    EXPECT_TRUE(has("b/old data/table") && has("b/strict"));
    EXPECT_THAT(tasks().keys(), testing::ElementsAre(u"Drop", u"Strict"));
    EXPECT_THAT(activity(), testing::HasSubstr("Mark as done on b: Take a backup"));

    hosts.write("b/refusal", "ssh: connect to host b port 22: Connection refused");
    EXPECT_THAT(tasks(3).keys(), testing::ElementsAre(u"Drop")) << "those of b are not known";
}

TEST_F(CtlAnswers, AWrongTimeOrNameIsRefused)
{
    EXPECT_EQ(refusal(u"maintenance start b --until 2020-01-01T00:00:00Z"_s), u"time-past");
    EXPECT_EQ(refusal(u"maintenance start b --until 31d"_s), u"time-too-far");
    EXPECT_EQ(refusal(u"maintenance start b --until 2099-01-01T00:00:00"_s, 2), u"usage");
    EXPECT_EQ(refusal(u"maintenance start b"_s, 2), u"usage");
    EXPECT_EQ(refusal(u"maintenance start z --until 1h"_s, 2), u"usage");
    EXPECT_EQ(refusal(u"maintenance end b"_s), u"not-silenced");
    EXPECT_EQ(refusal(u"issue acknowledge 0000 --until 1h"_s), u"issue-unknown");
    EXPECT_EQ(refusal(u"issue unacknowledge 0000"_s), u"not-silenced");
    EXPECT_TRUE(json(u"maintenance list"_s).value(u"hosts").toArray().isEmpty());
}

TEST_F(CtlAnswers, ARunningMonitorFollowsTheAnswersAndTheStatusDoesNot)
{
    test::ChildProcess monitor;
    monitor.start(Ctl::program(), {u"--home"_s, hosts.path("home"), u"monitor"_s});
    ASSERT_TRUE(awaitPollOfB());
    json(u"maintenance start b --until 1h --note CHG-7"_s);
    EXPECT_EQ(json(u"maintenance list"_s).value(u"hosts")[0][u"note"], u"CHG-7"_s);
    hosts.write("b/ill", "");
    ASSERT_TRUE(awaitPollOfB() && awaitPollOfB() && awaitPollOfB());
    json(u"status"_s, 1);
    const QJsonValue issue = json(u"issue list"_s).value(u"issues")[0];
    EXPECT_EQ(issue[u"silence"][u"node"], u"b"_s);
    EXPECT_EQ(monitor.output(), "");

    json(u"maintenance end b"_s);
    ASSERT_TRUE(monitor.waitForOutput(QRegularExpression(u"Service degraded"_s), Seconds(60)));
    const QString acknowledge = u"issue acknowledge --until 2d "_s + issue[u"id"].toString();
    json(acknowledge);
    json(u"issue unacknowledge "_s + issue[u"id"].toString());
    json(acknowledge);
    EXPECT_THAT(call("issue list", 0), testing::ContainsRegex("Acknowledged until .*Z by "));
    hosts.write("c/ill", "");
    EXPECT_TRUE(json(u"issue list"_s).value(u"issues")[0][u"silence"].isNull()) << "it is worse";

    QFile::remove(hosts.path("b/ill"));
    QFile::remove(hosts.path("c/ill"));
    ASSERT_TRUE(monitor.waitForOutput(QRegularExpression(u"Resolved"_s), Seconds(90)));
    // The monitor times the end of the alert and that of the acknowledgement separately.
    EXPECT_TRUE(
        sandboxtest::eventually([this] { return activity().contains("is resolved"); }, 60'000));
    EXPECT_TRUE(json(u"issue list"_s).value(u"acknowledgements").toArray().isEmpty());
    EXPECT_THAT(activity(),
                testing::ContainsRegex("has ended: the issue is resolved.*acknowledged.*"
                                       "ended it early.*marked b as in maintenance"));
}

} // namespace
} // namespace quorate::ctltest
