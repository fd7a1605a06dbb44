// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/kubernetes/Kubernetes.h"

namespace quorate::platform::kubernetes {

/// An API server's URL has no path. A URL with a path belongs to a gateway that authenticates users
/// itself. The gateway's credentials must never be sent to the nodes.
[[nodiscard]] bool isGateway(const QUrl& server);
/// Adjusts an observation that came through a gateway from an unknown API server. It describes the
/// cluster and the cluster's view of the node, but not the node's own etcd.
[[nodiscard]] Result<Observation> secondHand(Observation seen);

/// The id of the one node that stands for a provider's control plane. No Node can have this name.
inline constexpr QLatin1String kManagedNode{"provider:control-plane"};
/// Adjusts an observation of kManagedNode, which is its cluster's only voter.
[[nodiscard]] Result<Observation> asManaged(Observation seen);

/// A node that runs etcd and no API server has etcd's client port in its address.
[[nodiscard]] bool isEtcdOnly(const QUrl& address);
/// The name to verify at a node whose certificate does not name the node (OpenShift): the
/// kubeconfig's own host, as kubectl does. Empty if there is no other name to try.
[[nodiscard]] QString otherServerName(const QString& tlsServerName, const QUrl& named,
                                      const QUrl& node);

[[nodiscard]] bool isSameServer(const QUrl& a, const QUrl& b); ///< by host and port
/// Whether the kubeconfig's server is a node's own address rather than a load balancer.
[[nodiscard]] bool namesANode(const KubernetesOptions& options);
[[nodiscard]] KubeClient::Options clientOptions(const KubernetesOptions& options,
                                                const QString& label, const QUrl& server);

/// Returns the control-plane and etcd nodes with their addresses, or kManagedNode if the API is
/// known to be served from outside the nodes. Pure. `server` is the kubeconfig's
/// address. It is kept for the node that owns it, for a single-node control plane, and for all
/// nodes behind a gateway. `port` comes from the Endpoints object "kubernetes".
KubernetesCluster clusterFrom(const std::vector<NodePtr>& nodes, const QStringList& apiServers,
                              int port, const QUrl& server, const QString& version);
/// The port of the Endpoints object "kubernetes"; 6443 when it names none.
int decodeEndpointPort(const QJsonObject& object);

} // namespace quorate::platform::kubernetes
