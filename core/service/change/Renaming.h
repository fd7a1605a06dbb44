// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/Context.h"

namespace quorate::service {

/// Call it before the cluster gets the name. It moves the cluster's downloads to that name's
/// folder, and can be repeated after a failure. Precondition "name-taken" and "run-active".
[[nodiscard]] Result<void> prepareRename(const Context& context,
                                         const store::ClusterProfile& cluster, const QString& name);

} // namespace quorate::service
