// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/Context.h"
#include "core/service/cluster/ClusterService.h"

namespace quorate::service {

/// This computer's unfinished run on a cluster.
struct OwnRun {
    RunId id{};
    bool isMoving = false; ///< a process drives it, and it is not paused
};
[[nodiscard]] std::optional<OwnRun> ownRunOf(const Context& context, const ClusterId& cluster);

/// Which unfinished runs a change can go along with.
struct Tolerance {
    bool ownStopped = false;   ///< a repair ends that run, and a backup does it no harm
    bool otherStopped = false; ///< a colleague's run that waits for a person
    bool other = false;        ///< any run of a colleague, because the caller judges that itself
};

/// Why the cluster cannot be changed now: Precondition "read-only" or "run-active".
[[nodiscard]] std::optional<Error>
obstacleTo(const ClusterStatus& status, const std::optional<OwnRun>& own, Tolerance tolerates = {});

} // namespace quorate::service
