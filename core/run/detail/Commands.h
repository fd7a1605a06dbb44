// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/Queries.h"
#include "core/run/detail/Flow.h"

namespace quorate::run::detail {

/// Handles the operator's commands to a run.
class Commands {
public:
    explicit Commands(Flow& flow)
        : m_flow(flow)
    {}

    bool takeUp(); ///< resumes after an interruption; false: the run is not in progress
    bool obey(const event::Commanded& commanded); ///< false: the command is not offered
    void letGo();                                 ///< shows the run as having no coordinator
    /// Ends a run that the hosts refuse with kTakenOver.
    bool giveWay(const Error& refusal);

private:
    void resumeCommanded();
    void cancelCommanded();
    void cancelAtWork();
    void noteFailure();
    void abandonTurn();
    void endNow(bool isReplaced);
    void confirmCommanded(const event::Commanded& commanded);
    void skipCommanded(const QString& by);

    Flow& m_flow;
    const procedure::Plan& m_plan = m_flow.plan();
    RunState& m_state = m_flow.state();
};

} // namespace quorate::run::detail
