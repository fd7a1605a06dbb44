// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/Plan.h"

namespace quorate::procedure {

/// What an operator decides on: what will happen, what users notice, and the way back.
struct PlanSummary {
    Text title{};  ///< "Upgrade 3 nodes from version 4.0.7 to 4.1.5"
    Text method{}; ///< the procedure's title, if `title` names versions in its place
    Text action{}; ///< "Upgrade 3 nodes"
    Text order{};  ///< with the duration
    Text users{};
    Text ifItFails{};
    // The plan's warnings that need no consent.
    TextList risks{};
    TextList notes{};
    TextList leftOut{}; ///< the packages that the operator does not want
};

[[nodiscard]] PlanSummary summarise(const Plan& plan, const std::optional<NodeId>& leader = {});

} // namespace quorate::procedure
