// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/simulate/Driver.h"

namespace quorate::simulate {

/// One sentence: what would go wrong in this scenario, and after which fault.
[[nodiscard]] Text explain(const procedure::Plan& plan, const QString& invariant,
                           const Scenario& scenario);

} // namespace quorate::simulate
