// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/Plan.h"
#include "core/run/RunView.h"

/// What a run has done to its cluster.
namespace quorate::service {

[[nodiscard]] bool mayHaveActed(const run::StepView& step);

/// The nodes that the run has installed on or taken out of service, the latest first.
[[nodiscard]] std::vector<NodeId> nodesChangedBy(const procedure::Plan& plan,
                                                 const run::RunView& view);

[[nodiscard]] bool hasReachedNoReturn(const run::RunView& view);

/// Where a run's point of no return is, and whether it has been reached. Empty if it has none.
[[nodiscard]] Text noReturnText(const run::RunView& view);

/// Adds what a later rollback means for a run, which its own journal cannot know. Call it for each
/// rollback, the oldest first.
void applyRollback(run::RunSummary& upgrade, const run::RunSummary& rollback);

} // namespace quorate::service
