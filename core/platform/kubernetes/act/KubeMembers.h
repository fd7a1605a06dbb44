// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/feature/Members.h"
#include "core/platform/kubernetes/client/EtcdClient.h"
#include "core/platform/kubernetes/observe/Servers.h"

#include <set>

namespace quorate::platform::kubernetes {

/// The name that etcd has for a node's member: k3s, RKE2 and Kubespray do not use the node's name.
/// `node` is a Node or a member without one. Returns `node` itself if it has no member. Pure.
/// Precondition error "member-unmatched" if it might be one of the members that match no Node.
[[nodiscard]] Result<NodeId> etcdNameOf(const NodeId& node, const std::vector<NodeObject>& nodes,
                                        const std::vector<EtcdMember>& members);

/// The etcd member of a node to be removed, or why the removal is refused. Pure.
struct EtcdRemoval {
    QString memberId{}; ///< empty without a refusal: the node is no longer an etcd member
    std::optional<Error> refusal{};
};
/// `healthy`: ids of the members that respond and are healthy. Refuses the removal unless healthy
/// members make up a majority of the remaining voters.
[[nodiscard]] EtcdRemoval decideEtcdRemoval(const std::vector<EtcdMember>& members,
                                            const std::set<QString>& healthy, const NodeId& node);

/// The learner to promote, or why the promotion is refused. Pure. It is refused if an immediate
/// failure of the new voter would lose quorum.
struct EtcdPromotion {
    QString memberId{};
    bool votes = false; ///< already a voter; nothing to do
    std::optional<Error> refusal{};
};
[[nodiscard]] EtcdPromotion decideEtcdPromotion(const std::vector<EtcdMember>& members,
                                                const std::set<QString>& healthy,
                                                const NodeId& node);
/// Learners as nodes that could join: those that were added and never started are not ready.
[[nodiscard]] std::vector<quorum::Candidate> candidatesFrom(const std::vector<EtcdMember>& members);

/// Changes control-plane membership. Removal deletes the etcd member first, then the Node object;
/// in the opposite order etcd would keep counting an invisible member. A new node is added by the
/// tool that created the cluster (kubeadm join --control-plane) and starts as an etcd learner.
/// Joining promotes it to voter.
class KubeMembers final : public QObject, public Members {
    Q_OBJECT
public:
    explicit KubeMembers(Servers& servers, QObject* parent = nullptr);
    [[nodiscard]] Async<std::vector<quorum::Candidate>> candidates(std::stop_token stop) override;
    [[nodiscard]] Text howToBringOne() const override;
    [[nodiscard]] Text joinRequests(const NodeId& newcomer) const override;
    /// Returns an operation, which `promote` continues.
    [[nodiscard]] Async<OperationStatus> join(NodeId newcomer, IdempotencyKey key,
                                              std::stop_token stop) override;
    /// The node that a `join` operation promotes; nullopt for other operations.
    [[nodiscard]] static std::optional<NodeId> promotedBy(const OperationId& operation);
    /// Retries the promotion. The status is Running until the learner has caught up and votes.
    [[nodiscard]] Async<OperationStatus> promote(const NodeId& newcomer, std::stop_token stop);
    [[nodiscard]] Text removalRequests(const NodeId& member) const override;
    [[nodiscard]] Async<OperationStatus> removeMember(NodeId member, IdempotencyKey key,
                                                      std::stop_token stop) override;

private:
    struct Found;
    [[nodiscard]] Async<Found> findMember(const NodeId& node, const std::stop_token& stop);
    [[nodiscard]] Async<bool> removeFromEtcd(const NodeId& node, const std::stop_token& stop);

    Servers& m_servers;
    std::vector<EtcdClient*> m_etcds; ///< one per control-plane node; QObject children
};

} // namespace quorate::platform::kubernetes
