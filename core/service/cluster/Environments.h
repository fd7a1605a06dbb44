// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/Enums.h"

#include <vector>

namespace quorate::service {

/// The environments that an operator can choose, in display order.
const std::vector<Environment>& environmentChoices();
Text displayName(Environment environment); ///< "Production"
/// A cluster counts as production until its environment is set.
bool countsAsProduction(Environment environment);

} // namespace quorate::service
