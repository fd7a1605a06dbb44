// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/quorum/Quorum.h"

namespace quorate::quorum {

/// The node without which the service stops, if no other one votes.
[[nodiscard]] std::optional<NodeId> onlyVoter(const ClusterSnapshot& snapshot,
                                              const Assessment& assessment);

} // namespace quorate::quorum
