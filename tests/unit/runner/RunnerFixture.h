// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/runner/Runner.h"
#include "tests/support/Test.h"
#include "tests/unit/run/RunPlans.h"
#include "tests/unit/runner/ModelPlatform.h"

namespace quorate::test {

class RunnerTest : public ::testing::Test {
protected:
    RunnerTest() { time.clock.set(plan.plannedAt); }

    std::unique_ptr<service::Runner> make(const QString& home = {})
    {
        return std::make_unique<service::Runner>(
            service::Runner::Options{.platform = platform,
                                     .journal = journal,
                                     .clock = time.clock,
                                     .scheduler = time.scheduler(),
                                     .nodes = {},
                                     .package = {},
                                     .home = home},
            plan, RunId{QStringLiteral("r1")});
    }
    /// Until the run has ended, waits for a person, or `predicate` holds.
    template <typename Predicate>
    void drive(const service::Runner& runner, Predicate predicate)
    {
        for (int turns = 0; turns < 100'000; ++turns) {
            drainEvents();
            if (run::isEnded(runner.state().phase) || runner.state().phase == run::RunPhase::Paused
                || runner.state().live.overlay || predicate() || !time.next()) {
                return;
            }
        }
        FAIL() << "the run goes in a circle";
    }
    void drive(const service::Runner& runner)
    {
        drive(runner, [] { return false; });
    }

    procedure::Plan plan = cmPlan(3);
    ManualTime time;
    ModelPlatform platform{plan, time};
    MemoryJournal journal;
};

} // namespace quorate::test
