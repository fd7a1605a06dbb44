// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/quorum/Reading.h"

namespace quorate::service {

/// What an unfinished run, ours or a colleague's, has paused or stopped on purpose. Unlike a
/// planned outage, it lasts while the run is paused or interrupted.
struct RunHold {
    RunId run{};                    ///< empty: there is no such run
    std::vector<NodeId> nodesOut{}; ///< drained or stopped
    NodeId nodeInWork{};            ///< of the step that is under way
    QStringList tasks{};            ///< the IDs of its open cleanup tasks
    bool isOutage = false;

    [[nodiscard]] bool hasTakenOut(const NodeId& node) const;
    /// Whether the problem has the ID of an open cleanup task.
    [[nodiscard]] bool hasCaused(const quorum::Problem& problem) const;
    /// Says which of these nodes the run has taken out of service. Empty if it has taken none.
    [[nodiscard]] Text sentenceOn(const std::vector<NodeId>& nodes) const;
    bool operator==(const RunHold&) const = default;
};

/// Names the run wherever the assessment tells of a problem that the run has caused.
void attributeProblems(quorum::Assessment& assessment, const RunHold& hold);

/// Goes with the cleanup tasks of an unfinished run.
[[nodiscard]] Text leaveCleanupText();

} // namespace quorate::service
