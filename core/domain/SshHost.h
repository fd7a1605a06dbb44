// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/ClusterFile.h"

namespace quorate {

/// Reads `[user@]host[:port]` or an ssh:// URL. Validation error "bad-address".
[[nodiscard]] Result<ClusterFileNode> nodeOfHost(const QString& typed);

} // namespace quorate
