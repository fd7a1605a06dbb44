// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/store/Activity.h"

#include <optional>
#include <vector>

namespace quorate::service {

/// After this long without an assessment, Quorate was not monitoring. Source: docs/limits.md.
inline constexpr Millis kUnobservedMax = Seconds(20);
/// How often an unchanged state is saved, and so how precisely its end is known after a crash.
inline constexpr Millis kHistoryInterval = std::chrono::minutes(5);

[[nodiscard]] store::HistoryPoint gapAfter(TimePoint observedAt);
/// False if the point begins a gap, in which Quorate was not running or the computer was asleep.
[[nodiscard]] bool isMonitored(const store::HistoryPoint& point);
/// False in a gap, and while too few nodes responded.
[[nodiscard]] bool hasKnownVoters(const store::HistoryPoint& point);

/// Records a cluster's ready voters. Each point holds until the next, so every gap gets a point.
class HistoryKeeper final {
public:
    HistoryKeeper(store::Activity& store, ClusterId cluster, TimePoint now);
    ~HistoryKeeper();
    Q_DISABLE_COPY_MOVE(HistoryKeeper)

    /// Call every few seconds. `polledAt` is the time of the oldest poll that the point rests on,
    /// and is not set while a node has not been polled. `awakeSince` is as in Clock.
    void observe(const store::HistoryPoint& point, std::optional<TimePoint> polledAt,
                 TimePoint awakeSince);
    /// The last 24 hours, oldest first.
    [[nodiscard]] const std::vector<store::HistoryPoint>& points() const { return m_points; }

private:
    void add(const store::HistoryPoint& point);

    store::Activity& m_store;
    ClusterId m_cluster;
    std::vector<store::HistoryPoint> m_points;
    std::optional<TimePoint> m_observedAt; ///< not set during a gap
};

} // namespace quorate::service
