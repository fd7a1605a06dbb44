// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/Plan.h"
#include "core/store/Runs.h"

namespace quorate::service {

/// The median duration of each step in the latest successful runs of this procedure on this
/// cluster. Steps that were skipped or repeated do not count, nor do runs that cannot be read.
[[nodiscard]] procedure::Estimates estimatesFor(store::Runs& runs, const ClusterId& cluster,
                                                const procedure::Procedure& procedure);

} // namespace quorate::service
