// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/quorum/NodeLabel.h"
#include "core/service/cluster/ClusterRegistry.h"
#include "core/service/cluster/ClusterService.h"
#include "core/service/progress/Headline.h"
#include "ui/common/theme/Glyph.h"
#include "ui/common/theme/Tokens.h"
#include "ui/common/widget/QuorumBanner.h"

#include <vector>

namespace quorate::ui {

/// A state as shape, colour and word; never one of them alone.
struct StateMark {
    Glyph glyph = Glyph::Ring;
    Tone tone = Tone::Unknown;
    QString word;
    bool operator==(const StateMark&) const = default;
};

/// The cluster's display name. Includes its address if another known cluster has the same name.
[[nodiscard]] QString clusterName(service::ClusterRegistry& clusters,
                                  const ClusterIdentity& identity);
[[nodiscard]] QString removedClusterName(const QString& name); ///< "edge (removed)"
[[nodiscard]] StateMark markOf(const quorum::Assessment& assessment);
[[nodiscard]] StateMark markOf(const quorum::NodeLabel& label);
/// "✓ Ready", "⟳ Updating", "◌ Unreachable", "✕ Down": what we know, and how.
[[nodiscard]] StateMark markOf(const NodeRecord& record, const quorum::VoterVerdict* verdict,
                               quorum::Standing standing = quorum::Standing::Member);

[[nodiscard]] bool usesSsh(const ClusterIdentity& identity);
/// False for hosts whose system definition does not say how they see each other.
[[nodiscard]] bool reportsPeers(const ClusterSnapshot& snapshot);
/// "leader", or the system's own word for it: "primary".
[[nodiscard]] QString leaderWord(const AvailabilityRules& rules);
[[nodiscard]] QString roleWord(const QString& role); ///< translated if a shipped system has it
/// Whether the error lasts until the user reconnects a cluster over SSH.
[[nodiscard]] bool needsReconnect(const Error& error);
[[nodiscard]] StateMark markOf(Environment environment); ///< for the tag
/// "tolerates 1", "4 min old", "no quorum", "sign in": the right-hand caption of the cluster list.
[[nodiscard]] QString captionOf(const service::ClusterStatus& status, TimePoint now);
/// The quorum sentence with its glyph and age.
[[nodiscard]] QuorumBannerText bannerOf(const service::ClusterStatus& status, TimePoint now,
                                        const service::RunViewPtr& active = {});
[[nodiscard]] StateMark markOf(const service::Headline& headline);
/// "PostgreSQL with Patroni"
[[nodiscard]] QString systemTitle(service::ClusterService& cluster);
/// How many of the reachable other nodes see a node as alive: "2 of 2".
struct PeerCount {
    int seeing = 0;
    int asked = 0;
    bool operator==(const PeerCount&) const = default;
};
/// Parallel to the snapshot's nodes; one pass over all views, since a large cluster has thousands
/// of members.
[[nodiscard]] std::vector<PeerCount> seenByPeers(const ClusterSnapshot& snapshot);

/// Whether some node responds, and each that does has just answered a poll or a pulse.
[[nodiscard]] bool isWatched(const ClusterSnapshot& snapshot, TimePoint now);

} // namespace quorate::ui
