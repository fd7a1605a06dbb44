// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Clock.h"
#include "core/base/Retry.h"
#include "core/run/Machine.h"

namespace quorate::service {

/// Polls the nodes of one run at the pace of Pace.h, with at most one request to each in flight.
class RunPolls final {
public:
    using Answered = std::function<void(Result<Observation>)>;
    /// Neither `scheduler` nor `observe` may call back after a gap or this object's end.
    struct Options {
        const Clock& clock;
        const procedure::Plan& plan;
        const run::RunState& state;
        Scheduler scheduler;
        std::function<void(const NodeId&, const Answered&)> observe;
        std::function<void(SnapshotPtr)> onObserved;
    };
    RunPolls(Options options, const std::vector<NodeRecord>& nodes);

    /// Polls the nodes from which the current step needs a fresh response.
    void pollNow();
    /// Call when the run's state has changed, as that may change the pace.
    void schedule();
    /// Drops all responses, and what is known of the requests in flight.
    void forget();

private:
    struct NodePoll {
        NodeRecord record;
        bool asking = false;
        bool askAgain = false;
        bool isAwaited = false; ///< by `pollNow`
        int round = 0;          ///< polls scheduled in an older round are ignored
        std::optional<TimePoint> askedAt{};
        std::optional<TimePoint> answeredAt{}; ///< set between two polls
        std::optional<TimePoint> dueAt{};
    };

    void ask(std::size_t index);
    void answered(std::size_t index, TimePoint askedAt, Result<Observation> answer);
    [[nodiscard]] SnapshotPtr snapshot() const;
    void report();
    void reportSoon();

    Options m_run;
    std::vector<NodePoll> m_polls;
    bool m_hasNews = false; ///< responses have been collected, and will be reported soon
};

} // namespace quorate::service
