// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/ClusterService.h"

namespace quorate::service {

/// Expected duration and timeout of a single act, before division by a practice cluster's speed.
struct ActTimes {
    Millis expected{0}; ///< time out of the quorum; 0: unknown
    Millis limit{0};    ///< after this we stop following the act and report a timeout
};
ActTimes timesOf(const Act& act);
/// Timeout for acts done by hand. Longer than the platform's own timeouts (15 minutes to go down
/// and 15 to come back), whose errors are more specific.
inline constexpr Millis kByHandLimit = std::chrono::minutes(32);

/// Scales a duration for a practice cluster, with a minimum for work that does not speed up.
Millis scaled(Millis time, double speed);

/// "Reboot node-2".
Text titleOf(const QString& nodeName, const Act& act);
/// What will be sent, and what it does to users.
Text consequenceOf(const QString& nodeName, const Act& act, const QString& platform);
/// The same for an act done by hand (Capabilities::byHand). `cordoned`: the node takes no new work.
Text byHandConsequenceOf(const QString& nodeName, const Act& act, bool cordoned);

/// The check that an operator overrides to reboot the only voter among hosts.
inline constexpr QLatin1String kOutageCheck("outage");
/// GateRequest::outageAccepted for a single act.
bool acceptsOutage(const ClusterStatus& status, const Act& act, const QStringList& overrides);

/// The gate request for this act; nullopt if it takes no node out. `speed` is the practice
/// cluster's speed.
std::optional<quorum::GateRequest> leavingBy(const NodeId& node, const Act& act, double speed);
/// The gate request for stopping a product on one node; for good if `expected` is 0.
quorum::GateRequest withoutProduct(const NodeId& node, Millis expected);
/// Asks the gate about one act on one node, given `status`. Yes for acts that take no node out.
quorum::GateVerdict judgeAct(const ClusterStatus& status, TimePoint now,
                             const quorum::Policy& policy, const NodeId& node, const Act& act);
/// True for acts that ClusterService::perform carries out; the others need a run.
bool isSingleAct(const Act& act);
/// False for acts on the cluster as a whole: their node is empty.
bool isOfNode(const Act& act);

} // namespace quorate::service
