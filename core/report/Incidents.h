// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/report/Report.h"
#include "core/run/Machine.h"

#include <set>

namespace quorate::report::detail {

/// Finds the incidents of a run while its journal is replayed.
class IncidentFinder {
public:
    void after(const procedure::Plan& plan, const run::RunEvent& happened,
               const run::RunState& state);
    /// Oldest first. `view` is that of the last state.
    [[nodiscard]] std::vector<Incident> finish(const run::RunView& view, TimePoint now) const;

private:
    /// The time since a node was last in service.
    struct Absence {
        TimePoint from{};
        std::optional<TimePoint> silentSince{};
        Millis silence{0}; ///< before `silentSince`
        bool isUnplanned = false;
        bool isInherited = false; ///< it began before the take-over

        [[nodiscard]] Incident until(const NodeId& node, TimePoint end, bool isOver,
                                     const std::vector<run::Gap>& gaps) const;
    };
    void watchNode(const procedure::Plan& plan, const run::RunState& state, const NodeRecord& node,
                   TimePoint at);
    void watchOnlyVoter(const procedure::Plan& plan, const run::RunState& state, TimePoint at);
    void watchStops(const run::RunState& state, TimePoint at);

    std::vector<Incident> m_ended;
    std::set<NodeId> m_seenInService;
    bool m_inheritsAbsences = false;
    std::map<NodeId, Absence> m_absent;
    std::optional<Incident> m_stop;
    std::vector<run::Gap> m_plannedOutages; ///< while the run had the only voter out
    bool m_isOnlyVoterOut = false;
    std::optional<TimePoint> m_runningAt; ///< the previous event, if the run was at work after it
    TimePoint m_observedAt;
    TimePoint m_absentUntil; ///< how far the journal vouches for `m_absent`
};

/// Empty if the run has no gaps.
[[nodiscard]] QString unmonitoredText(const run::RunView& view, TimePoint now);

/// "host-3 was out of service for 2 min 16 s from 2026-11-21 10:04:05 UTC."
[[nodiscard]] QString sentenceOf(const Incident& incident);

} // namespace quorate::report::detail
