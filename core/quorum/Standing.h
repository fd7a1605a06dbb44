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

/// A node that has begun to join the cluster, but does not vote yet.
struct Learner {
    NodeId id{};
    QString name{};
    bool isSilent = false; ///< the leader or this computer gets no response from it
    bool isDown = false;   ///< the leader has given up waiting for it
};
/// According to the leader; empty if there is none.
[[nodiscard]] std::vector<Learner> learnersOf(const ClusterSnapshot& snapshot,
                                              const Assessment& assessment);
/// For a learner that is down.
[[nodiscard]] Text failedJoinText(const Learner& learner);
[[nodiscard]] Text failedJoinRemedy();

/// The disagreements for display. A removed node lists itself as the only node that it knows, which
/// is no claim to be a member.
[[nodiscard]] std::vector<Disagreement> shownDisagreements(const ClusterSnapshot& snapshot,
                                                           const Assessment& assessment);

} // namespace quorate::quorum
