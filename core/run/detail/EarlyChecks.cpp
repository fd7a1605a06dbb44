// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/run/detail/EarlyChecks.h"

#include "core/quorum/Service.h"
#include "core/run/HostChecks.h"
#include "core/run/detail/Spans.h"
#include "core/run/detail/Timing.h"

#include <algorithm>
#include <utility>

namespace quorate::run::detail {
namespace {

bool areAllHealthy(Flow& flow)
{
    const RunState& state = flow.state();
    const auto isHealthy = [&state](const NodeRecord& node) {
        return node.address.isEmpty() || isInService(state, node.id);
    };
    return std::ranges::all_of(state.live.snapshot->nodes, isHealthy)
           && quorum::openProblems(quorum::findFaults(flow.reading()), flow.policy()).empty();
}

/// Null if the node has never answered.
const NodeSelf* lastReportOf(const RunState& state, const NodeId& node)
{
    const NodeRecord* record = state.live.snapshot->node(node);
    return record != nullptr && record->last ? &record->last->self : nullptr;
}

/// The index of the next step that is expected to act, or else the number of steps.
int nextAction(const procedure::Plan& plan, const RunState& state)
{
    int index = state.current + 1;
    for (; index < std::ssize(plan.steps); ++index) {
        const procedure::PlanStep& step = stepAt(plan, index);
        const NodeSelf* self = lastReportOf(state, step.node.value_or(NodeId{}));
        const bool leads = self != nullptr && self->leader;
        const bool isSkipped = step.when == procedure::When::Leader && !leads;
        if (step.act && !isSkipped) {
            break;
        }
    }
    return index;
}

} // namespace

void checkNextHostEarly(Flow& flow)
{
    RunState& state = flow.state();
    const procedure::Plan& plan = flow.plan();
    std::optional<EarlyCheck>& early = state.watch.early;
    const std::optional<TimePoint> dueAt = earlyCheckAt(plan, state);
    const bool hasBegun = early && early->serial == state.serial && !early->hasLapsed;
    if (!dueAt || flow.now() < *dueAt || hasBegun || (early && !early->isAnswered)
        || state.pauseWished || !areAllHealthy(flow)) {
        return;
    }
    const int next = nextAction(plan, state);
    if (next == std::ssize(plan.steps)) {
        return;
    }
    // The checks before a reboot include the quorum of the host's other clusters, which has to be
    // fresh. An outage checks all of its hosts together.
    const procedure::PlanStep& step = stepAt(plan, next);
    const NodeId node = step.node.value_or(NodeId{});
    const NodeSelf* self = lastReportOf(state, node);
    const auto host = state.watch.hosts.find(node);
    const bool isCleared = host != state.watch.hosts.end() && host->second.clearedAt >= 0;
    if (self == nullptr || isCleared || step.node == flow.step().node || step.batch != 0
        || step.span != procedure::Span::None || effectsOf(step).reboots
        || disturbedBy(plan, next) != std::vector{node}) {
        return;
    }
    early = EarlyCheck{.request = inspectionFrom(plan, node, next),
                       .serial = state.serial,
                       .askedAt = flow.now(),
                       .bootId = self->bootId};
    flow.touch();
    flow.request(effect::Inspect{early->request, early->serial, Millis(0)});
}

void noteLapse(Flow& flow)
{
    RunState& state = flow.state();
    std::optional<EarlyCheck>& early = state.watch.early;
    if (!early || early->hasLapsed) {
        return;
    }
    const NodeSelf* self = lastReportOf(state, early->request.node);
    const bool isSameBoot = self != nullptr && self->bootId == early->bootId;
    const bool stabilisesAnew = state.serial == early->serial && !state.live.memory.back.greenSince;
    if (!isSameBoot || stabilisesAnew || !areAllHealthy(flow)) {
        early->hasLapsed = true;
        flow.touch();
    }
}

bool takeEarlyAnswer(Flow& flow, const event::Inspected& inspected)
{
    RunState& state = flow.state();
    std::optional<EarlyCheck>& early = state.watch.early;
    if (!early || early->serial != inspected.serial || early->isAnswered || state.live.overlay
        || isEnded(state.phase)) {
        return false;
    }
    early->isAnswered = true;
    if (inspected.answer
        && std::ranges::none_of(inspected.answer->checks, &procedure::CheckResult::blocks)) {
        early->passed = *inspected.answer;
    }
    flow.touch();
    return true;
}

std::optional<procedure::Inspection> takeEarlyResult(Flow& flow, const NodeId& node)
{
    const auto early = std::exchange(flow.state().watch.early, std::nullopt);
    if (!early || effectsOf(flow.step()).reboots
        || early->request != inspectionFrom(flow.plan(), node, flow.state().current)) {
        return std::nullopt;
    }
    const bool isFresh = !early->hasLapsed && flow.now() - early->askedAt <= kEarlyCheckAgeMax;
    return isFresh || !flow.guards().earlyFresh ? early->passed : std::nullopt;
}

} // namespace quorate::run::detail
