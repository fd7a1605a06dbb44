// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/described/host/Hosts.h"

namespace quorate::platform::described {

/// Uploads the vendor's files to all `nodes` at once, resuming earlier attempts. Each node verifies
/// their SHA-256 and runs the definition's checks before it lists the package as staged. Returns
/// the first error, after all uploads have ended.
[[nodiscard]] Async<std::vector<StagedPackage>> stageFiles(Hosts& hosts, const Package& package,
                                                           const std::vector<NodeId>& nodes,
                                                           const StagingListener& listener,
                                                           const std::stop_token& stop);

} // namespace quorate::platform::described
