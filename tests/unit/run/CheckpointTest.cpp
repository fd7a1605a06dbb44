// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/run/Checkpoint.h"
#include "core/domain/RunRecord.h"
#include "tests/support/Test.h"
#include "tests/unit/run/RunPlans.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace quorate::run {
namespace {

class Checkpoint : public testing::Test {
protected:
    void sendInstall()
    {
        bench.start();
        while (bench.current().title.english().toLower().indexOf(u"install") < 0
               && bench.state.phase == RunPhase::Running) {
            bench.step();
        }
        bench.lookOn();
        ASSERT_EQ(bench.state.stage, Stage::Sent);
        bench.feed(event::Performed{bench.state.serial, OperationId{bench.acts.back().key}});
    }

    void failJob()
    {
        bench.feed(event::Followed{bench.state.serial,
                                   OperationStatus{.state = OperationStatus::State::Failed,
                                                   .message = u"hunter2"_s,
                                                   .output = u"hunter2"_s}});
    }

    [[nodiscard]] Inheritance inheritance() const
    {
        return {{bench.state.id, 2, bench.state.id, u"anna"_s, {u"A note"_s}},
                checkpointOf(bench.plan, bench.state),
                bench.state.values};
    }

    void takeOver()
    {
        event::Started started{RunId{u"second"_s}, u"ben"_s, {}};
        started.inherited = inheritance();
        bench.state = initialState(bench.plan, started.run);
        ASSERT_TRUE(bench.feed(started).accepted);
        EXPECT_EQ(eventFromJson(toJson(bench.journal.back())).value(), bench.journal.back());
        bench.feed(event::LeaseAnswered{false, std::optional(bench.now + std::chrono::hours(8))});
        bench.look();
    }

    test::RunBench bench{test::primaryPlan(3)};
};

TEST_F(Checkpoint, AFailedJobIsReportedAgainAndNotRepeated)
{
    sendInstall();
    failJob();
    bench.state.values[bench.current().id] = u"hunter2"_s;
    bench.state.watch.overrides.push_back({u"disk"_s});
    EXPECT_FALSE(QJsonDocument(inheritance().checkpoint).toJson().contains("hunter2"));
    EXPECT_EQ(overridesIn(inheritance().checkpoint), QStringList{u"disk"_s});
    const auto sent = bench.acts;
    takeOver();
    EXPECT_TRUE(bench.state.watch.overrides.empty());
    EXPECT_EQ(std::get<effect::Probe>(bench.effects.back()).key, sent.back().key);
    bench.feed(event::Probed{bench.state.serial, ProbeOutcome::Failed});
    failJob();
    EXPECT_EQ(bench.attention(), u"operation-failed"_s);
    EXPECT_EQ(bench.acts, sent);
}

TEST_F(Checkpoint, KeepsTheOrderAfterALeaderChange)
{
    bench.leader = bench.plan.order.front();
    sendInstall();
    ASSERT_TRUE(bench.state.rearranged);
    const RunState first = bench.state;
    takeOver();
    EXPECT_TRUE(planOf(bench.plan, bench.state) == *first.rearranged);
    EXPECT_EQ(checkpointOf(bench.plan, bench.state), checkpointOf(bench.plan, first));
}

TEST_F(Checkpoint, IsRefusedUnlessItFitsThePlan)
{
    sendInstall();
    for (const char* edit : {R"({"engine": 99})", R"({"engine": 0})", R"({"steps": []})",
                             R"({"steps": [{"state": "done"}]})", R"({"stage": "compare"})",
                             R"({"nodeOut": "stranger"})", R"({"generation": -1})",
                             R"({"postponed": [{"step": 1}]})", R"({"postponed": [{"step": 999}]})",
                             R"({"later": [{"step": 1}]})", R"({"later": [{"step": 999}]})",
                             R"({"later": [{"step": 10, "startedAt": "2020-01-01T00:00:00Z"}]})",
                             R"({"jobs": ["other/0001/0"]})", R"({"cleanup": [{"id": "unknown"}]})",
                             R"({"hosts": [{"node": "node-1", "disturbedAt": 999}]})"}) {
        Inheritance edited = inheritance();
        ASSERT_TRUE(inheritedState(bench.plan, {}, edited, bench.now));
        const QJsonObject field = QJsonDocument::fromJson(edit).object();
        edited.checkpoint[field.begin().key()] = field.begin().value();
        EXPECT_FALSE(inheritedState(bench.plan, {}, edited, bench.now)) << edit;
    }
}

TEST_F(Checkpoint, OfAnEarlierEngineIsTakenOverAndReplayedWithThatEngine)
{
    const auto earlier = EngineVersion(int(EngineVersion::Current) - 1);
    sendInstall();
    const auto engineAfterStart = [this](const Inheritance& inherited, EngineVersion ofJournal) {
        event::Started started{RunId{u"second"_s}, u"ben"_s, {}};
        started.inherited = inherited;
        started.engine = ofJournal;
        bench.state = initialState(bench.plan, started.run);
        return bench.feed(started).accepted ? std::optional(bench.state.engine) : std::nullopt;
    };
    const Inheritance current = inheritance();
    bench.state.engine = earlier;
    const Inheritance old = inheritance();

    EXPECT_EQ(engineAfterStart(old, earlier), earlier);
    EXPECT_EQ(engineAfterStart(old, EngineVersion::Current), earlier);
    EXPECT_EQ(engineAfterStart(current, earlier), std::nullopt);
}

TEST_F(Checkpoint, AHandedOverRunDoesNothingUntilItIsTakenBack)
{
    sendInstall();
    bench.feed(event::Commanded{RunCommand::HandOver, u"anna"_s});
    EXPECT_FALSE(bench.feed(event::Followed{bench.state.serial, OperationStatus{}}).accepted);
    EXPECT_FALSE(wakeAt(bench.plan, bench.state));
    EXPECT_EQ(viewOf(bench.plan, bench.state, bench.now).result().english(), u"Handed over"_s);
    bench.feed(event::Resumed{});
    EXPECT_FALSE(viewOf(bench.plan, bench.state, bench.now).isHandedOver);
}

TEST_F(Checkpoint, TheCleanupGoesToASuccessorButStaysAfterADiscard)
{
    sendInstall();
    for (const QString& successor : {u"second"_s, QString()}) {
        test::RunBench first = bench;
        Error refusal = makeError(ErrorKind::Conflict, kTakenOver, {});
        refusal.requestId = successor;
        first.feed(event::LeaseAnswered{true, fail(refusal)});
        const RunView view = viewOf(first.plan, first.state, first.now);
        EXPECT_EQ(view.phase, successor.isEmpty() ? RunPhase::Cancelled : RunPhase::TakenOver);
        EXPECT_EQ(std::ranges::any_of(view.obligations, &ObligationView::isOpen),
                  successor.isEmpty());
        EXPECT_TRUE(view.offers.empty());
    }
}

} // namespace
} // namespace quorate::run
