// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/upgrade/plan/PlanFacts.h"

namespace quorate::ui {

/// Consecutive steps of one phase on one node, or on any if the procedure names the phase.
struct PhaseGroup {
    QString title{};
    std::optional<NodeId> node{};
    std::size_t first = 0; ///< index of the first step
    std::size_t end = 0;   ///< one past the last
    bool isNamed = false;
    [[nodiscard]] bool contains(std::size_t step) const { return first <= step && step < end; }
    bool operator==(const PhaseGroup&) const = default;
};
[[nodiscard]] std::vector<PhaseGroup> phaseGroups(const std::vector<run::StepView>& steps);
/// Done only if no step of the group has failed or is still to come.
[[nodiscard]] StateMark markOfSteps(const std::vector<run::StepState>& states,
                                    const run::RunView& view);

} // namespace quorate::ui
