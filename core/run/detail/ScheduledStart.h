// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/detail/Flow.h"

namespace quorate::run::detail {

/// A run from when it is scheduled until it begins. It asks nothing of the cluster before it is
/// due. Then it is admitted again, and takes the lease.
class ScheduledStart {
public:
    explicit ScheduledStart(Flow& flow)
        : m_flow(flow)
        , m_state(flow.state())
    {}
    /// True if the run is now scheduled, because its window has not opened.
    bool defers(const event::Started& started);
    /// Whether the event was accepted; nullopt if it is left to Engine.
    std::optional<bool> take(const EventBody& body);

private:
    void wait();
    void advance();
    void stop(PauseReason reason, const Text& what, std::optional<Error> error = {});
    void retryOrStop(const Error& error);
    void judge(const std::vector<procedure::CheckResult>& checks);
    bool obey(const event::Commanded& commanded);
    [[nodiscard]] Attention unattended() const;
    [[nodiscard]] bool isMissed() const;
    [[nodiscard]] Text missedText() const;

    Flow& m_flow;
    RunState& m_state;
};

[[nodiscard]] std::optional<TimePoint> scheduleWakeAt(const RunState& state);

} // namespace quorate::run::detail
