// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/ChildProcess.h"
#include "tests/support/StandInHosts.h"

namespace quorate::service {
namespace {

/// Each check counts its calls. The second one passes only if all hosts make it at the same time.
constexpr const char* kCheckedSystem = R"yaml(
format: 2
id: checked
title: Checked
ssh: {sudo: false}
rules: [{at-least: 2}]
poll:
  answers: {up: {run: 'true'}}
  jq: '{ready: .up.ok, member: $node, version: "1.0"}'
actions:
  convert: {run: 'touch "$HOST/converted"', restarts: service}
preflight:
  configuration: {title: It is valid, run: 'echo >>"$HOST/lasting"', lasting: true}
  backup:
    title: No backup is running
    guards: loss
    run: |
      echo >>"$HOST/passing"
      for other in a b c; do
        until [ "$(wc -l <"$HOST/../$other/passing")" -ge "$(wc -l <"$HOST/passing")" ]; do sleep 0.1; done
      done
)yaml";

constexpr const char* kCheckedProcedure = R"yaml(
format: 1
id: checked-work
title: Work
system: checked
needs-package: false
users: {cut-off: true, impact: No service.}
undo: Nothing.
stabilisation: 10 s
checks: [all-nodes-ready]
steps:
  - outage:
      steps:
        - on-nodes:
            steps:
              - {do: run, action: convert, point-of-no-return: true, title: Convert, limit: 5 min}
        - {do: wait-all-ready, title: Wait, limit: 5 min}
)yaml";

class OutageChecks : public testing::Test {
protected:
    [[nodiscard]] QStringList arguments(const char* command) const
    {
        return test::text(command).replace(u"PLAN"_s, hosts.path("plan.yaml")).split(u' ')
               << u"--home"_s << hosts.path("home");
    }
    [[nodiscard]] std::string ctl(const char* command) const
    {
        const test::ProgramOutcome outcome =
            test::runProgram(program, arguments(command), kPatience);
        return (outcome.output + outcome.errors).toStdString();
    }
    [[nodiscard]] std::string connectTo(const QByteArray& system) const
    {
        hosts.write("home/systems/checked/system.yaml", system);
        hosts.write("home/systems/checked/checked-work.yaml", kCheckedProcedure);
        return ctl("connect --system checked --accept-system --environment test --name shop a b c");
    }

    static constexpr Millis kPatience = Seconds(90);

    const test::StandInHosts hosts;
    const QString program = test::buildPath(u"bin/quoratectl"_s);
};

TEST_F(OutageChecks, AfterThePauseAllHostsRepeatAtOnceWhatIsNotLasting)
{
    ASSERT_THAT(connectTo(kCheckedSystem), testing::HasSubstr("Connected"));
    ASSERT_THAT(ctl("plan --procedure checked-work --pause-at-no-return -o PLAN"),
                testing::HasSubstr("4 steps"));
    ASSERT_THAT(ctl("upgrade --yes --accept outage --accept users-cut-off --plan PLAN"),
                testing::HasSubstr("the hosts have been checked"));
    const qsizetype lasting = hosts.read("c/lasting").size();
    const qsizetype passing = hosts.read("c/passing").size();
    ASSERT_GT(lasting, 0);
    EXPECT_FALSE(QFile::exists(hosts.path("a/converted")));

    test::ChildProcess driver;
    driver.start(program, arguments("run resume"));
    ASSERT_TRUE(
        test::waitUntil([this] { return QFile::exists(hosts.path("a/converted")); }, kPatience))
        << (driver.output() + driver.errors()).toStdString();
    for (const QByteArray host : {"a", "b", "c"}) {
        EXPECT_EQ(hosts.read(host + "/lasting").size(), lasting);
        EXPECT_EQ(hosts.read(host + "/passing").size(), passing + 1);
    }
}

TEST_F(OutageChecks, ACheckAgainstALossCannotBeLasting)
{
    EXPECT_THAT(connectTo(QByteArray(kCheckedSystem) + "    lasting: true\n"),
                testing::HasSubstr("is not allowed for a check that guards against a loss"));
}

} // namespace
} // namespace quorate::service
