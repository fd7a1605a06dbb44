// SPDX-License-Identifier: GPL-3.0-or-later
// A cluster whose workers depend on its only voter.
#include "tests/integration/ctl/HostsCtl.h"

namespace quorate::ctltest {
namespace {

using testing::HasSubstr;
using testing::Not;

/// No host is ready while a has the file "down". Its restart fails if it has the file "breaks".
/// The checks that would examine this machine are left out.
constexpr const char* kDefinition = R"yaml(
format: 2
id: demo
title: Demo
kinds: {plane: {title: Plane}, worker: {title: Worker, voter: false}}
rules: [{at-least: 1, role: API, kinds: [plane]}]
discover:
  answers: {kind: {run: 'cat "$HOST/kind"'}}
  jq: '{found: true, settings: {kind: .kind.text}}'
poll:
  answers: {up: {run: 'test ! -e "$HOST/../a/down"'}}
  jq: |
    ($settings.kind == "plane") as $plane
    | {ready: .up.ok, version: "1.0", member: $node, roles: [select($plane and .up.ok) | "API"],
       serving: (if $plane then .up.ok else null end)}
preflight: {starts-at-boot: ~, mounts: ~, packages: ~, space: ~, noexec: ~, tools: ~}
actions:
  restart:
    run: touch "$HOST/down"; sleep 1; test ! -e "$HOST/breaks"; rm "$HOST/down"; touch "$HOST/restarted"
    repeatable: true
  reboot: {run: 'echo sent >"$HOST/reboot"; false'}
)yaml";

class CtlOnlyVoter : public HostsCtl {
protected:
    void SetUp() override
    {
        hosts.write("home/systems/demo/system.yaml", kDefinition);
        hosts.write("a/kind", "plane");
        hosts.write("b/kind", "worker");
        call("connect --system demo --environment test --accept-system --ssh-config ~/config a b",
             0);
    }

    std::string restart(const QByteArray& rest, int exitCode)
    {
        return call("node restart " + rest + " --yes --param stabilisation=1s", exitCode);
    }
};

TEST_F(CtlOnlyVoter, AWorkerNeedsNoConsentButAHealthyVoter)
{
    EXPECT_THAT(restart("b", 0), Not(HasSubstr("unavailable")));
    ASSERT_TRUE(QFile::remove(hosts.path("b/restarted")));
    hosts.write("a/down", "");
    restart("b --accept outage", 1);
    EXPECT_FALSE(has("b/restarted"));
}

TEST_F(CtlOnlyVoter, TheVoterRestartsOnceTheOutageIsAccepted)
{
    EXPECT_THAT(restart("a", 1), HasSubstr("no other node can serve while a is offline"));
    EXPECT_FALSE(has("a/restarted"));
    EXPECT_THAT(restart("a --accept outage", 0), Not(HasSubstr("were not met")));
    EXPECT_TRUE(has("a/restarted"));
}

TEST_F(CtlOnlyVoter, AStepThatLeftEveryNodeDownCanBeRetried)
{
    hosts.write("a/breaks", "");
    restart("a --accept outage", 1);
    ASSERT_TRUE(QFile::remove(hosts.path("a/breaks")));
    call("run retry", 0);
    EXPECT_TRUE(has("a/restarted"));
}

TEST_F(CtlOnlyVoter, ARebootIsSentOnlyWithAnOverride)
{
    EXPECT_THAT(call("node reboot a --yes", 1), HasSubstr("override the check outage"));
    EXPECT_FALSE(has("a/reboot"));
    call("node reboot a --yes --override outage", 1);
    EXPECT_TRUE(has("a/reboot"));
}

} // namespace
} // namespace quorate::ctltest
