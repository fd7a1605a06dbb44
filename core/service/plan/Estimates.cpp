// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/plan/Estimates.h"

#include "core/procedure/Duration.h"
#include "core/procedure/plan/Planner.h"
#include "core/run/Replay.h"
#include "core/store/RunIndex.h"

#include <algorithm>

namespace quorate::service {
namespace {

constexpr int kEstimatedRunsMax = 3; ///< the journal of each must be replayed

using Timings = std::map<QString, std::vector<Millis>>;

void addTimings(const procedure::Plan& plan, const run::RunState& state, Timings& timings)
{
    for (std::size_t at = 0; at < plan.steps.size(); ++at) {
        const run::StepProgress& step = state.steps[at];
        if (step.state == run::StepState::Done && step.attempts <= 1
            && step.startedAt >= state.startedAt && step.endedAt) {
            // The first step may have waited for the window to open.
            TimePoint start =
                std::max(*step.startedAt, plan.window.earliestStart.value_or(*step.startedAt));
            if (at > 0) { // a parallel job adds only the time by which it outlasts the previous one
                start = std::max(start, state.steps[at - 1].endedAt.value_or(start));
            }
            const procedure::PlanStep* before = at == 0 ? nullptr : &plan.steps[at - 1];
            timings[procedure::estimateKey(plan.steps[at], before)].push_back(
                std::clamp<Millis>(std::chrono::ceil<Seconds>(*step.endedAt - start), Seconds(1),
                                   procedure::kDurationMax));
        }
    }
}

} // namespace

procedure::Estimates estimatesFor(store::Runs& runs, const ClusterId& cluster,
                                  const procedure::Procedure& procedure)
{
    Timings timings;
    const auto latest = runs.index().ids({.clusters = std::vector{cluster},
                                          .procedure = procedure.id,
                                          .onlySucceeded = true,
                                          .limit = kEstimatedRunsMax});
    for (const RunId& id : latest.value_or(std::vector<RunId>())) {
        const auto plan = runs.run(id).and_then([](const store::RunRow& row) {
            return procedure::planFromYaml(row.planYaml, row.id.value);
        });
        if (!plan) {
            continue;
        }
        const auto state =
            runs.read(id).and_then([&](const std::vector<run::JournalRecord>& records) {
                return run::replay(*plan, id, records);
            });
        if (state) {
            addTimings(run::planOf(*plan, *state), *state, timings);
        }
    }
    procedure::Estimates estimates;
    for (auto& [step, times] : timings) {
        std::ranges::sort(times);
        estimates[step] = times[times.size() / 2];
    }
    return estimates;
}

} // namespace quorate::service
