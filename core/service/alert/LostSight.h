// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/ClusterService.h"

namespace quorate::service {

/// The nodes that respond, if none of them serves and the others have been silent for a while.
[[nodiscard]] QStringList respondersInOutage(const ClusterStatus& status);

} // namespace quorate::service
