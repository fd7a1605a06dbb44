// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/run/detail/Silence.h"

#include "core/run/detail/Progress.h"
#include "core/run/detail/Timing.h"

#include <algorithm>

namespace quorate::run::detail {
namespace {

/// A node without a shell is polled through its service, and a person may do anything.
bool maySilenceHost(const procedure::PlanStep& step)
{
    const act::Command* command = commandIn(step.act);
    return effectsOf(step).reboots || step.kind == procedure::StepKind::Manual
           || step.span == procedure::Span::Spread
           || (command != nullptr
                   ? step.takesVoterAway && (!command->isJob || !command->host.isEmpty())
                   : step.act && std::holds_alternative<act::Shutdown>(*step.act));
}

bool isSilenceExpected(const procedure::Plan& plan, const RunState& state, const NodeRecord& record)
{
    const Turn& turn = turnOfNode(state, record.id);
    const bool wasBack = record.last && record.last->self.state == NodeState::Ready
                         && turn.stage == Stage::WaitBack && !turn.bootIdBeforeReboot.isEmpty()
                         && record.last->self.bootId != turn.bootIdBeforeReboot;
    return !wasBack && std::ranges::any_of(stepsOfHold(plan, state, record.id), [&](int index) {
        return progressAt(state, index).attempts > 0 && maySilenceHost(stepAt(plan, index));
    });
}

} // namespace

std::vector<NodeId> silentWithoutCause(const procedure::Plan& plan, const RunState& state,
                                       TimePoint now)
{
    std::vector<NodeId> nodes;
    for (const NodeRecord& record : state.live.snapshot->nodes) {
        if (!isHeld(state, record.id) || isInService(state, record.id)) {
            continue;
        }
        const bool isSilent = record.error && !record.isUnknown()
                              && now - record.failingSince.value_or(now) >= kUnplannedSilence;
        if (std::ranges::count(state.watch.silent, record.id) > 0
            || (isSilent && !isSilenceExpected(plan, state, record))) {
            nodes.push_back(record.id);
        }
    }
    return nodes;
}

} // namespace quorate::run::detail
