// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/quorum/Standing.h"

namespace quorate::quorum {

/// A node's state as every front end names it. For people; JSON has stable words of its own.
struct NodeLabel {
    enum class Kind : std::uint8_t { Ready, Changing, Drained, Impaired, CutOff, Down, Unknown };

    Kind kind = Kind::Unknown;
    Text name{}; ///< "Ready", "Isolated from peers"
};

/// `verdict` is null for a node that was not judged.
[[nodiscard]] NodeLabel labelOf(const NodeRecord& record, const VoterVerdict* verdict,
                                Standing standing);
/// A worker is not polled, so its state is the cluster's view of it.
[[nodiscard]] NodeLabel labelOfWorker(const PeerView& view);

} // namespace quorate::quorum
