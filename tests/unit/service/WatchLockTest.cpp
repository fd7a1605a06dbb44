// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/alert/WatchLock.h"

#include "tests/support/TempDir.h"
#include "tests/support/Test.h"

namespace quorate::service {
namespace {

constexpr int kTicksInAMinute = 12;

TEST(WatchLock, AHolderThatStandsStillIsReplacedWithinAMinuteAndThenStandsBy)
{
    const test::TempDir home;
    WatchLock first(home.path());
    std::optional<WatchLock> second(home.path());
    for (int tick = 0; tick < 3 * kTicksInAMinute; ++tick) {
        first.tick();
        second->tick();
        ASSERT_TRUE(first.isHeld() && !second->isHeld()) << tick;
    }
    for (int tick = 1; tick < kTicksInAMinute; ++tick) {
        second->tick();
    }
    for (int tick = 0; tick < 3 * kTicksInAMinute; ++tick) {
        ASSERT_TRUE(second->isHeld()) << tick;
        first.tick();
        ASSERT_FALSE(first.isHeld()) << tick;
        second->tick();
    }
    second.reset();
    first.tick();
    EXPECT_TRUE(first.isHeld());
}

TEST(WatchLock, AHolderThatEndsIsReplacedAtOnce)
{
    const test::TempDir home;
    std::optional<WatchLock> first(home.path());
    WatchLock second(home.path());
    const test::ValueSpy<> changed(&second, &WatchLock::changed);
    first.reset();
    second.tick();
    EXPECT_TRUE(second.isHeld());
    EXPECT_EQ(changed.count(), 1);
}

} // namespace
} // namespace quorate::service
