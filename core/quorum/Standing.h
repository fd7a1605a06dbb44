// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/quorum/Quorum.h"

#include <cstdint>
#include <vector>

namespace quorate::quorum {

/// Whether a node belongs to the cluster according to the voters, whatever the node itself reports.
/// For display only.
enum class Standing : std::uint8_t { Member, Joining, NotMember };

/// Member, unless the voters' responses show otherwise.
[[nodiscard]] Standing standingOf(const ClusterSnapshot& snapshot, const Assessment& assessment,
                                  const NodeRecord& node);

/// The disagreements for display. A removed node lists itself as the only node that it knows, which
/// is no claim to be a member.
[[nodiscard]] std::vector<Disagreement> shownDisagreements(const ClusterSnapshot& snapshot,
                                                           const Assessment& assessment);

} // namespace quorate::quorum
