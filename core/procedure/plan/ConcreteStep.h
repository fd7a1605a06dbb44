// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/plan/Unroll.h"

namespace quorate::procedure::detail {

/// Where the blocks around a step have put it.
struct StepPlace {
    std::optional<NodeId> node{};
    int round = 1;
    Span span = Span::None;
    bool isPerNode = false; ///< in `each` or `on-nodes`
    int batch = 0;
    QString batchNames{};
};

/// Fills in the template, and appends it to the plan with its proof and its cleanup tasks, unless
/// the parameters leave it out.
void addStep(Plan& plan, const Procedure& procedure, const UnrollInput& input,
             const StepTemplate& from, const StepPlace& place);

} // namespace quorate::procedure::detail
