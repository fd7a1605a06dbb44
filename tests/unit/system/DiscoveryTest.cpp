// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/feature/Discovery.h"
#include "core/platform/feature/Inspections.h"
#include "tests/unit/system/LocalHosts.h"

namespace quorate::platform::described {
namespace {

constexpr const char* kDiscovering = R"yaml(
format: 2
id: x
title: X
settings: [{id: port, default: "1"}, {id: balancer}]
kinds: {witness: {upgrade: false}}
rules: [{at-least: 1}]
discover:
  answers: {d: {run: 'echo "given:$port" >>"$HOST/examined"; cat "$HOST/running"', as: pairs}}
  jq: '{found: .d.ok, settings: (.d.pairs | del(.why)), refuses: {reboot: .d.pairs.why}}'
poll:
  answers: {p: {run: 'printf "port=%s\n" "$port"; cat "$HOST/started"', as: pairs}}
  jq: '{ready: .p.ok, instance: .p.pairs.at, facts: {port: .p.pairs.port}}'
actions:
  reboot: {run: "true"}
  restart: {run: 'rm "$HOST/started"; until [ -e "$HOST/started" ]; do sleep 0.05; done'}
  drain: {host: $balancer, run: "true"}
)yaml";

class HostDiscovery : public LocalHosts {
protected:
    void SetUp() override
    {
        LocalHosts::SetUp();
        opening.loadFindings = [this](const ClusterFileNode& host) { return m_stored[host.id]; };
        opening.storeFindings = [this](const ClusterFileNode& host, const QByteArray& found) {
            m_stored[host.id] = found;
        };
        write("a/running", "port=10\n");
        write("b/running", "port: 20\n");
        write("a/started", "at=1\n");
        write("b/started", "at=1\n");
    }

    /// The port that the poll was given, or the code of its error.
    static QString portOn(Platform& platform, const NodeId& node)
    {
        const auto seen = test::waitFor(platform.observe(node, {}));
        return seen ? seen->self.facts.at(u"port"_s) : seen.error().code;
    }

private:
    std::map<NodeId, QByteArray> m_stored;
};

TEST_F(HostDiscovery, EachHostHasItsOwnSettingsAndGivenOnesWin)
{
    EXPECT_EQ(portOn(*open(kDiscovering), a), u"10"_s);
    EXPECT_EQ(portOn(*open(kDiscovering), b), u"20"_s);
    opening.file.nodes.back().settings = {{u"port"_s, u"40"_s}};
    const auto platform = open(kDiscovering, {{u"port"_s, u"30"_s}});
    EXPECT_EQ(portOn(*platform, a), u"30"_s);
    EXPECT_EQ(portOn(*platform, b), u"40"_s);
    EXPECT_EQ(read("b/examined"), "given:\ngiven:40\n");
}

TEST_F(HostDiscovery, AStoppedNodeKeepsItsSettingsAndDoesNotBecomeAWitness)
{
    ASSERT_EQ(portOn(*open(kDiscovering), a), u"10"_s);
    QFile::remove(path("a/started"));
    QFile::remove(path("a/running"));
    EXPECT_EQ(portOn(*open(kDiscovering), a), u"10"_s);
    write("a/running", "kind=witness\n");
    const auto platform = open(kDiscovering);
    EXPECT_EQ(portOn(*platform, a), u"10"_s);
    EXPECT_EQ(platform->capabilities().hosts[a].variables[u"kind"_s], u"member"_s);
}

TEST_F(HostDiscovery, AHostIsExaminedAgainAfterARestartAndBeforeARun)
{
    ASSERT_EQ(portOn(*open(kDiscovering), a), u"10"_s);
    const auto platform = open(kDiscovering);
    write("a/running", "port=11\n");
    EXPECT_EQ(portOn(*platform, a), u"10"_s);
    write("a/started", "at=2\n");
    EXPECT_EQ(portOn(*platform, a), u"11"_s);
    write("a/running", "port=12\n");
    clock->advance(Seconds(5));
    ASSERT_TRUE(test::waitFor(platform->prepare({})).has_value());
    EXPECT_EQ(portOn(*platform, a), u"12"_s);
    EXPECT_EQ(read("a/examined").count('\n'), 3);
}

TEST_F(HostDiscovery, AFailureIsReportedBeforeTheHostIsExaminedAgain)
{
    const auto platform = open(kDiscovering);
    ASSERT_EQ(portOn(*platform, a), u"10"_s);
    QFile::remove(path("a/started"));
    write("a/running", "port=11\n");
    EXPECT_EQ(test::waitFor(platform->observe(a, {})).value().self.state, NodeState::NotReady);
    EXPECT_EQ(read("a/examined").count('\n'), 1);
    EXPECT_EQ(portOn(*platform, a), u"11"_s);
}

TEST_F(HostDiscovery, AChangeWithoutARestartIsFoundByChecksAndInTime)
{
    const auto platform = open(kDiscovering);
    ASSERT_EQ(portOn(*platform, a), u"10"_s);
    write("a/running", "port=11\n");
    clock->advance(Seconds(5));
    ASSERT_TRUE(test::waitFor(platform->offered<Inspections>().value()->inspect({.node = a}, {})));
    EXPECT_EQ(portOn(*platform, a), u"11"_s);
    write("a/running", "port=12\n");
    clock->advance(std::chrono::minutes(10));
    EXPECT_EQ(portOn(*open(kDiscovering), a), u"12"_s);
}

TEST_F(HostDiscovery, OneDiscoveryServesACommandUntilSomethingMayHaveChanged)
{
    opening.findingsFresh = std::chrono::minutes(1);
    const auto platform = open(kDiscovering);
    const auto discoveriesAfterPlanning = [&] {
        EXPECT_TRUE(test::waitFor(platform->prepare({})).has_value());
        EXPECT_EQ(portOn(*platform, a), u"10"_s);
        EXPECT_TRUE(
            test::waitFor(platform->offered<Inspections>().value()->inspect({.node = a}, {})));
        return read("a/examined").count('\n');
    };
    EXPECT_EQ(discoveriesAfterPlanning(), 1);
    clock->advance(Seconds(59));
    EXPECT_EQ(discoveriesAfterPlanning(), 1);
    platform->offered<Discovery>().value()->outdate();
    EXPECT_EQ(discoveriesAfterPlanning(), 2);
    ASSERT_EQ(carryOut(*platform, act::Command{.run = {u"true"_s}}).state,
              OperationStatus::State::Succeeded);
    EXPECT_EQ(discoveriesAfterPlanning(), 3);
    clock->advance(Seconds(60));
    EXPECT_EQ(discoveriesAfterPlanning(), 4);
}

TEST_F(HostDiscovery, AServiceThatAJobHasStoppedIsExaminedOnlyOnceNobodyFollowsThatJob)
{
    const auto platform = open(kDiscovering);
    ASSERT_EQ(portOn(*platform, a), u"10"_s);
    const act::Command restart = definitionOf(kDiscovering)->actions.at(u"restart"_s);
    ASSERT_TRUE(test::waitFor(platform->perform({a}, restart, {u"run/1"_s}, {})));
    follow(*platform, u"run/1"_s,
           [this](const OperationStatus&) { return !QFile::exists(path("a/started")); });
    write("a/running", "port=11\n");
    for (int polls = 0; polls < 3; ++polls) {
        EXPECT_EQ(portOn(*platform, a), u"10"_s);
    }
    clock->advance(Seconds(5));
    EXPECT_EQ(portOn(*platform, a), u"11"_s);
    write("a/started", "at=2\n");
    EXPECT_EQ(follow(*platform, u"run/1"_s).state, OperationStatus::State::Succeeded);
}

TEST_F(HostDiscovery, WhatAHostSaysStaysDataAndNamesNoOtherHost)
{
    write("a/running", "port='$(echo x)\"`echo y`\n");
    EXPECT_EQ(portOn(*open(kDiscovering), a), u"'$(echo x)\"`echo y`"_s);
    write("b/running", "balancer=a\n");
    EXPECT_EQ(portOn(*open(kDiscovering), b), u"bad-discovery"_s);
}

TEST_F(HostDiscovery, ARefusedActionIsNotRun)
{
    write("a/running", "why=It runs in a container.\n");
    const auto platform = open(kDiscovering);
    ASSERT_EQ(portOn(*platform, a), u"1"_s);
    EXPECT_EQ(carryOut(*platform, act::Reboot{}).error.value_or(Error{}).message.english(),
              u"a: It runs in a container."_s);
}

} // namespace
} // namespace quorate::platform::described
