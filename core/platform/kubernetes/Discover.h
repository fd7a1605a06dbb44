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

[[nodiscard]] bool isSameServer(const QUrl& a, const QUrl& b); ///< by host and port
/// Whether the kubeconfig's server is a node's own address rather than a load balancer.
[[nodiscard]] bool namesANode(const KubernetesOptions& options);
[[nodiscard]] KubeClient::Options clientOptions(const KubernetesOptions& options,
                                                const QString& label, const QUrl& server);

/// Returns the control-plane nodes and their API addresses. Pure. `server` is the kubeconfig's
/// address. It is kept for the node that owns it, for a single-node control plane, and for all
/// nodes behind a gateway. `port` comes from the Endpoints object "kubernetes".
KubernetesCluster clusterFrom(const std::vector<NodePtr>& nodes, const QStringList& apiServers,
                              int port, const QUrl& server, const QString& version);
/// The port of the Endpoints object "kubernetes"; 6443 when it names none.
int decodeEndpointPort(const QJsonObject& object);

} // namespace quorate::platform::kubernetes
