// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/simulate/EarlyCheckRule.h"

#include <algorithm>

namespace quorate::simulate {
namespace {

/// The engine's constant is not used, so that a change to it is noticed.
constexpr Millis kCheckAgeMax = Seconds(6);

bool showsUnhealthyNode(const SnapshotPtr& snapshot)
{
    return snapshot && std::ranges::any_of(snapshot->nodes, [](const NodeRecord& node) {
               return node.error || (node.last && node.last->self.state != NodeState::Ready);
           });
}

} // namespace

bool EarlyCheckRule::isBrokenBy(const run::RunState& state, const std::vector<run::Effect>& effects,
                                TimePoint now)
{
    bool isBroken = false;
    if (m_node) {
        m_isVoid = m_isVoid || state.phase == run::RunPhase::Paused
                   || state.phase == run::RunPhase::Resuming
                   || showsUnhealthyNode(state.live.snapshot);
        const auto host = state.watch.hosts.find(*m_node);
        if (host != state.watch.hosts.end() && host->second.clearedAt >= 0) {
            isBroken = m_isVoid || now - m_askedAt > kCheckAgeMax;
            m_node.reset();
        }
    }
    for (const run::Effect& effect : effects) {
        m_isVoid = m_isVoid || std::holds_alternative<run::effect::Perform>(effect);
        const auto* inspect = std::get_if<run::effect::Inspect>(&effect);
        if (inspect != nullptr && state.stage == run::Stage::WaitBack && !state.batch.isOpen) {
            m_node = inspect->request.node;
            m_askedAt = now;
            m_isVoid = false;
        } else if (inspect != nullptr && hasAsked(inspect->request.node)) {
            m_node.reset();
        }
    }
    return isBroken;
}

} // namespace quorate::simulate
