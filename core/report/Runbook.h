// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/Plan.h"
#include "core/report/document/Document.h"

namespace quorate::report::detail {

[[nodiscard]] QString placeOf(const procedure::PlanStep& step); ///< its node, or "cluster"
/// Every step in order, then the plan's inputs, and each distinct command once.
void addRunbook(doc::Document& out, const procedure::Plan& plan);

} // namespace quorate::report::detail
