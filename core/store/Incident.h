// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Ids.h"
#include "core/base/Text.h"
#include "core/base/Time.h"

namespace quorate::store {

/// A state change of a node or a whole cluster, as this console saw it.
struct Incident {
    ClusterId cluster{};
    TimePoint at{};
    TimePoint knownUntil{}; ///< when `from` was last seen; long before `at` if unwatched
    NodeId node{};          ///< empty: the cluster as a whole
    QString name{};         ///< the node's name at the time
    QString from{};         ///< "ready", "down"; empty: nothing was known
    QString to{};
    Text seenBy{};    ///< "node-1 and node-3", "this computer"
    Text plannedBy{}; ///< what we had ordered: "Reboot"; empty: unplanned
    bool operator==(const Incident&) const = default;
};

/// The last known state of a node or a whole cluster, for when it is unreachable.
struct LastKnown {
    ClusterId cluster{};
    NodeId node{}; ///< empty: the cluster as a whole
    QString name{};
    QString state{};
    QString version{};
    TimePoint at{};
    bool operator==(const LastKnown&) const = default;
};

} // namespace quorate::store
