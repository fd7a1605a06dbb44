// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/recovery/Remedies.h"

namespace quorate::service {

/// The one problem that an operator should deal with first.
struct Trouble {
    Text title{};
    Text quote{};  ///< what the node itself reports; may be empty
    NodeId node{}; ///< empty: the cluster as a whole
};

/// A split brain, or else the problem that the first of `ways` deals with.
[[nodiscard]] std::optional<Trouble> mainTrouble(const ClusterStatus& status,
                                                 const std::vector<WayOut>& ways);
/// Whether a run or an action, ours or a colleague's, has caused all that is wrong on purpose.
[[nodiscard]] bool isExplainedByWork(const ClusterService& cluster, const RunService& runs,
                                     TimePoint now);

} // namespace quorate::service
