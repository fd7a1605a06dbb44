// SPDX-License-Identifier: GPL-3.0-or-later
// States that last a second or two, on simulated time: a busy machine would poll past them.
#include "app/sandbox/node/Consensus.h"
#include "core/base/Clock.h"
#include "tests/support/Test.h"

namespace quorate::sandboxtest {

TEST(PracticePeer, keepsItsLastStateThenIsInGraceThenDown)
{
    using test::text;
    sandbox::Settings settings;
    settings.nodes = {{.id = text("node-1")}, {.id = text("node-2")}};
    const TimePoint heard = ManualClock().now();
    sandbox::Consensus first(settings, text("node-1"), heard);
    sandbox::Consensus second(settings, text("node-2"), heard);
    sandbox::Consensus::Self self;
    self.state = text("restarting");
    const sandbox::PeerMessage last = second.next(text("node-1"), self);
    EXPECT_FALSE(first.received(last.path, last.body, {}, heard).isEmpty());

    const auto after = [&](Millis silence) {
        return first.stateOf(text("node-2"), heard + silence);
    };
    EXPECT_EQ(after(settings.late() - Millis(1)), text("restarting"));
    EXPECT_EQ(after(settings.late()), text("grace"));
    EXPECT_EQ(after(settings.down() - Millis(1)), text("grace"));
    EXPECT_EQ(after(settings.down()), text("down"));
}

} // namespace quorate::sandboxtest
