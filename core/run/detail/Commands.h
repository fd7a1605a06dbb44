// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/detail/Flow.h"

namespace quorate::run::detail {

/// What a person tells a run to do.
class Commands {
public:
    explicit Commands(Flow& flow)
        : m_flow(flow)
    {}

    bool takeUp(); ///< after an interruption; false: the run is not under way
    bool obey(const event::Commanded& commanded); ///< false: the command is not offered

private:
    void resumeCommanded();
    void cancelCommanded();
    void cancelAtWork();
    void skipCommanded(const QString& by);

    Flow& m_flow;
    const procedure::Plan& m_plan = m_flow.plan();
    RunState& m_state = m_flow.state();
};

} // namespace quorate::run::detail
