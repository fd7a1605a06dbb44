// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/Machine.h"

#include <set>

namespace quorate::service {

/// When a run next polls a node that last responded or failed at `answeredAt`. A step that needs
/// fresh responses does not wait for this.
[[nodiscard]] TimePoint nextPollAt(const procedure::Plan& made, const run::RunState& state,
                                   const NodeRecord& node, TimePoint answeredAt);

/// Whether the step that has asked for fresh responses needs one from this node.
[[nodiscard]] bool needsFreshPoll(const procedure::Plan& made, const run::RunState& state,
                                  const NodeId& node, TimePoint askedAt = {});

/// The pause before a run asks about its operation again; at most `usual`.
[[nodiscard]] Millis pauseBeforeFollowing(const procedure::Plan& plan, const run::RunState& state,
                                          Millis usual, TimePoint now);

/// The hosts of a large cluster that do not vote, and that no step waits for. They get only routine
/// polls between those that a step asks for.
class Bystanders {
public:
    Bystanders(const procedure::Plan& made, const run::RunState& state);
    /// A time in the past for any other node.
    [[nodiscard]] TimePoint restsUntil(const NodeRecord& node) const;

private:
    Millis m_interval{0};
    std::set<NodeId> m_awaited;
};

} // namespace quorate::service
