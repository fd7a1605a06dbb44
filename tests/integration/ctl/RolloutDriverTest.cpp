// SPDX-License-Identifier: GPL-3.0-or-later
// Rollouts across processes. tests/unit/rollout has their decisions, and tests/lab real hosts.
#include "core/rollout/RolloutJson.h"
#include "core/service/alert/Attention.h"
#include "tests/integration/ctl/RolloutDriving.h"

#include <algorithm>

namespace quorate::ctltest {
namespace {

using testing::HasSubstr;

TEST_F(CtlRolloutDriver, AKillAfterEveryWriteRepeatsNothing)
{
    connectTwoWaves();
    int kills = 0;
    for (QByteArray line = kPatch; kills == 0 || row().isOpen; line = "rollout resume", ++kills) {
        // Taking over takes writes too, so each process gets further than the last.
        const qint64 enough = row().revision + 1 + kills / 3;
        test::ChildProcess& driver = start(line);
        ASSERT_TRUE(await([&] { return row().revision >= enough || !driver.isRunning(); }));
        ASSERT_TRUE(driver.isRunning() || !row().isOpen)
            << (driver.output() + driver.errors()).toStdString();
        driver.killNow();
    }
    EXPECT_GT(kills, 4);
    EXPECT_EQ(stored().phase, Phase::Done);
    EXPECT_EQ(installs(), "1111");
    EXPECT_EQ(runCount(), 2);
    EXPECT_EQ(hosts.read("c/refreshes"), "\n");
}

TEST_F(CtlRolloutDriver, ARunIsFoundWhoseIdWasNeverStored)
{
    connectTwoWaves();
    startHeld().killNow();
    rollout::Rollout before = stored();
    rollout::Member& lab = before.waves.at(0).members.at(0);
    const std::vector<RunId> started = std::exchange(lab.runs, {});
    lab.state = rollout::Member::State::Starting;
    overwrite(rollout::toStoredJson(before));
    letGo();
    call("rollout resume");
    EXPECT_EQ(stored().waves.at(0).members.at(0).runs, started);
    EXPECT_EQ(installs(), "1111");
    EXPECT_EQ(services().runs().find({.ticket = u"CHG-1"_s}).value().total, 2);
}

TEST_F(CtlRolloutDriver, OneOfTwoMonitorsTakesOverByItself)
{
    connectTwoWaves();
    start("monitor");
    start("monitor");
    test::ChildProcess& first = startHeld();
    EXPECT_TRUE(services().rollouts().driverOf(stored().id).english().startsWith(u"quoratectl"));
    first.killNow();
    await([this] {
        return services().rollouts().driverOf(stored().id).english().startsWith(u"the monitor");
    });
    letGo();
    await([this] { return !row().isOpen; });
    EXPECT_EQ(stored().phase, Phase::Done);
    EXPECT_EQ(installs(), "1111");
    EXPECT_EQ(runCount(), 2);
}

TEST_F(CtlRolloutDriver, AMonitorThatIsStoppedFinishesItsNodeAndTheNextDriverGoesOn)
{
    connectTwoWaves();
    test::ChildProcess& monitor = start("monitor");
    hosts.write("a/hold", "");
    call(kPatch + QByteArray(" --detach"));
    await([this] { return isInstalling("a"); });
    monitor.terminate();
    await([this] { return isLabRunIn(run::RunPhase::Pausing); });
    EXPECT_TRUE(monitor.isRunning());
    letGo();
    finish(monitor);
    EXPECT_EQ(installs(), "1000");
    call("rollout resume");
    EXPECT_EQ(installs(), "1111");
    EXPECT_EQ(runCount(), 2);
}

TEST_F(CtlRolloutDriver, ARunThatAPersonPausedHaltsItAndIsLeftToThatPerson)
{
    connectTwoWaves();
    test::ChildProcess& driver = startHeld();
    test::ChildProcess& pause = start("--cluster lab run pause");
    await([this] { return isLabRunIn(run::RunPhase::Pausing); });
    letGo();
    finish(driver, 1);
    static_cast<void>(pause.waitForEnd(kLimit));
    EXPECT_THAT(call("rollout resume --accept run-stopped", 1),
                ::testing::HasSubstr("Resume or cancel that run first"));
    EXPECT_EQ(installs(), "1000");
    call("--cluster lab run resume");
    call("rollout resume --accept run-stopped");
    EXPECT_EQ(installs(), "1111");
    EXPECT_EQ(runCount(), 2);
    EXPECT_EQ(alerts().count(u"rollout lab"), 1);
    EXPECT_EQ(alerts().count(u"resolved lab"), 1);
}

TEST_F(CtlRolloutDriver, ARunThatWasCancelledUnwatchedHaltsItAndIsThenPlannedAgain)
{
    connectTwoWaves();
    startHeld().killNow();
    letGo();
    static_cast<void>(start("--cluster lab run cancel").waitForEnd(kLimit));
    call("rollout resume", 1);
    EXPECT_EQ(installs(), "1000");
    call("rollout resume --accept run-stopped");
    EXPECT_EQ(installs(), "1111");
    EXPECT_EQ(runCount(), 3);
}

TEST_F(CtlRolloutDriver, AWarningThatIsNewToItsClusterHaltsAndAlertsOnceBesideAMonitor)
{
    connectTwoWaves();
    start("monitor");
    hosts.write("a/smoke", "");
    test::ChildProcess& driver = startHeld(" --accept smell");
    hosts.write("d/smoke", "");
    letGo();
    EXPECT_THAT(finish(driver, 1), HasSubstr("shop has a new warning"));
    EXPECT_EQ(installs(), "1100");
    call("rollout resume --accept smell");
    EXPECT_EQ(installs(), "1111");
    await([this] { return alerts().contains(u"resolved shop"); });
    EXPECT_EQ(alerts(), (QStringList{u"rollout shop"_s, u"resolved shop"_s}));
}

TEST_F(CtlRolloutDriver, AWaitForApprovalIsANeedAndTheActivityHasTheTicket)
{
    connectTwoWaves();
    call(kPatch + QByteArray(" --pause-before production"), 1);
    const std::vector<service::Need> needs = services().attention().needsOf({});
    ASSERT_EQ(needs.size(), 1U);
    EXPECT_EQ(needs.front().target, u"rollout:"_s + stored().id.value);
    EXPECT_TRUE(needs.front().text.english().contains(u"shop"));
    EXPECT_EQ(installs(), "1100");
    EXPECT_THAT(plan({}).rollout.absent, testing::SizeIs(2)) << "they are in a rollout";
    call("rollout resume --approve");
    await([this] { return services().attention().needsOf({}).empty(); });
    EXPECT_EQ(alerts(), (QStringList{u"rollout Quorate"_s, u"resolved Quorate"_s}));
    const auto log = services().store().log().activity(100).value();
    EXPECT_EQ(std::ranges::count_if(log,
                                    [](const store::ActivityEntry& entry) {
                                        const QString text = entry.text.english();
                                        return text.startsWith(u"Rollout")
                                               && text.contains(u"CHG-1");
                                    }),
              3)
        << "the start, the approval and the end";
}

TEST_F(CtlRolloutDriver, ARunThatRestsBetweenNodesIsNotResumedWhileItsRolloutIsHeld)
{
    connectTwoWaves();
    startHeld().killNow();
    letGo();
    call("rollout pause");
    test::ChildProcess& monitor = start("monitor");
    await([this] { return stored().waves[0].members[0].state != rollout::Member::State::Running; });
    monitor.terminate();
    finish(monitor);
    EXPECT_EQ(installs(), "1000");

    hosts.write("c/hold", "");
    test::ChildProcess& driver = start("rollout resume");
    await([this] { return isInstalling("c"); });
    driver.terminate();
    await([this] {
        const auto active = services().runs().activeRun(clusterAt(1));
        return active && services().runs().view(*active)->phase == run::RunPhase::Pausing;
    });
    QFile::remove(hosts.path("c/hold"));
    finish(driver, 1);
    call("rollout cancel");
    EXPECT_EQ(installs(), "1110");
    EXPECT_TRUE(stored().findings.empty());
    await([this] { return !services().runs().activeRun(clusterAt(1)); });
}

TEST_F(CtlRolloutDriver, ADamagedOrNewerRolloutIsShownAndNeverDriven)
{
    connectTwoWaves();
    call(kPatch + QByteArray(" --pause-before production"), 1);
    QJsonObject newer = rollout::toStoredJson(stored());
    newer[u"format"] = 1000;
    service::RolloutService& rollouts = services().rollouts();
    const rollout::RolloutId id = stored().id;
    for (const auto& [body, code] :
         {std::pair{newer, u"rollout-newer"_s},
          std::pair{QJsonObject{{u"format"_s, 1}}, u"rollout-damaged"_s}}) {
        overwrite(body);
        EXPECT_EQ(stored().findings.at(0).id, code);
        rollouts.drive(id, {});
        EXPECT_FALSE(rollouts.isDrivenHere(id));
        EXPECT_EQ(rollouts.command(id, {.accepted = {code}, .approves = true}).error().code, code);
        EXPECT_EQ(rollouts.command(id, {.kind = rollout::Command::Kind::Cancel}).has_value(),
                  code == u"rollout-damaged");
    }
    EXPECT_TRUE(rollouts.unfinished().empty());
}

TEST_F(CtlRolloutDriver, AWriteThatRestsOnAnOldRevisionIsRefused)
{
    store::Rollouts one = table();
    store::Rollouts other = table();
    EXPECT_TRUE(one.put({.id = u"x"_s, .revision = 1, .body = "first"}).value());
    EXPECT_FALSE(other.put({.id = u"x"_s, .revision = 1, .body = "second"}).value());
    EXPECT_FALSE(other.put({.id = u"y"_s, .revision = 1, .body = "second"}).value());
    EXPECT_EQ(other.writtenAfter(0).value().at(0).body, "first");
    EXPECT_TRUE(other.writtenAfter(1).value().empty());
}

} // namespace
} // namespace quorate::ctltest
