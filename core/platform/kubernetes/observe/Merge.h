// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/Observation.h"
#include "core/platform/kubernetes/client/KubeStatus.h"
#include "core/platform/kubernetes/observe/NodeRoles.h"

#include <memory>

/// Turns one API server's responses into the domain's observation of its node. Pure.
namespace quorate::platform::kubernetes {

/// The outcome of a quorum read: a GET without resourceVersion, which the API server can answer
/// only if etcd has quorum. `readyz` alone is no proof, because some releases cache its result.
enum class QuorumRead {
    Proved,     ///< answered, even if with "not found"
    NoMajority, ///< etcd reports no contact with a majority
    Slow,       ///< timed out, which a busy server does too
    StoreDown,  ///< the API server cannot even connect to its etcd
    NotTold,    ///< not sent, forbidden, or the response says nothing about etcd
};
/// `status` 0 means a timeout. `message` comes from the response's Status object.
QuorumRead quorumReadOf(int status, const QString& message);
/// Whether the read shows that the server cannot use its etcd.
inline bool isWithoutEtcd(QuorumRead read)
{
    return read == QuorumRead::NoMajority || read == QuorumRead::StoreDown;
}

using NodeList = std::shared_ptr<const std::vector<NodePtr>>;

/// All responses from one API server in one round.
struct ServerAnswers {
    QString node; ///< the Node that it runs on
    std::optional<HealthReport> livez;
    std::optional<HealthReport> readyz;
    QString version; ///< gitVersion of /version; empty: no answer
    QuorumRead quorum = QuorumRead::NotTold;
    NodeList nodes;                        ///< null: it could not list them
    bool remembered = false;               ///< the node watch is stale, so `nodes` may be outdated
    std::map<QString, LeaseObject> leases; ///< from kube-node-lease, by node
    RoleHints hints;
    bool votersKnown = false;       ///< `hints.members` is etcd's own, fresh list: the only proof
    std::optional<EtcdStatus> etcd; ///< this node's etcd, if we have access to it
    std::optional<HealthCheck> etcdHealth;
    std::optional<Error> etcdTrouble; ///< why the query failed although we have a certificate
    bool anyEtcdAnswered = false; ///< some member has answered before, so silence is significant
    std::optional<Millis> grace;  ///< set by the operator; the API does not expose it
    TimePoint serverNow{};        ///< server time (Date header), for the age of its timestamps
    TimePoint now{};              ///< our time
};

/// A slow read counts as NoMajority only if etcd itself or the check of etcd in readyz confirms it.
[[nodiscard]] QuorumRead settledRead(const ServerAnswers& answers);

/// The cluster's timeouts. Source: docs/limits.md; Kubernetes' own defaults.
struct NodeTimes {
    Millis lateAfter{15'000};  ///< 1.5 times a kubelet's 10 s renewal interval
    Millis graceAfter{40'000}; ///< node-monitor-grace-period
};
/// The grace time is 50 s since 1.32, 40 s before.
NodeTimes timesOf(const QString& version);

/// In the result, `self` is the server's own status and `cluster` its view of all nodes. Without
/// quorum, the server's cached peer states are ignored: they may be hours old.
Observation merge(const ServerAnswers& answers);
Error noNodeList(const QString& server);
/// Returns the cluster's view of a worker, which has no API server to query. Errors:
/// NotFound "unknown-node" if it is not listed, Timeout "no-node-list" if there is no list.
[[nodiscard]] Result<Observation> mergeWorker(const ServerAnswers& answers, const QString& worker);

} // namespace quorate::platform::kubernetes
