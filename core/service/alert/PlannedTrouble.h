// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/ClusterService.h"
#include "core/service/run/RunService.h"

// Tells the trouble that Quorate's own work causes from trouble that needs a person.
namespace quorate::service {

/// quorum::respondersInOutage for the time of this status.
[[nodiscard]] QStringList respondersInOutage(const ClusterStatus& status);
/// Whether we are taking out the cluster's only voter ourselves. That outage raises no alarm.
[[nodiscard]] bool isOutByUs(const ClusterService& service, const RunService& runs);
/// Whether a reboot, or another act of ours that stops a voter, is in progress.
[[nodiscard]] bool isTakingVoterAway(const ClusterService& service);
/// Whether the run moves the leading role, or has just done so. Replicas then need a moment to
/// follow.
[[nodiscard]] bool isSwitchingOver(const run::RunView& view, TimePoint now);
/// Whether our own run or act explains all that is wrong with the service.
[[nodiscard]] bool isPlannedTrouble(const ClusterService& service, const RunService& runs,
                                    TimePoint now);

} // namespace quorate::service
