// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/feature/RunRecords.h"
#include "core/service/cluster/ClusterService.h"

namespace quorate::service {

struct Context;

/// A run of another installation of Quorate, as the cluster's hosts have recorded it.
struct OtherRun : platform::StoredRun {
    enum class State {
        Running,
        Stopped, ///< it waits for a person
        HandedOver,
        Silent, ///< its coordinator no longer renews the lease
        Unreadable,
        Missed, ///< scheduled, but it did not start
        Scheduled,
        Ended
    };
    State state = State::Running;
    std::optional<TimePoint> leaseUntil{}; ///< nullopt: it holds no lease

    [[nodiscard]] const RunId& id() const { return record.epoch.run; }
    /// Begun, and not ended.
    [[nodiscard]] bool isUnderWay() const { return state < State::Missed; }
    [[nodiscard]] bool needsPerson() const;
    [[nodiscard]] NodeId ourName(const NodeId& theirs) const;
    [[nodiscard]] Text stateText() const; ///< "Running"
    [[nodiscard]] Text headline() const;  ///< who is doing what
    [[nodiscard]] Text detail() const;    ///< the step, the cause of a stop and pending cleanup
    [[nodiscard]] Text advice() const;
};
[[nodiscard]] QString toString(OtherRun::State state);

/// The unfinished run that matters most; null if there is none.
[[nodiscard]] OtherRunPtr otherRunOf(const ClusterStatus& status);
/// Finds a run by its own ID or that of the run that it continues; null if there is none.
[[nodiscard]] OtherRunPtr otherRunOf(const ClusterStatus& status, const RunId& id);

} // namespace quorate::service
