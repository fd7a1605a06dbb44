// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/ChildProcess.h"
#include "tests/support/StandInHosts.h"

namespace quorate::service {
namespace {

using testing::AllOf;
using testing::ContainsRegex;
using testing::HasSubstr;
using testing::Not;

constexpr const char* kPausableSystem = R"yaml(
format: 2
id: pausable
title: Pausable
ssh: {sudo: false}
rules: [{at-least: 2}]
poll:
  answers: {up: {run: 'test ! -e "$HOST/down"'}, paused: {run: 'test -e "$HOST/../paused"'}}
  jq: |
    {ready: .up.ok, serving: .up.ok, member: $node, version: "1.0",
     problems: [select(.paused.ok) | {id: "paused", effect: "degraded", text: "Failover is paused"}]}
recovery:
  - {title: End the pause, text: Remove the file., when: [paused]}
  - {title: "Reinitialise {nodes}", text: Copy the data., when: [not-ready]}
actions:
  pause: {run: 'touch "$HOST/../paused"', takes-node-away: false}
  resume: {run: 'rm "$HOST/../paused"', takes-node-away: false}
  wait: {run: 'touch "$HOST/../busy"; while [ -e "$HOST/../busy" ]; do sleep 0.1; done', takes-node-away: false}
  stop: {run: 'touch "$HOST/down" "$HOST/../busy"; while [ -e "$HOST/../busy" ]; do sleep 0.1; done'}
)yaml";

constexpr const char* kPausableHead = R"yaml(
format: 1
id: pausable-work
title: Work
system: pausable
needs-package: false
undo: Nothing.
checks: [all-nodes-ready]
)yaml";

constexpr const char* kPausingSteps = R"yaml(
obligations: [{id: paused, title: Failover is paused}]
steps:
  - on-one:
      steps:
        - {do: run, action: pause, opens: paused, title: Pause, limit: 5 min}
        - {do: run, action: wait, title: Work, limit: 5 min}
        - {do: run, action: resume, closes: paused, title: Resume, limit: 5 min}
)yaml";

/// Here the task belongs to a node, although the pause holds for all.
constexpr const char* kPausingOnNodeSteps = R"yaml(
obligations: [{id: paused, title: Failover is paused}]
steps:
  - on-nodes:
      nodes: first
      steps:
        - {do: run, action: pause, opens: paused, title: Pause, limit: 5 min}
        - {do: run, action: wait, title: Work, limit: 5 min}
        - {do: run, action: resume, closes: paused, title: Resume, limit: 5 min}
)yaml";

/// Nothing is stopped yet, and no task names the pause.
constexpr const char* kPausingInOutageSteps = R"yaml(
obligations: [{id: stopped, title: The service is stopped}]
steps:
  - outage:
      steps:
        - on-nodes:
            nodes: first
            steps:
              - {do: run, action: pause, title: Pause, limit: 5 min}
              - {do: run, action: wait, title: Work, limit: 5 min}
              - {do: run, action: stop, opens: stopped, title: Stop, limit: 5 min}
              - {do: run, action: resume, closes: stopped, title: Resume, limit: 5 min}
        - {do: wait-all-ready, title: Wait, limit: 5 min}
)yaml";

constexpr const char* kStoppingSteps = R"yaml(
steps:
  - each:
      steps:
        - {do: gate, title: Check, limit: 5 min}
        - {do: run, action: stop, title: Copy, limit: 5 min}
        - {do: wait-back, title: Wait, limit: 5 min}
)yaml";

/// The run is driven from the folder "home". The folder "colleague" has the same cluster.
class HeldByRun : public testing::Test {
protected:
    [[nodiscard]] QStringList in(const char* home, const char* command) const
    {
        return test::text(command).split(u' ') << u"--home"_s << hosts.path(home);
    }
    std::string ctl(const char* home, const char* command) const
    {
        const test::ProgramOutcome outcome =
            test::runProgram(program, in(home, command), kPatience);
        return (outcome.output + outcome.errors).toStdString();
    }
    void runUntilBusy(const char* steps)
    {
        const bool isOutage = QByteArray(steps).contains("outage:");
        const QByteArray users = isOutage ? "users: {cut-off: true, impact: No service.}"
                                          : "users: {cut-off: false, impact: None.}";
        for (const char* home : {"home", "colleague"}) {
            const QByteArray folder = QByteArray(home) + "/systems/pausable/";
            hosts.write(folder + "system.yaml", kPausableSystem);
            hosts.write(folder + "pausable-work.yaml", kPausableHead + users + steps);
            ASSERT_THAT(ctl(home, "connect --system pausable --accept-system --environment test "
                                  "--name shop a b c"),
                        HasSubstr("Connected"));
        }
        const QString plan = hosts.path("plan.yaml");
        const test::ProgramOutcome planned = test::runProgram(
            program, in("home", "plan --procedure pausable-work") << u"-o"_s << plan, kPatience);
        ASSERT_EQ(planned.exitCode, 0) << planned.errors.toStdString();
        driver.start(program,
                     in("home", isOutage ? "upgrade --yes --accept outage --accept users-cut-off"
                                         : "upgrade --yes")
                         << u"--plan"_s << plan);
        ASSERT_TRUE(
            test::waitUntil([this] { return QFile::exists(hosts.path("busy")); }, kPatience))
            << (driver.output() + driver.errors()).toStdString();
    }
    /// The hosts get the run's record a moment after the step has begun.
    [[nodiscard]] bool colleagueSees(const char* words) const
    {
        return test::waitUntil(
            [&] { return ctl("colleague", "status").find(words) != std::string::npos; }, kPatience);
    }
    void TearDown() override { QFile::remove(hosts.path("busy")); }

    static constexpr Millis kPatience = Seconds(90);

    const test::StandInHosts hosts;
    const QString program = test::buildPath(u"bin/quoratectl"_s);
    test::ChildProcess driver;
};

TEST_F(HeldByRun, APauseIsTheRunsDoingUntilTheRunHasEnded)
{
    const auto isAttributed =
        AllOf(ContainsRegex("Failover is paused. Run [0-9a-f]+ has done this on purpose"),
              Not(HasSubstr("End the pause")));
    ASSERT_NO_FATAL_FAILURE(runUntilBusy(kPausingSteps));
    EXPECT_THAT(ctl("home", "status"), isAttributed);
    EXPECT_TRUE(colleagueSees("has done this on purpose"));

    driver.killNow();
    EXPECT_THAT(ctl("home", "status"), AllOf(isAttributed, HasSubstr("stopped run first")));
    EXPECT_THAT(ctl("home", "status --json"), isAttributed);
    EXPECT_THAT(ctl("colleague", "status"), isAttributed);
    EXPECT_THAT(ctl("home", "run show"), HasSubstr("Leave the cleanup to the run"));

    test::ChildProcess monitor;
    monitor.start(program, in("home", "monitor --json") << u"--metrics"_s << hosts.path("metrics"));
    EXPECT_TRUE(test::waitUntil(
        [&] {
            return monitor.output().contains("run-waits")
                   && hosts.read("metrics").contains("quorate_serving{cluster=\"shop\"} 1");
        },
        kPatience))
        << (hosts.read("metrics") + monitor.output()).toStdString();
    monitor.terminate();
    monitor.waitForEnd();
    EXPECT_THAT(monitor.output().toStdString(), Not(HasSubstr("degraded")));

    ctl("home", "run cancel --now");
    EXPECT_THAT(ctl("home", "status"),
                AllOf(HasSubstr("End the pause"), Not(HasSubstr("on purpose"))));
}

TEST_F(HeldByRun, SoIsAPauseWhoseTaskBelongsToOneNode)
{
    ASSERT_NO_FATAL_FAILURE(runUntilBusy(kPausingOnNodeSteps));
    driver.killNow();
    EXPECT_THAT(ctl("home", "status"),
                AllOf(HasSubstr("has done this on purpose"), Not(HasSubstr("End the pause"))));
}

TEST_F(HeldByRun, AnOutageHoldsTheClusterFromItsFirstStep)
{
    ASSERT_NO_FATAL_FAILURE(runUntilBusy(kPausingInOutageSteps));
    driver.killNow();
    EXPECT_THAT(ctl("home", "status"),
                AllOf(HasSubstr("stopped run first"), Not(HasSubstr("End the pause"))));
    ctl("home", "run cancel --now");
    EXPECT_THAT(ctl("home", "status"), HasSubstr("End the pause"));
}

TEST_F(HeldByRun, OnlyTheOtherNodesGetARepair)
{
    ASSERT_NO_FATAL_FAILURE(runUntilBusy(kStoppingSteps));
    ASSERT_TRUE(QFile::exists(hosts.path("a/down")));
    EXPECT_TRUE(colleagueSees("has taken a out of service"));

    driver.killNow();
    EXPECT_THAT(ctl("home", "status"),
                AllOf(ContainsRegex("^[^\n]*Run [0-9a-f]+ has taken a out of service"),
                      Not(HasSubstr("Reinitialise"))));
    hosts.write("c/down", "");
    EXPECT_THAT(ctl("home", "status"), HasSubstr("Reinitialise c."));
}

} // namespace
} // namespace quorate::service
