// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/Machine.h"

namespace quorate::simulate {

/// Holds a run to the rule for checks that begin during a stabilisation: they clear their host only
/// if they are recent, and no action, pause, resume or unhealthy node came between.
class EarlyCheckRule {
public:
    /// Call it after each event.
    [[nodiscard]] bool isBrokenBy(const run::RunState& state,
                                  const std::vector<run::Effect>& effects, TimePoint now);
    /// Whether such checks of the node have begun, and have not been repeated at its turn.
    [[nodiscard]] bool hasAsked(const NodeId& node) const { return m_node == node; }

private:
    std::optional<NodeId> m_node;
    TimePoint m_askedAt;
    bool m_isVoid = false;
};

} // namespace quorate::simulate
