// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/Machine.h"
#include "core/service/cluster/ClusterService.h"

#include <set>

namespace quorate::service {

/// What a record leaves out, and the previous coordinator's computer may have taken with it.
struct Salvage {
    std::map<StepId, QString> values{};
    std::map<StepId, Text> backups{}; ///< where each one is now
    std::set<StepId> downloaded{};
    std::set<StepId> secrets{}; ///< among `values`
};

/// Adds what `found` lacks: it reads the captured values from the hosts' jobs, and downloads the
/// backups. A run asks for a value that stays missing, unless it needs those of all nodes at once:
/// that is the Precondition error "value-lost".
[[nodiscard]] Async<Salvage> salvage(ClusterService& cluster, const procedure::Plan& made,
                                     const run::RunState& state, const Salvage& found,
                                     const std::stop_token& stop);

} // namespace quorate::service
