// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/domain/HostName.h"
#include "core/procedure/plan/Duties.h"
#include "core/service/shared/Sharers.h"
#include "tests/fixtures/FixtureServices.h"
#include "tests/fixtures/ManyWorkers.h"
#include "tests/support/TempDir.h"

#include <gtest/gtest.h>

namespace quorate::service {
namespace {

TEST(SharedHosts, ClonesAndContainersAreOtherMachines)
{
    const QString host = u"id db1 boot"_s;
    EXPECT_EQ(compareMachines(host, host), SameMachine::Yes);
    EXPECT_EQ(compareMachines(host, u"id renamed boot"_s), SameMachine::Yes);
    EXPECT_EQ(compareMachines(host, u"id db1 other"_s), SameMachine::Perhaps);
    EXPECT_EQ(compareMachines(host, u"id clone other"_s), SameMachine::No);
    EXPECT_EQ(compareMachines(host, u"other container boot"_s), SameMachine::No);
    EXPECT_EQ(compareMachines(host, u"other db1 other"_s), SameMachine::No);
    EXPECT_EQ(compareMachines(host, u" db1 other"_s), SameMachine::Perhaps);
    EXPECT_EQ(compareMachines({}, {}), SameMachine::No);
}

TEST(SharedHosts, DutiesSurroundOnlyWhatAffectsTheSharedHost)
{
    procedure::Plan plan;
    for (const QString& each : u"a:prepare a:patch-os a:wait b:patch-os c:restart"_s.split(u' ')) {
        procedure::PlanStep& step = plan.steps.emplace_back();
        step.node = NodeId{each.left(1)};
        step.act = act::Command{.action = each.mid(2)};
    }
    const auto duty = [](HostDuty::Slot slot, const QString& action) {
        return HostDuty{slot, u"web"_s, {.action = action, .cluster = u"web"_s}};
    };
    const HostProfile shared{.duties = {duty(HostDuty::Slot::Resume, u"resume"_s),
                                        duty(HostDuty::Slot::Rejoin, u"rejoin"_s),
                                        duty(HostDuty::Slot::Drain, u"drain"_s),
                                        duty(HostDuty::Slot::HandOver, u"move"_s)}};

    procedure::addDuties(plan, {{NodeId{u"a"_s}, shared}, {NodeId{u"c"_s}, shared}});

    std::string steps;
    for (const procedure::PlanStep& step : plan.steps) {
        steps += commandIn(step.act)->action.toStdString() + (step.opensObligation ? "+" : "")
                 + (step.closesObligation ? "- " : " ");
    }
    EXPECT_EQ(steps, "prepare move drain+ patch-os rejoin wait resume- patch-os restart ");
    EXPECT_EQ(plan.obligations.size(), 1U);
}

TEST(SharedHostsOfManyNodes, TheClusterIsNotPolledForEachNodeWhoseHostIsKnown)
{
    const test::TempDir folder;
    const auto clock = std::make_shared<ManualClock>();
    const auto store = store::Store::open(folder.path(u"store.db"_s), *clock).value();
    const auto secrets = secret::makeMemoryStore();
    const Context context{.store = *store, .clock = clock, .secrets = *secrets};
    const fixtures::FixtureClusterService large(fixtures::manyWorkers(40));
    Observation seen{.node = fixtures::workerId(1)};
    seen.self.facts[kMachineFact.toString()] = u"machine name boot"_s;
    rememberMachine(context, large.status()->identity.id, seen);
    EXPECT_FALSE(needsFreshSharers(context, large, seen.node));
    EXPECT_TRUE(needsFreshSharers(context, large, fixtures::workerId(2)));
}

} // namespace
} // namespace quorate::service
