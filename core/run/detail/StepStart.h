// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/Queries.h"
#include "core/run/detail/Flow.h"

namespace quorate::run::detail {

/// Decides from a fresh snapshot whether the current step may start: its condition, the checks, the
/// gate and the lease. Every act of a run is sent from here.
class StepStart {
public:
    explicit StepStart(Flow& flow)
        : m_flow(flow)
    {}

    void judgeLook();

private:
    void judgeStep();
    const Observation* freshOwn() const;
    bool waitsForWindow();
    bool fitsWindow();
    bool mayBeginOutage();
    bool pausesAtNoReturn();
    [[nodiscard]] bool isOutdated();
    [[nodiscard]] bool isDrainUndone(const Observation& own) const;
    void judgeGate();
    bool mayLeave(Text* sentence);
    bool isStagedAsPlanned(const Observation& own);
    void prepareAct();
    void send();

    Flow& m_flow;
    const procedure::Plan& m_plan = m_flow.plan();
    RunState& m_state = m_flow.state();
};

} // namespace quorate::run::detail
