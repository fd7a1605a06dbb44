// SPDX-License-Identifier: GPL-3.0-or-later
// The table of the reasons to pause.
#include "core/run/Queries.h"
#include "tests/support/Test.h"
#include "tests/unit/run/RunPlans.h"

namespace quorate::run {
namespace {

QStringList pauseCodesWhere(const std::function<bool(const PauseTraits&)>& holds)
{
    QStringList codes;
    for (int number = 0; number < int(PauseReason::Unknown); ++number) {
        if (const PauseTraits& traits = pauseTraits(PauseReason(number)); holds(traits)) {
            codes.append(QLatin1String(traits.code));
        }
    }
    codes.sort();
    return codes;
}

TEST(PauseReasons, EachHasItsOwnRowCodeAndAdviceAndAWayToGoOn)
{
    test::RunBench bench(test::primaryPlan(3));
    bench.start();
    bench.state.phase = RunPhase::Paused;
    for (int number = 0; number <= int(PauseReason::Unknown); ++number) {
        const auto reason = PauseReason(number);
        SCOPED_TRACE(pauseTraits(reason).code);
        EXPECT_EQ(pauseTraits(reason).reason, reason);
        const Attention stop = attentionFor(bench.plan, bench.state, reason, u"The cause"_s);
        EXPECT_EQ(stop.reason(), reason);
        EXPECT_TRUE(stop.title.english().endsWith(u"The cause"_s));
        EXPECT_FALSE(stop.title.english().contains(u'%'));
        EXPECT_EQ(stop.next.isEmpty(), reason == PauseReason::Manual);
        bench.state.attention = stop;
        EXPECT_NE(offersOf(bench.plan, bench.state).front().command, RunCommand::Cancel);
    }
}

TEST(PauseReasons, KeepTheCodesThatScriptsAndRecordsHave)
{
    const QStringList codes = pauseCodesWhere([](const PauseTraits&) { return true; });
    for (const QString& released :
         test::text(
             "checks-failed connection-lost drain-undone fact-missing gate-refused gate-unknown "
             "handed-over host-key-changed inspection-silent interrupted job-lost journal-failed "
             "lease-held lease-lost lease-unreachable limit-passed manual node-silent not-done "
             "not-repaired not-whole obligation-open obligation-unverified operation-failed "
             "outage-refused outcome-unknown package-changed paused plan-outdated "
             "point-of-no-return preflight-failed service-interrupted start-held start-missed "
             "start-refused still-leader target-not-reached value-missing verification-failed "
             "warnings-not-accepted window-closed wrong-version")
             .split(u' ')) {
        EXPECT_EQ(codes.count(released), 1) << released.toStdString();
    }
}

TEST(PauseReasons, ACodeFromElsewhereIsNeitherPlannedNorPassedOver)
{
    Attention stop;
    stop.code = u"of-a-later-release"_s;
    EXPECT_EQ(stop.reason(), PauseReason::Unknown);
    EXPECT_FALSE(stop.traits().isPlanned);
    EXPECT_FALSE(stop.traits().goesOnByItself);
    EXPECT_STRNE(stop.traits().next, "");
}

TEST(PauseReasons, ACheckpointKnowsEveryStopThatDoesNotRecur)
{
    // Its flag "interrupted" has room for only one.
    EXPECT_EQ(pauseCodesWhere([](const PauseTraits& each) { return !each.recurs; }),
              QStringList{u"service-interrupted"_s});
}

} // namespace
} // namespace quorate::run
