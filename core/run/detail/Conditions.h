// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/detail/Flow.h"

namespace quorate::run::detail {

/// Decides whether the current step applies. A fact or value that is missing is never taken as
/// "no": the run pauses.
class Conditions {
public:
    /// `own` is the fresh answer of the step's node, or null.
    Conditions(Flow& flow, const Observation* own)
        : m_flow(flow)
        , m_own(own)
    {}

    /// True when the step is to be carried out now; false when the run waits, or has skipped it.
    [[nodiscard]] bool areMet();

private:
    // Each returns like areMet.
    bool skip(const Text& why);
    bool lacks(const Text& what,
               const Text& whyItWasSkipped); ///< the last argument of `what` is the node
    bool meetsWhen();
    bool isNotOnTarget();
    bool meetsFact(const QString& name, bool wanted);
    bool hasValues();

    Flow& m_flow;
    const Observation* m_own;
    const procedure::Plan& m_plan = m_flow.plan();
    RunState& m_state = m_flow.state();
    const procedure::PlanStep& m_step = m_flow.step();
};

} // namespace quorate::run::detail
