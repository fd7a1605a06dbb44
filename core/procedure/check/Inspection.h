// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/check/Checks.h"

namespace quorate::procedure {

/// Asks whether a node can come back from some acts, or whether it has.
struct InspectionRequest {
    enum class Moment : std::uint8_t { Before, After };
    NodeId node{};
    Moment moment = Moment::Before;
    std::vector<Act> acts{};     ///< still to be done on the node, or just done
    Variables variables{};       ///< the package and the target version, if any
    QString only{};              ///< the ID of the one check to run; empty: all that are due
    std::vector<NodeId> batch{}; ///< the nodes that leave together, this one included; or empty
    bool isRepeat = false;       ///< the node has passed recently, so lasting checks are left out
    bool operator==(const InspectionRequest&) const = default;
};

struct Inspection {
    std::vector<CheckResult> checks{};
    /// The host's lasting services, listening ports and mounts: "pgbouncer.service", "tcp/6432",
    /// "/srv/data". nullopt: they cannot be listed.
    std::optional<QStringList> inventory{};
    bool operator==(const Inspection&) const = default;
};

} // namespace quorate::procedure
