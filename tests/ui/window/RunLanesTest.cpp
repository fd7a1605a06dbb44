// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/fixtures/FixtureClusters.h"
#include "tests/fixtures/FixtureRuns.h"
#include "tests/support/Test.h"
#include "ui/upgrade/plan/PhaseGroups.h"
#include "ui/upgrade/run/ProgressTable.h"
#include "ui/upgrade/run/RunPage.h"
#include "ui/upgrade/run/RunWords.h"

#include <algorithm>

namespace quorate::ui {
namespace {

TEST(RunLanes, ShowDoneRunningAndPlannedAndTheForecast)
{
    const auto lanes =
        lanesOf(fixtures::runAtNodeTwo(), phaseGroups(fixtures::runAtNodeTwo().steps),
                NodeId{QStringLiteral("node-1")}, fixtures::sceneTime());
    ASSERT_EQ(lanes.lanes.size(), 4U);
    EXPECT_TRUE(lanes.lanes[2].leader);
    EXPECT_EQ(lanes.lanes[0].segments.front().state, SegmentState::Done);
    bool running = false;
    for (const auto& segment : lanes.lanes[1].segments) {
        running = running || segment.state == SegmentState::Running;
    }
    EXPECT_TRUE(running);
    EXPECT_EQ(lanes.lanes[2].segments.back().state, SegmentState::Planned);
    EXPECT_FALSE(lanes.voters.forecast.empty());
    EXPECT_EQ(lanes.voters.majority, 2);
}

TEST(RunLanes, ShowAGapWhereTheVotersWereNotKnown)
{
    run::RunView view = fixtures::runAtNodeTwo();
    const TimePoint start = view.votersSeen.front().at;
    view.votersSeen = {{start, 3, 3}, {start + Seconds(60), 0, 3, false}};
    const auto lanes = lanesOf(view, phaseGroups(view.steps), std::nullopt, fixtures::sceneTime());
    ASSERT_EQ(lanes.voters.observed.size(), 2U);
    EXPECT_EQ(lanes.voters.observed.front().value, 3);
    EXPECT_EQ(lanes.voters.observed.back().value, kNotKnown);
}

TEST(RunLanes, ShowNoVotersWhileTheRunWasNotMonitoring)
{
    run::RunView view = fixtures::runAtNodeTwo();
    const auto at = [start = view.votersSeen.front().at](int second) {
        return start + Seconds(second);
    };
    view.votersSeen = {{at(0), 3, 3}, {at(40), 2, 3}};
    view.gaps = {{at(10), at(20)}, {at(30), at(40)}, {at(50)}};
    const auto lanes = lanesOf(view, phaseGroups(view.steps), std::nullopt, fixtures::sceneTime());
    std::vector<int> values;
    for (const auto& point : lanes.voters.observed) {
        EXPECT_EQ(point.at, at(10 * int(values.size())));
        values.push_back(point.value);
    }
    EXPECT_THAT(values, testing::ElementsAre(3, kNotKnown, 3, kNotKnown, 2, kNotKnown));
}

/// A step of the run of the fixtures, as the table and the lanes show it.
struct Shown {
    QString word;
    SegmentState lane;
    bool operator==(const Shown&) const = default;
};
Shown shown(run::RunPhase phase, procedure::StepKind kind, run::StepState state)
{
    run::RunView view = fixtures::runAtNodeTwo();
    view.phase = phase;
    const auto step = std::ranges::find(view.steps, run::StepState::Running, &run::StepView::state);
    step->kind = kind;
    step->state = state;
    const auto row = size_t(step - view.steps.begin());
    for (const Lane& lane :
         lanesOf(view, phaseGroups(view.steps), std::nullopt, fixtures::sceneTime()).lanes) {
        for (const LaneSegment& segment : lane.segments) {
            if (segment.id == step->id.value) {
                return {stepRows(view, fixtures::sceneTime())[row].state.word, segment.state};
            }
        }
    }
    return {};
}

TEST(RunLanes, OnlyWhatNeedsAPersonSaysThatItWaitsForOne)
{
    using procedure::StepKind;
    using run::RunPhase;
    using run::StepState;
    const Shown forYou{QStringLiteral("Needs attention"), SegmentState::Waiting};
    const Shown forTheNode{QStringLiteral("Waiting"), SegmentState::Running};
    const Shown atWork{QStringLiteral("Running"), SegmentState::Running};
    EXPECT_EQ(shown(RunPhase::Running, StepKind::WaitBack, StepState::Waiting), forTheNode);
    EXPECT_EQ(shown(RunPhase::Running, StepKind::WaitAllReady, StepState::Waiting), forTheNode);
    EXPECT_EQ(shown(RunPhase::Pausing, StepKind::WaitBack, StepState::Waiting), forTheNode);
    EXPECT_EQ(shown(RunPhase::Running, StepKind::Act, StepState::Running), atWork);
    EXPECT_EQ(shown(RunPhase::Running, StepKind::Manual, StepState::Waiting), forYou);
    EXPECT_EQ(shown(RunPhase::Paused, StepKind::WaitBack, StepState::Waiting), forYou);
    EXPECT_EQ(shown(RunPhase::Paused, StepKind::Act, StepState::Running), forYou);
}

} // namespace
} // namespace quorate::ui
