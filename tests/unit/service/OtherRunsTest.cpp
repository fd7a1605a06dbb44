// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/team/OtherRuns.h"
#include "tests/fixtures/FailedUpgrade.h"
#include "tests/support/Test.h"

#include <QJsonDocument>

namespace quorate::service {
namespace {

class OtherRuns : public testing::Test {
protected:
    [[nodiscard]] QString stateAfter(int seconds) const
    {
        return toString(judgeRun(stored, lease, now + Seconds(seconds)).state);
    }

    fixtures::FixtureUpgradeService upgrades;
    fixtures::FailedUpgrade etcd{upgrades, u"etcd"_s, u"3.4.23"_s, u"3.5.16"_s};
    const TimePoint now = fixtures::sceneTime();
    OtherRun stored = *etcd.seenByColleague(false).otherRuns.front();
    std::optional<platform::Lease> lease;
};

TEST_F(OtherRuns, TheRecordHasTheCauseOfAStopButNoOutput)
{
    const RunRecord record = etcd.seenByColleague(true).otherRuns.front()->record;
    const QByteArray json = QJsonDocument(toJson(record)).toJson();
    EXPECT_TRUE(json.contains("exited with status 1"));
    EXPECT_FALSE(json.contains("hunter2"));
    EXPECT_TRUE(runRecordFrom(json) == record);
}

TEST_F(OtherRuns, WhatAHostSaysIsBoundedText)
{
    QJsonObject object = toJson(stored.record);
    object[u"by"] = u"\x1b[2J\n"_s + QString(9000, u'x');
    object[u"step"] = 9999;
    const RunRecord record = runRecordFrom(QJsonDocument(object).toJson()).value();
    EXPECT_TRUE(record.epoch.by.startsWith(u"\\x1b"));
    EXPECT_LT(record.epoch.by.size(), 2 * kRecordTextMax);
    EXPECT_EQ(record.stepNumber, std::ssize(record.steps));
    object[u"origin"] = u"../jobs"_s;
    EXPECT_FALSE(runRecordFrom(QJsonDocument(object).toJson()).has_value());
}

TEST_F(OtherRuns, SilenceIsJudgedByTheRunsOwnLeaseWhateverItsClockSays)
{
    stored.record.updatedAt -= std::chrono::hours(3);
    lease = {u"anna@laptop, run 2f524a78, home 1"_s, now, now + platform::kLeaseLife, {}};
    EXPECT_EQ(stateAfter(80), u"running"_s);
    EXPECT_EQ(stateAfter(100), u"silent"_s);
    lease->owner = u"ben@desk, run 77"_s;
    EXPECT_EQ(stateAfter(0), u"silent"_s);
}

// A rollback or the operator may have done it since, and neither changes the record.
TEST_F(OtherRuns, TheCleanupOfAnEndedRunIsNotCalledPending)
{
    stored.record.cleanup = {Text(u"keepalived is stopped"_s)};
    stored.state = OtherRun::State::Stopped;
    EXPECT_TRUE(stored.detail().english().contains(u"Pending cleanup: keepalived"));
    stored.state = OtherRun::State::Ended;
    EXPECT_TRUE(stored.detail().english().contains(u"was pending when the run ended: keepalived"));
}

TEST_F(OtherRuns, AScheduledRunRefusesNothingEvenOnceItIsMissed)
{
    stored.record.scheduledFor = now;
    EXPECT_EQ(stateAfter(500), u"scheduled"_s);
    EXPECT_EQ(stateAfter(700), u"missed"_s);
    for (const int late : {0, 700}) {
        EXPECT_FALSE(otherRunRefusal(
            etcd.status(), std::make_shared<OtherRun>(judgeRun(stored, {}, now + Seconds(late)))));
    }
}

TEST_F(OtherRuns, InAnOutageOnlyAMovingRunStandsInTheWay)
{
    const auto refuses = [this](bool hasStopped) {
        const ClusterStatus status = etcd.seenByColleague(hasStopped);
        return otherRunRefusal(status, otherRunOf(status)).has_value();
    };
    EXPECT_TRUE(refuses(true));
    etcd.nodes[0].state = etcd.nodes[1].state = NodeState::NotReady;
    EXPECT_FALSE(refuses(true));
    EXPECT_TRUE(refuses(false));
}

TEST_F(OtherRuns, AFailedRunIsRolledBackOnceItsRollbackHasSucceeded)
{
    stored.record.endedAt = now;
    stored.record.phase = run::toString(run::RunPhase::Failed);
    RunRecord rollback = stored.record;
    rollback.rollsBack = std::exchange(rollback.epoch.run, RunId{u"b4c4"_s});
    const auto state = [&] {
        const RunRecord read = runRecordFrom(QJsonDocument(toJson(rollback)).toJson()).value();
        return judgeRun(stored, lease, now, {{read, read.epoch}}).stateText().english();
    };
    EXPECT_EQ(state(), u"Failed");
    rollback.phase = run::toString(run::RunPhase::Succeeded);
    EXPECT_EQ(state(), u"Rolled back");
}

} // namespace
} // namespace quorate::service
