// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/plan/UpdateNotices.h"
#include "core/service/shared/Sharers.h"

namespace quorate::service {

/// The lasting exclusions of one cluster.
struct Exclusion {
    QString cluster{}; ///< its name
    QStringList patterns{};
    std::vector<NodeId> sharedHosts{}; ///< ours that it uses too; empty: it is our own cluster

    [[nodiscard]] bool holdsOn(const NodeId& node) const;
};
using Exclusions = std::vector<Exclusion>;

/// Those of the cluster, and of each that may share a host with it, as of their latest polls.
[[nodiscard]] Exclusions exclusionsOf(const Context& context, ClusterService& cluster);
[[nodiscard]] QStringList patternsOn(const Exclusions& exclusions, const NodeId& node);

/// Names the exclusions, if the plan installs packages. A rollback or repair ignores them.
[[nodiscard]] PlanWarnings exclusionNotices(const Exclusions& exclusions,
                                            const procedure::Plan& plan);

/// Precondition "package-excluded" if the complete plan would, or could, install an excluded
/// package. `hosts` say which packages belong to the product.
[[nodiscard]] Result<void> checkExclusions(const Exclusions& exclusions,
                                           const procedure::Plan& plan, const HostProfiles& hosts);

/// What removing the cluster from Quorate means for its exclusions; empty if it has none.
[[nodiscard]] Text lostExclusionsNotice(const ClusterFile& file);

} // namespace quorate::service
