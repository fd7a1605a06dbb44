// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/progress/TimeLeft.h"

#include <algorithm>
#include <map>
#include <tuple>

namespace quorate::service {
namespace {

/// What the copies of one step on several nodes have in common.
using StepLikeness = std::tuple<procedure::StepKind, run::StepPhase, Millis, QString>;

StepLikeness likenessOf(const run::StepView& step)
{
    return {step.kind, step.phase, step.expected, step.command};
}

/// The medians. A step that was repeated, or during which the run paused, has waited for a person.
std::map<StepLikeness, Millis> measuredStepTimes(const run::RunView& view)
{
    std::map<StepLikeness, std::vector<Millis>> times;
    for (const run::StepView& step : view.steps) {
        if (step.state != run::StepState::Done || step.attempts > 1 || !step.startedAt
            || !step.endedAt || (view.pausedAt > step.startedAt && view.pausedAt < step.endedAt)) {
            continue;
        }
        const TimePoint start =
            std::max(*step.startedAt, view.window.earliestStart.value_or(*step.startedAt));
        times[likenessOf(step)].push_back(std::max(Millis(0), Millis(*step.endedAt - start)));
    }
    std::map<StepLikeness, Millis> medians;
    for (auto& [likeness, all] : times) {
        std::ranges::sort(all);
        medians[likeness] = all[all.size() / 2];
    }
    return medians;
}

} // namespace

std::optional<Millis> measuredTimeOf(const run::RunView& view, const run::StepView& step)
{
    const auto times = measuredStepTimes(view);
    const auto found = times.find(likenessOf(step));
    return found == times.end() ? std::nullopt : std::optional(found->second);
}

std::optional<Millis> timeLeftOf(const run::RunView& view, TimePoint now)
{
    if (!view.expectedEnd || *view.expectedEnd <= now) {
        return std::nullopt;
    }
    const auto times = measuredStepTimes(view);
    Millis planned{0};
    Millis measured{0};
    for (const run::StepView& step : view.steps) {
        if (step.endedAt) {
            continue;
        }
        const Millis spent = now - step.busySince.value_or(now);
        const auto found = times.find(likenessOf(step));
        planned += std::max(Millis(0), step.expected - spent);
        measured +=
            std::max(Millis(0), (found == times.end() ? step.expected : found->second) - spent);
    }
    // The forecast knows which steps run side by side, so it is scaled and not summed up again.
    const Millis forecast = *view.expectedEnd - now;
    if (planned == Millis(0) || measured == Millis(0)) {
        return std::max(forecast, measured);
    }
    return std::chrono::round<Millis>(forecast
                                      * (double(measured.count()) / double(planned.count())));
}

} // namespace quorate::service
