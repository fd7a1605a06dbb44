// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/ClusterSnapshot.h"

namespace quorate {

// The IDs of the conditions that Quorate itself finds on a host with a shell.
inline constexpr QLatin1String kCleanupTaskNote("cleanup-task"); ///< left by an action
inline constexpr QLatin1String kInputLogNote("sudo-input-log");

[[nodiscard]] inline Text inputLogText()
{
    return Text::tr("sudo logs its input (log_input), including any secret or private key that "
                    "Quorate sends");
}

/// "NODE: TEXT" for each such condition of a node that responds.
[[nodiscard]] inline TextList hostNotes(const ClusterSnapshot& snapshot, QLatin1String id)
{
    TextList notes;
    for (const NodeRecord& node : snapshot.nodes) {
        if (!node.isReachable() || !node.last) {
            continue;
        }
        for (const Condition& condition : node.last->self.conditions) {
            if (condition.id == id) {
                notes.append(Text::layout("%1: %2").arg(node.id.value, condition.text));
            }
        }
    }
    return notes;
}

} // namespace quorate
