// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/connection/HistoryKeeper.h"

#include "tests/unit/store/StoreSupport.h"

namespace quorate::service {
namespace {

class KeptHistory : public store::StoreTest {
protected:
    static ClusterId cluster() { return ClusterId{QStringLiteral("a")}; }
    static TimePoint at(int second) { return TimePoint(std::chrono::hours(48) + Seconds(second)); }
    static store::HistoryPoint healthyAt(int second)
    {
        return {at(second), 3, 3, QStringLiteral("quorate")};
    }
    static void watch(HistoryKeeper& keeper, int from, int until)
    {
        for (int second = from; second <= until; ++second) {
            keeper.observe(healthyAt(second), at(second), at(from));
        }
    }
    HistoryKeeper start() { return {m_store->log(), cluster(), at(0)}; }

    /// The monitored periods in seconds, as the next program to start sees them.
    std::string periods()
    {
        const HistoryKeeper keeper = start();
        std::string all;
        bool isOpen = false;
        for (const store::HistoryPoint& point : keeper.points()) {
            if (std::exchange(isOpen, isMonitored(point)) != isMonitored(point)) {
                all += std::to_string((point.at - at(0)) / Seconds(1)) + (isOpen ? "-" : ";");
            }
        }
        return all;
    }
};

TEST_F(KeptHistory, SleepIsAGapUntilTheNodesArePolledAgain)
{
    {
        HistoryKeeper keeper = start();
        watch(keeper, 0, 30);
        keeper.observe({at(200), 0, 3, QStringLiteral("unknown")}, at(30), at(200));
        EXPECT_FALSE(isMonitored(keeper.points().back()));
        watch(keeper, 202, 900);
    }
    EXPECT_EQ(periods(), "0-30;202-900;");
}

TEST_F(KeptHistory, ThePollThatIsSentOnWakingEndsTheGap)
{
    HistoryKeeper keeper = start();
    watch(keeper, 0, 30);
    keeper.observe(healthyAt(201), at(200), at(200));
    EXPECT_EQ(keeper.points().back(), healthyAt(201));
}

TEST_F(KeptHistory, WaitingForTheFirstPollAfterReconnectingIsAGap)
{
    HistoryKeeper keeper = start();
    watch(keeper, 0, 30);
    for (int second = 31; second <= 60; ++second) {
        keeper.observe(healthyAt(second), std::nullopt, at(0));
    }
    EXPECT_FALSE(isMonitored(keeper.points().back()));
    EXPECT_LT(keeper.points().back().at, at(31));
}

TEST_F(KeptHistory, EndsAtTheLastPointOfAProgramThatMarkedNoGap)
{
    for (const int second : {0, 300, 4000, 4010}) {
        ASSERT_TRUE(m_store->log().addHistory(cluster(), healthyAt(second)));
    }
    {
        HistoryKeeper keeper = start();
        watch(keeper, 4100, 4110);
    }
    EXPECT_EQ(periods(), "0-300;4000-4010;4100-4110;");
}

TEST_F(KeptHistory, ACommandBesideTheWindowLeavesNoGap)
{
    {
        HistoryKeeper window = start();
        watch(window, 0, 50);
        {
            HistoryKeeper command = start();
            watch(command, 50, 51);
        }
        watch(window, 51, 100);
    }
    EXPECT_EQ(periods(), "0-100;");
}

} // namespace
} // namespace quorate::service
