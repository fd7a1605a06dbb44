// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/quorum/Reading.h"

namespace quorate::quorum {

inline constexpr QLatin1String kNotReady("not-ready");
inline constexpr QLatin1String kNotServing("not-serving");
inline constexpr QLatin1String kPartition("partition");
inline constexpr QLatin1String kNoOwner("no-owner");
inline constexpr QLatin1String kTwoOwners("two-owners");
inline constexpr QLatin1String kDiverged("diverged");
inline constexpr QLatin1String kNoSuccessor("no-successor");
inline constexpr QLatin1String kNodeError("node-error");
inline constexpr QLatin1String kNotInstalled("not-installed");
/// From a definition: a node goes on without the store that coordinates the cluster.
inline constexpr QLatin1String kStoreUnreachable("store-unreachable");
/// No responding node serves, and the others are silent. Users are assumed not to be served.
inline constexpr QLatin1String kLostSight("lost-sight");

[[nodiscard]] QString toString(ServiceLevel level); ///< "not-serving"

[[nodiscard]] bool hasProblem(const Assessment& assessment, QLatin1String id);

/// The worse of quorum and service, for colours and exit codes. Lost: users are not served.
[[nodiscard]] ClusterState overallState(const Assessment& assessment);
/// No host has the product, so there is no quorum to lose and nothing to recover.
[[nodiscard]] bool isNotInstalled(const Assessment& assessment);
[[nodiscard]] bool hasLostQuorum(const Assessment& assessment);
/// "Operational", "Degraded", "Not serving", "Quorum lost".
[[nodiscard]] Text verdictWord(const Assessment& assessment);

/// Whether this problem or check is part of the quorum rule, which no operator can override.
[[nodiscard]] bool isQuorumRule(const QString& id);
[[nodiscard]] Policy withOverrides(Policy policy, const QStringList& overrides);

/// Whether the cluster has a problem that the policy repairs.
[[nodiscard]] bool isUnderRepair(const Assessment& assessment, const Policy& policy);
[[nodiscard]] bool toleratesErrors(const Policy& policy);
/// The problems that the policy does not repair, apart from "not-ready" and "node-error", which
/// have checks of their own, and "lost-sight", which only sums up others.
[[nodiscard]] std::vector<Problem> openProblems(const Assessment& assessment, const Policy& policy);

/// Whether one node reaches another, according to its `peers`.
[[nodiscard]] std::optional<bool> reaches(const Observation& from, const NodeRecord& peer);

} // namespace quorate::quorum
