// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/ClusterSnapshot.h"

namespace quorate {

/// How a cluster behaves, for code that has only a snapshot or a plan. Traits are derived from the
/// identity and never stored. Journals replay through them, so another answer for an existing
/// cluster needs an `EngineVersion`.
struct ClusterTraits {
    /// Its nodes report which peers are down and who leads. Otherwise each speaks only for itself.
    bool judgesPeers = false;
    /// Its polls say whether users are served, which quorum alone then does not prove.
    bool reportsService = false;
    /// A node reports the version of its running service, and none while that is stopped.
    bool needsServiceForVersion = false;
    bool verifiesInstalls = false; ///< a node reports that its installation failed verification
    bool hasListedHosts = false;   ///< only the hosts in the connection are polled; they have kinds
    bool hasCostlyPolls = false;   ///< a poll runs programs on every host
    bool runsJobs = false;      ///< actions are jobs with output, followed over a held connection
    bool inspectsHosts = false; ///< before and after a run works on them
    /// Its procedures stop services in steps that open cleanup tasks, which a reboot starts again.
    bool stopsServices = false;
};

[[nodiscard]] ClusterTraits traitsOf(const ClusterIdentity& cluster);

} // namespace quorate
