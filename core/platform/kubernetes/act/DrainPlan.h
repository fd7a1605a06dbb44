// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/Act.h"
#include "core/platform/kubernetes/client/KubeStatus.h"
#include "core/platform/kubernetes/observe/Workloads.h"

/// Which pods of a node a drain moves, which it leaves, and what an eviction response means. Pure.
namespace quorate::platform::kubernetes {

enum class PodFate {
    Evict,
    Leaving,   ///< already terminating; we only wait for it
    DaemonSet, ///< stays: its controller wants it on every node
    Mirror,    ///< stays: the kubelet runs it from a file
    Unmanaged, ///< refused without consent: no controller recreates it elsewhere
    LocalData, ///< refused without consent: its emptyDir is lost
};
PodFate fateOf(const PodObject& pod, const act::Drain& drain);

struct DrainPlan {
    std::vector<PodObject> evict;   ///< sorted by namespace and name
    std::vector<PodObject> leaving; ///< already terminating
    QStringList left;               ///< DaemonSet and mirror pods
    QStringList unmanaged;          ///< pods that need consent, which was not given
    QStringList localData;
    /// Conflict error "consent-needed" if any pod needs consent; nothing is evicted then.
    [[nodiscard]] std::optional<Error> refusal(const QString& node) const;
};
DrainPlan planDrain(const std::vector<PodObject>& pods, const act::Drain& drain);
/// `podsOf` returns the field selector for a node's pods. `podsIn` decodes the listed items and
/// skips invalid ones.
QString podsOf(const QString& node);
std::vector<PodObject> podsIn(const QJsonArray& items);

/// The API server's response to one eviction.
enum class EvictionOutcome {
    Accepted, ///< the pod terminates within its grace period
    Gone,     ///< the pod no longer exists, or another one has its name
    Blocked,  ///< blocked by a disruption budget; retry later
    Later,    ///< retry for another reason: a webhook, a terminating namespace, a busy server
    Refused,  ///< permanent failure: forbidden, several budgets, invalid
};
EvictionOutcome outcomeOf(int status, const KubeStatus& answer);
/// Tells the user why a pod has to wait: "Namespace ci-2 is being deleted", or the server's
/// message.
Text reasonOf(const PodObject& pod, const KubeStatus& answer);

/// The Eviction (policy/v1 or v1beta1) for a pod. It is bound to the pod's uid, so it cannot evict
/// a successor with the same name.
QJsonObject evictionBody(const PodObject& pod, const QString& groupVersion,
                         const act::Drain& drain);

/// The exhausted budgets that cover the pod; if none is exhausted, all that cover it.
TextList blockers(const PodObject& pod, const std::vector<DisruptionBudget>& budgets);

} // namespace quorate::platform::kubernetes
