// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/kubernetes/act/ByHandAct.h"
#include "core/platform/kubernetes/act/Drainer.h"

namespace quorate::platform::kubernetes {

/// Decides from a node's state whether an act is done. Pure. `own`: the node as the cluster reports
/// it; `podsLeft`: pods that a drain would still move.
ProbeOutcome judgeNodeAct(const Act& act, const NodeObject& own, int podsLeft,
                          const std::optional<Observation>& before);
/// "/apis/apps/v1/namespaces/shop/deployments/web"; Validation error for another kind.
[[nodiscard]] Result<QString> workloadPath(const act::Redeploy& redeploy);
/// The id by which `Acts::follow` tracks the workload's rollout, no matter who started it.
OperationId redeployId(const act::Redeploy& act);
/// Why the workload would not replace its instances by itself; nullopt if it would.
std::optional<Error> redeployRefusal(const WorkloadObject& workload);

/// Performs acts on nodes and workloads. Kubernetes has no concept of an operation. A drain or an
/// act by hand is tracked only while this object lives; a redeploy's status is read from the
/// workload itself.
class Acts final : public QObject {
    Q_OBJECT
public:
    explicit Acts(Servers& servers, QObject* parent = nullptr);

    [[nodiscard]] Async<OperationId> perform(const ActTarget& target, const Act& act,
                                             const IdempotencyKey& key, std::stop_token stop);
    [[nodiscard]] Async<OperationStatus> follow(const OperationId& operation, std::stop_token stop);
    [[nodiscard]] Async<ProbeOutcome> probe(const ActTarget& target, const Act& act,
                                            const IdempotencyKey& key,
                                            std::optional<Observation> before,
                                            std::stop_token stop);

private:
    void forgetLeftBehind();
    [[nodiscard]] Async<bool> setCordon(const NodeId& node, bool cordoned, std::stop_token stop);
    [[nodiscard]] Async<OperationId> cordon(const NodeId& node, bool cordoned, OperationId id,
                                            std::stop_token stop);
    [[nodiscard]] Async<OperationId> drain(const NodeId& node, const act::Drain& act,
                                           OperationId id, std::stop_token stop);
    /// A restart or a shutdown: a person does it, we watch.
    [[nodiscard]] Async<OperationId> watchByHand(const NodeId& node, bool isReboot, OperationId id,
                                                 std::stop_token stop);
    [[nodiscard]] Async<OperationId> redeploy(const act::Redeploy& act, const IdempotencyKey& key,
                                              std::stop_token stop);
    [[nodiscard]] Async<WorkloadObject> workload(const act::Redeploy& act, std::stop_token stop);
    [[nodiscard]] Async<ProbeOutcome>
    probeRedeploy(const act::Redeploy& act, const IdempotencyKey& key, std::stop_token stop);
    [[nodiscard]] Async<ProbeOutcome> probeNode(const NodeId& node, const Act& act,
                                                std::optional<Observation> before,
                                                std::stop_token stop);
    [[nodiscard]] Async<int> podsLeft(const NodeId& node, const Act& act, std::stop_token stop);

    Servers& m_servers;
    std::map<OperationId, OperationStatus> m_ended; ///< acts that finished with their response
    std::map<OperationId, Drainer*> m_drains;
    std::map<OperationId, ByHandAct*> m_byHand;
};

} // namespace quorate::platform::kubernetes
