// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/domain/ClusterTraits.h"

namespace quorate {

ClusterTraits traitsOf(const ClusterIdentity& cluster)
{
    // Every system definition has rules. Other clusters are reached through their own API.
    if (cluster.rules.empty()) {
        return {.judgesPeers = true, .verifiesInstalls = true};
    }
    return {.reportsService = true,
            .needsServiceForVersion = true,
            .hasListedHosts = true,
            .hasCostlyPolls = true,
            .runsJobs = true,
            .inspectsHosts = true,
            .stopsServices = true};
}

} // namespace quorate
