// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/upgrade/plan/PhaseGroups.h"

#include <array>

namespace quorate::ui {

class TableView;

/// One node of a run, or one phase if the procedure names its own.
struct ProgressLine {
    enum Stage : std::uint8_t { Prepare, HandOver, Install, Restart, Verify, Whole, StageCount };
    struct Bar {
        StateMark mark{}; ///< without a word: the line has no such stage
        double share = 0;
        bool operator==(const Bar&) const = default;
    };
    QString id{};
    QString name{};
    bool isLeader = false;
    std::array<Bar, StageCount> bars{};
    QString version{};
    StateMark now{};
    StepId step{}; ///< the current one, or else the first
    bool operator==(const ProgressLine&) const = default;
};

/// Of a large cluster, only the nodes that `nodeProgress` names. `status` may be null.
[[nodiscard]] std::vector<ProgressLine>
progressLines(const run::RunView& recorded, const service::ClusterStatus* status, TimePoint now);
/// Gives the table its model, and paints the stages as bars.
[[nodiscard]] SnapshotTableModel<ProgressLine>* setUpProgressTable(const Theme& theme,
                                                                   TableView& table);

} // namespace quorate::ui
