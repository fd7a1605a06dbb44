// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/Plan.h"

namespace quorate::procedure {

/// The ID of the plan's notice about it.
inline constexpr QLatin1String kNoReturnNotice("point-of-no-return");

/// Flags the step that `point` describes. A plan without any such step does not pause.
void markNoReturn(Plan& plan, const NoReturn& point);
/// The first step that cannot be reverted; null if there is none.
[[nodiscard]] const PlanStep* noReturnStep(const Plan& plan);
/// Whether nodes that report `versions` can no longer go back to `former`.
[[nodiscard]] bool isPastNoReturn(const NoReturn& point, const std::map<NodeId, Version>& versions,
                                  const Version& former);
/// Precondition "past-no-return".
[[nodiscard]] Error noReturnError(const NoReturn& point);
/// Whether every node that an upgrade covers responds, and says that it does not serve.
[[nodiscard]] bool needsOfflineRollback(const ClusterSnapshot& snapshot);

} // namespace quorate::procedure
