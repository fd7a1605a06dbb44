// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/store/Incident.h"

#include <optional>
#include <vector>

namespace quorate::service {

/// The period from when a node or a whole cluster left its good state until it was back.
struct Outage {
    ClusterId cluster{};
    QString name{}; ///< of the node; empty: the cluster as a whole
    TimePoint start{};
    std::optional<TimePoint> end{}; ///< nullopt: ongoing
    QString state{};                ///< the worst state reached
    Text seenBy{};
    Text plannedBy{}; ///< empty: unplanned
    /// The earliest it can have begun, if we were not watching. nullopt: it began at `start`.
    std::optional<TimePoint> notBefore{};
    Millis unmonitored{0};     ///< after `start`
    bool hasKnownStart = true; ///< false: the records begin during the outage
    [[nodiscard]] bool isOfCluster() const { return name.isEmpty(); }
    bool operator==(const Outage&) const = default;
};
/// Starts, updates or ends the ongoing outage.
void followOutage(std::optional<Outage>& outage, const store::Incident& incident);
/// Sorted by start time. `incidents` must be oldest first.
[[nodiscard]] std::vector<Outage> outagesOf(const std::vector<store::Incident>& incidents);
/// "node-2 was down for 12 min (reported by node-1 and node-3)".
[[nodiscard]] Text textOf(const Outage& outage, TimePoint now);
/// A node's stored state (Incident::to, LastKnown::state) for display: "not ready".
[[nodiscard]] Text storedStateName(const QString& state);

} // namespace quorate::service
