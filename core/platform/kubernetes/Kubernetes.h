// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/ClusterFile.h"
#include "core/net/TrustStore.h"
#include "core/platform/Platform.h"
#include "core/platform/kubernetes/client/KubeClient.h"
#include "core/platform/kubernetes/observe/NodeRoles.h"

namespace quorate::platform {

/// Direct access to etcd's client port, if the operator has a certificate for it.
struct EtcdAccess {
    net::ClientIdentity identity;
    net::TrustPolicy trust; ///< etcd usually has its own CA
    int port = 2379;
};

/// Delays within one poll of an API server, measured from its start. All are our own choice.
struct KubernetesPollTimes {
    /// A poll uses one connection while the server is fast: other requests follow the quorum read
    /// and the list. After this delay they are sent one by one on a second connection. A handshake
    /// costs more than several requests to a nearby server.
    Millis beside{100};
    /// After this delay the remaining requests are sent in parallel on more connections. A response
    /// from across an ocean takes this long.
    Millis aside{250};
    /// Reading one object takes milliseconds. If the quorum read takes longer than this, we stop
    /// waiting for a node list that also needs quorum.
    Millis patience{800};
    /// If the quorum read takes this long, it is repeated on a new connection, with as much time
    /// left. A pooled connection may be dead (after a tunnel restart), and that must not look like
    /// an etcd failure.
    Millis doubt{900};
    /// The timeout. Together with the poll interval it meets the targets "lost within 5 s" and
    /// "cannot be reached within 3 s", and it stays below the console's own timeout for a node.
    Millis answer{2200};
};

/// How to reach one Kubernetes cluster. `server` comes from the kubeconfig. It is used to discover
/// the nodes, and for acts when no node's own server responds. If it has a path, it is a gateway
/// such as Rancher's (see `isGateway`). `nodes`: the control-plane and etcd nodes with their
/// own addresses, as found by `discoverKubernetes`.
struct KubernetesOptions : kubernetes::KubeClient::Options {
    std::vector<ClusterFileNode> nodes;
    QString leaseNamespace =
        QStringLiteral("default"); ///< for the maintenance lease; set by the operator
    Seconds leaseTtl{180};         ///< docs/limits.md
    Millis pause{1000};            ///< poll interval for work in progress; our own choice
    std::optional<Millis> grace;   ///< node-monitor-grace-period, if not the release's default
    std::optional<EtcdAccess> etcd;
    KubernetesPollTimes poll;
};

/// Creates the platform for a Kubernetes cluster. Each control-plane node is queried through its
/// own API server. The platform lives on the creating thread. Destroying it fails pending calls
/// with Cancelled and stops any drain where it is.
[[nodiscard]] std::unique_ptr<Platform> makeKubernetesPlatform(KubernetesOptions options);

/// What the kubeconfig's server reports about a cluster that is not yet connected.
struct KubernetesCluster {
    std::vector<ClusterFileNode> nodes; ///< the control plane; workers are members but not queried
    QString version;
    kubernetes::Distribution distribution = kubernetes::Distribution::Other;
    int workers = 0;
    TextList notes; ///< whole sentences
};
/// Ignores `options.nodes`. Without etcd quorum the server may still have an old node list cached;
/// `certain` fails instead of using it.
[[nodiscard]] Async<KubernetesCluster>
discoverKubernetes(KubernetesOptions options, std::stop_token stop, bool certain = false);

} // namespace quorate::platform
