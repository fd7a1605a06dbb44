// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/detail/Flow.h"

namespace quorate::run::detail {

/// Processes one event. Handles cluster responses and timeouts itself, and delegates snapshots and
/// commands to StepStart, Waits and Commands.
class Engine {
public:
    explicit Engine(Flow& flow)
        : m_flow(flow)
    {}

    Reaction run(const RunEvent& occurred);

private:
    // Each returns false if the event is not expected.
    bool dispatch(const EventBody& body);
    bool handle(const event::Started& started);
    bool handle(const event::Observed& observed);
    bool handle(const event::Performed& performed);
    bool handle(const event::Followed& followed);
    bool handle(const event::Probed& probed);
    bool handle(const event::Inspected& inspected);
    bool handle(const event::Sampled& sampled);
    bool handle(const event::LeaseAnswered& answered);
    bool handle(const event::LeaseReleased& released);
    bool handle(const event::Woke& woke);
    bool handle(const event::Interrupted& interrupted);
    bool handle(const event::JournalFailed& failed);
    bool handle(const event::Resumed& resumed);
    bool handle(const event::Commanded& commanded);

    bool isWaitedFor(int serial, Stage stage) const;
    void judgePoll();
    void countVoters();
    bool pausesForHostKey();
    bool pausesForConnection();
    void renewLeaseIfDue();

    Flow& m_flow;
    const procedure::Plan& m_plan = m_flow.plan();
    RunState& m_state = m_flow.state();
};

} // namespace quorate::run::detail
