// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/detail/Flow.h"

namespace quorate::run::detail {

/// The wait for a complete round of polls.
[[nodiscard]] Wait polling();
/// Pauses the run, unless roles have just moved and the problem may pass by itself.
void pauseOnceSettled(Flow& flow, PauseReason reason, const Text& what);

/// Decides from a new snapshot whether a step's wait is over.
class Waits {
public:
    explicit Waits(Flow& flow)
        : m_flow(flow)
    {}

    void judgeWaitBack();  ///< the node is back and stable
    void judgeWaitReady(); ///< all voters are ready and stable
    void judgeVerify();    ///< a service has stopped

private:
    /// Adds what the end of an outage or a spread needs beyond ready nodes.
    void readSpanEnd(const quorum::Assessment& now, quorum::BackReading& reading) const;
    void releaseNode();
    void pauseForVersion(const NodeRecord& record, bool hasRestarted);

    Flow& m_flow;
    const procedure::Plan& m_plan = m_flow.plan();
    RunState& m_state = m_flow.state();
};

} // namespace quorate::run::detail
