// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/ClusterSnapshot.h"
#include "core/run/RunView.h"

namespace quorate::ui {

[[nodiscard]] bool stoppedBecause(const run::RunView& view, const char* code);
/// Marks the reason for such a stop as a past result, since the nodes may have recovered. Empty
/// unless the run has stopped at a quorum check.
[[nodiscard]] Text refusedCheckText(const run::RunView& view);
/// The current state of the nodes that made the run stop, since the reason for the stop may be out
/// of date. Empty if there is nothing to add.
[[nodiscard]] Text stoppedNodeText(const run::RunView& view, const ClusterSnapshot& cluster);
[[nodiscard]] bool canEndAndPlan(const run::RunView& view);
/// Once a run has ended, its steps can no longer close obligations.
[[nodiscard]] QString stateText(const run::ObligationView& obligation, bool ended);
/// Empty while the run needs nothing from the operator.
[[nodiscard]] QString choicesText(const run::RunView& view, bool isAnotherActive);
/// Does not repeat the banner.
[[nodiscard]] QString positionText(const run::RunView& view);

} // namespace quorate::ui
