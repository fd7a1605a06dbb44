// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/Observation.h"
#include "core/platform/kubernetes/client/Health.h"
#include "core/platform/kubernetes/observe/NodeObject.h"

#include <set>

/// Tells etcd voters, learners and workers apart by each distribution's node marks. Pure.
namespace quorate::platform::kubernetes {

enum class Distribution { Kubeadm, K3s, Rke2, Talos, OpenShift, Other };
Distribution distributionOf(const NodeObject& node);

enum class EtcdRole { None, Learner, Voter };

struct NodeRole {
    bool controlPlane = false; ///< it serves the API
    EtcdRole etcd = EtcdRole::None;
    QStringList words; ///< for display: "control-plane", "etcd", or "worker" if there are none
    bool operator==(const NodeRole&) const = default;
    [[nodiscard]] bool isWorker() const { return !controlPlane && etcd == EtcdRole::None; }
};

/// Information about roles from sources other than the Node itself.
struct RoleHints {
    QStringList apiServers; ///< from the Endpoints "kubernetes"; for clusters without role marks
    std::optional<std::vector<EtcdMember>> members; ///< etcd's own list; takes precedence
};

/// The roles of all nodes, by name. If neither marks nor a member list show where etcd runs
/// (another datastore, an unknown distribution), we conservatively count the nodes that serve the
/// API as voters.
struct Roles {
    std::map<QString, NodeRole> byNode;
    bool votersAssumed = false;
    [[nodiscard]] NodeRole of(const QString& node) const;
    [[nodiscard]] QStringList controlPlane() const;
};
Roles rolesOf(const std::vector<NodePtr>& nodes, const RoleHints& hints);
/// Whether any node is marked as control plane. If so, `RoleHints::apiServers` is ignored.
bool isControlPlaneMarked(const std::vector<NodePtr>& nodes);

/// Finds this node's etcd member by name, by the k3s or RKE2 annotation, or by address.
const EtcdMember* memberOf(const NodeObject& node, const std::vector<EtcdMember>& members);
/// A member that has never started has no name yet, and is called by its address.
[[nodiscard]] QString memberName(const EtcdMember& member);

/// The value of kVotersMark. `members` begins with one entry for each of `nodes`.
[[nodiscard]] QString votersMark(const std::vector<NodePtr>& nodes,
                                 const std::vector<PeerView>& members);

} // namespace quorate::platform::kubernetes
