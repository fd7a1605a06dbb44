// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/ClusterService.h"
#include "core/service/run/RunService.h"

namespace quorate::service {

/// Whether users are served, and how many failures the cluster survives. The counts behind it are
/// in Assessment::sentence.
struct Headline {
    quorum::ClusterState state = quorum::ClusterState::Unknown;
    Text head{}; ///< "Accepting writes on db-1"
    Text rest{}; ///< "Survives one failure."
    [[nodiscard]] Text text() const { return Text::sentences({head, rest}); }
};

/// `active` is the cluster's active run, if it has one.
[[nodiscard]] Headline headlineOf(const ClusterStatus& status, const RunViewPtr& active = {});
/// "Users are served", or that they are not, or that it is unknown.
[[nodiscard]] Text serviceText(const ClusterStatus& status);
[[nodiscard]] Text survivalText(int failures); ///< at least one

[[nodiscard]] RunViewPtr activeRunOf(const RunService& runs, const ClusterStatus& status);
/// The voter that the run has taken, from its quorum check until it is verified to be back. It may
/// still be ready, or its last status may say so.
[[nodiscard]] std::optional<NodeId> voterTakenBy(const RunViewPtr& view,
                                                 const ClusterStatus& status);

} // namespace quorate::service
