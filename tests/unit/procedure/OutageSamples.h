// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/load/Loader.h"
#include "core/procedure/plan/Planner.h"

namespace quorate::test {

/// Each pair is a text to find and its replacement.
using TextEdits = std::vector<std::pair<const char*, const char*>>;

/// Reads a limit, lowers it by hand, then in an outage stops the back ends, installs everywhere,
/// shows the commands that the installer asks for and starts again. Restores the limit at the end.
[[nodiscard]] Result<procedure::Procedure> outageProcedure(const TextEdits& edits = {});
/// A guided installation on the first node, which the product passes on to the others.
[[nodiscard]] Result<procedure::Procedure> spreadProcedure(const TextEdits& edits = {});
/// Installs nothing. It reads on each node, and then verifies on each.
[[nodiscard]] Result<procedure::Procedure> readingProcedure(TextEdits edits = {});
/// Installs nothing. Its outage can be undone, and it needs a rehearsal and a node to keep.
[[nodiscard]] Result<procedure::Procedure> undoableProcedure(TextEdits edits = {});

/// node-1 to node-N on 14.1.0. node-1 leads and is a front end; the others are back ends.
[[nodiscard]] ClusterSnapshot appSnapshot(int nodes = 3);
/// To 14.2.0, unless another target is given.
[[nodiscard]] Result<procedure::Plan> appPlan(const Result<procedure::Procedure>& procedure,
                                              const procedure::PlanOptions& options = {},
                                              const ClusterSnapshot& snapshot = appSnapshot(),
                                              const Version& target = {14, 2, 0});

} // namespace quorate::test
