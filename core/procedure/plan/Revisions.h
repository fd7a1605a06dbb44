// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/Plan.h"

namespace quorate::procedure {

/// The parameter that gives a repository upgrade its version.
inline constexpr QLatin1String kVersionParameter("version");

/// The nodes whose installed package is older than the package's main file.
[[nodiscard]] std::vector<NodeId> nodesBehind(const Package& package,
                                              const ClusterSnapshot& snapshot);

/// Sets the package versions of an upgrade whose `sourceVersions` are set. Returns the nodes that
/// need the package even if they report its version.
[[nodiscard]] std::vector<NodeId> setPackageVersions(Plan& plan, const ClusterSnapshot& snapshot,
                                                     const Package& package,
                                                     const HostProfiles& hosts);

} // namespace quorate::procedure
