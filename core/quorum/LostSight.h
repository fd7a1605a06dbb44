// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/quorum/Quorum.h"

namespace quorate::quorum {

inline constexpr Millis kLostSightAfter = Seconds(5); ///< for an alert; see docs/limits.md

/// A standby counts only while it reaches the owner, as far as its poll says.
[[nodiscard]] bool isSeenToServe(const NodeRecord& node);
[[nodiscard]] Text lostSightHeadline(); ///< the text of the problem kLostSight
/// When any node last responded.
[[nodiscard]] std::optional<TimePoint> lastHeard(const ClusterSnapshot& snapshot);

/// The nodes that respond, if none of them serves and the others fell silent by `silentBy`.
[[nodiscard]] QStringList respondersInOutage(const ClusterSnapshot& snapshot,
                                             const Assessment& assessment, TimePoint silentBy);

} // namespace quorate::quorum
