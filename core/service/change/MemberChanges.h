// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/quorum/Membership.h"
#include "core/service/cluster/ClusterService.h"

namespace quorate::service {

/// A membership change: one node leaves, one joins, or the newcomer replaces the one that leaves.
struct MemberWish {
    std::optional<NodeId> leaving{};
    std::optional<quorum::Candidate> newcomer{};
    std::optional<quorum::MemberCheck> certificate{}; ///< see withCertificateCheck
};

/// Adds whether the cluster's certificate covers the newcomer. The check only warns, and a
/// certificate that cannot be read is no error.
[[nodiscard]] Async<MemberWish> withCertificateCheck(ClusterService& cluster, MemberWish wish);

/// Based on the cluster's state in `status`.
[[nodiscard]] quorum::MemberForecast forecastOf(const MemberWish& wish,
                                                const ClusterStatus& status);
/// Removes first, then joins. Before each step, the forecast is recomputed from a fresh status. A
/// refusal ends the change and leaves an intact cluster with different members.
[[nodiscard]] Change changeMembers(const MemberWish& wish, ClusterService& cluster);

/// How a newcomer differs from the members, and the change that fixes it.
struct NewcomerCheck {
    quorum::Candidate newcomer{}; ///< as the cluster reports it now, with its `difference`
    Change fix{};                 ///< no steps: Quorate cannot fix it
};
/// Signs in to the newcomer and compares it with a ready member. `keepIn`: see removeActivations.
[[nodiscard]] Async<NewcomerCheck> checkNewcomer(ClusterService& cluster, const NodeId& newcomer,
                                                 const QString& keepIn);

} // namespace quorate::service
