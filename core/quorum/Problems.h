// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/quorum/Evidence.h"
#include "core/quorum/Service.h"

namespace quorate::quorum::detail {

/// Unlike a partition, this is not part of the quorum rule.
inline constexpr QLatin1String kPeerUnreachable("peer-unreachable");

/// `a` needs its counts, verdicts and disagreements.
[[nodiscard]] ServiceVerdict judgeService(const Evidence& evidence, const Assessment& a);

/// The names by which `peers` may refer to this node.
[[nodiscard]] QStringList peerKeysOf(const NodeRecord& node);

/// Whether a node has proved that it serves, although it reports kStoreUnreachable or the store's
/// members have no majority.
[[nodiscard]] bool servesWithoutStore(const Evidence& evidence, const Assessment& a);

/// Whether the node could become an owner, and would then serve.
[[nodiscard]] bool canSucceed(const Evidence& evidence, const Observation& answer);
/// Why no ready node can take over from this one. Empty if one can, or if it owns nothing.
[[nodiscard]] Text whyNoSuccessor(const Evidence& evidence, const Observation& owner);

} // namespace quorate::quorum::detail
