// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/ClusterService.h"

namespace quorate::service {

/// Something observed that a remedy can name in `when` (docs/guide/system-reference.md).
struct Cause {
    QString id{};
    std::vector<NodeId> nodes{};
    Text detail{}; ///< of the first node
    bool isSymptom = false;
    bool stopsClients = false; ///< although its nodes are ready
    bool operator==(const Cause&) const = default;
};

namespace causes {
inline constexpr QLatin1String kDown("down");
inline constexpr QLatin1String kStopped("stopped");
inline constexpr QLatin1String kFrozen("frozen");
inline constexpr QLatin1String kDiskFull("disk-full");
inline constexpr QLatin1String kIsolated("isolated");
inline constexpr QLatin1String kUnreachable("unreachable");
/// Unlike the problem "not-ready", only of nodes that respond.
inline constexpr QLatin1String kUnhealthy("unhealthy");
inline constexpr QLatin1String kRunStopped("run-stopped"); ///< never in `causesIn`
} // namespace causes

[[nodiscard]] std::map<QString, Cause> causesIn(const ClusterStatus& status);

/// Whether the node responds and reports a service that does not run.
[[nodiscard]] bool hasStoppedService(const NodeRecord& node);
/// Those nodes, unless they have lost their data: they could form a new, empty cluster.
[[nodiscard]] std::vector<NodeId> nodesToStart(const ClusterStatus& status);

} // namespace quorate::service
