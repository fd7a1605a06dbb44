// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/quoratectl/Session.h"

namespace quorate::ctl {

enum class DefaultSettings { Hidden, Shown };

/// Prints each host's state, the settings with their source, and then the problems. `reports` are
/// in the order of the file's nodes.
void printHostReports(const systems::Definition& definition, const ClusterFile& file,
                      const std::vector<service::HostReport>& reports, DefaultSettings defaults);
[[nodiscard]] QJsonArray hostReportsJson(const systems::Definition& definition,
                                         const ClusterFile& file,
                                         const std::vector<service::HostReport>& reports);

} // namespace quorate::ctl
