// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/ClusterService.h"

namespace quorate::service {

inline constexpr Millis kLostSightAfter = Seconds(5); ///< for an alert; see docs/limits.md

/// A standby counts only while it reaches the owner, as far as its poll says.
[[nodiscard]] bool isSeenToServe(const NodeRecord& node);
[[nodiscard]] Text lostSightHeadline();
/// When any node last responded.
[[nodiscard]] std::optional<TimePoint> lastHeard(const ClusterSnapshot& snapshot);

/// The nodes that respond, if none of them serves and the others have been silent for so long.
[[nodiscard]] QStringList respondersInOutage(const ClusterStatus& status,
                                             Millis silentFor = kLostSightAfter);

} // namespace quorate::service
