// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/kubernetes/Discover.h"

#include "core/domain/ControlPlane.h"
#include "core/platform/kubernetes/observe/Merge.h"

#include <QHostAddress>

#include <algorithm>

namespace quorate::platform {
namespace kubernetes {
namespace {

constexpr int kApiPort = 6443; ///< default of kubeadm, k3s, RKE2, Talos and OpenShift
constexpr int kEtcdClientPort = 2379;
/// Timeout for a page of 500 nodes (about 2.5 MB). After it we fall back to the server's cache,
/// which needs no etcd. Our own choice.
constexpr Millis kFirstPageMax{3000};
/// An API server gives up on etcd after 11 s; until then the network may just be slow.
constexpr Millis kRememberedMax{15'000};

QUrl addressOf(const NodeObject& node, int port)
{
    QUrl url;
    url.setScheme(QStringLiteral("https"));
    url.setHost(node.internalAddresses.value(0, node.meta.name));
    url.setPort(port);
    return url;
}

/// The Endpoints name no node, or the provider is recognised. Anything less could be a control
/// plane whose nodes merely have no marks.
bool isManaged(const QStringList& apiServers, const QUrl& server, const QString& version)
{
    return !apiServers.isEmpty() || version.contains(QLatin1String("-eks-"))
           || version.contains(QLatin1String("-gke."))
           || server.host().endsWith(QLatin1String(".azmk8s.io"));
}

/// Discovery state, used before a platform exists. Keeps the client alive until all requests end.
struct Asking {
    std::shared_ptr<KubeClient> client;
    QUrl server;
    std::vector<NodePtr> nodes;
    bool certain = false;    ///< do not fall back to the server's cache
    bool remembered = false; ///< reading from the server's cache, without etcd quorum
    QStringList apiServers;
    int port = kApiPort;
    QString version;
};
using AskingPtr = std::shared_ptr<Asking>;

Async<KubernetesCluster> askVersion(const AskingPtr& asking, std::stop_token stop)
{
    return andThen(asking->client->get(QStringLiteral("/version"), {}, std::move(stop)),
                   [asking](const QJsonObject& object) -> Result<KubernetesCluster> {
                       asking->version = textOf(object, "gitVersion").left(64);
                       auto out = clusterFrom(asking->nodes, asking->apiServers, asking->port,
                                              asking->server, asking->version);
                       if (out.nodes.empty()) {
                           return fail(ErrorKind::Validation, QStringLiteral("no-control-plane"),
                                       Text::tr("Quorate cannot determine which nodes serve the "
                                                "API. The control plane may be hosted"),
                                       Text::tr("Ask for permission to read the Endpoints object "
                                                "\"kubernetes\" in the default namespace"));
                       }
                       return out;
                   });
}

Async<KubernetesCluster> askEndpoints(const AskingPtr& asking, std::stop_token stop)
{
    KubeRequest request;
    request.path = apiEndpointsPath();
    if (asking->remembered) {
        request.query = anyVersion();
    }
    return andThen(
        asking->client->send(std::move(request), stop), [asking, stop](const KubeAnswer& answer) {
            // If the user may not read the Endpoints, we rely on the nodes' role marks.
            if (const auto object = parseJsonObject(answer.body); object && answer.isOk()) {
                asking->apiServers = decodeEndpointAddresses(*object);
                asking->port = decodeEndpointPort(*object);
            }
            return askVersion(asking, stop);
        });
}

/// Whether listing the nodes failed because etcd is unavailable.
bool isWithoutEtcd(const Error& error)
{
    return error.httpStatus > 0
           && isWithoutEtcd(quorumReadOf(error.httpStatus, error.message.english()));
}

Error noMajority(const AskingPtr& asking)
{
    return makeError(
        ErrorKind::Server, QStringLiteral("no-majority"),
        Text::tr("%1 responds but cannot list the nodes, because its etcd has lost quorum")
            .arg(asking->server.host()),
        Text::tr("Recover the control-plane nodes first (power, network, etcd). This is only "
                 "required to connect a cluster for the first time"));
}

Async<KubeListEnd> listNodes(const AskingPtr& asking, std::stop_token stop)
{
    const std::weak_ptr<Asking> weak = asking;
    const auto page = [weak](const QJsonObject& object) -> Result<void> {
        if (const auto held = weak.lock()) {
            for (const QJsonValue value : object.value(QStringLiteral("items")).toArray()) {
                auto node = decodeNodeObject(value.toObject());
                if (!node) {
                    return fail(node.error());
                }
                held->nodes.push_back(std::make_shared<const NodeObject>(*std::move(node)));
            }
        }
        return {};
    };
    KubeListOptions options;
    options.pageLimit = asking->remembered ? kRememberedMax : kFirstPageMax;
    if (asking->remembered) {
        options.resourceVersion = QStringLiteral("0");
    }
    asking->nodes.clear();
    return listPages(*asking->client, QStringLiteral("/api/v1/nodes"), options, page,
                     std::move(stop));
}

/// Whether the failure looks the same on a busy server and on one without etcd.
bool isUnexplained(const Error& error)
{
    return error.kind == ErrorKind::Timeout || error.httpStatus == 429 || error.httpStatus == 504;
}

/// Fails with "no-majority" if readyz blames etcd, and otherwise with `error`.
Async<KubeListEnd> blameEtcd(const AskingPtr& asking, const Error& error, std::stop_token stop)
{
    KubeRequest request;
    request.path = QStringLiteral("/readyz");
    request.query = readyzQuery();
    const Resolver<KubeListEnd> out;
    detail::onAnswer<KubeAnswer>(
        asking->client->send(std::move(request), std::move(stop)),
        [asking, error, out](const Result<KubeAnswer>& answer) {
            const bool lost =
                answer && !readHealth(answer->status, answer->body).etcd().value_or(true);
            out.resolve(fail(lost ? noMajority(asking) : error));
        });
    return out.future();
}

/// Lists the nodes with a quorum read, or else from the server's cache, so that a lost cluster can
/// be shown as lost.
Async<KubeListEnd> findNodes(const AskingPtr& asking, std::stop_token stop)
{
    const Resolver<KubeListEnd> out;
    const auto finish = [out](Result<KubeListEnd> listed) { out.resolve(std::move(listed)); };
    detail::onAnswer<KubeListEnd>(
        listNodes(asking, stop), [asking, stop, finish](Result<KubeListEnd> listed) {
            if (listed || asking->certain
                || !(isUnexplained(listed.error()) || isWithoutEtcd(listed.error()))) {
                finish(std::move(listed));
            } else if (!std::exchange(asking->remembered, true)) {
                detail::onAnswer<KubeListEnd>(findNodes(asking, stop), finish);
            } else if (isWithoutEtcd(listed.error())) {
                finish(fail(noMajority(asking)));
            } else {
                detail::onAnswer<KubeListEnd>(blameEtcd(asking, listed.error(), stop), finish);
            }
        });
    return out.future();
}

} // namespace

bool isGateway(const QUrl& server) { return server.path().size() > 1; }

Result<Observation> secondHand(Observation seen)
{
    const PeerView* view = seen.viewOf(seen.node);
    seen.self.secondHand = true;
    seen.self.state = NodeState::Unrecognised;
    seen.self.stateText = view ? view->stateText : Text::tr("not listed");
    seen.self.version = view ? view->version.value_or(Version{}) : Version{};
    seen.self.conditions = view ? view->conditions : std::vector<Condition>{};
    seen.cluster.majority.reset();
    return seen;
}

Result<Observation> asManaged(Observation seen)
{
    seen.self.name = QStringLiteral("control plane");
    seen.self.voter = true;
    seen.self.facts.clear();
    std::erase_if(seen.self.conditions, [](const Condition& condition) {
        return condition.id == QLatin1String("node-absent");
    });
    seen.self.conditions.push_back(
        {kManagedControlPlane, Severity::Info, Text::tr("Managed by the cluster's provider")});
    seen.cluster.proofMissing = {};
    const bool isReady = seen.self.state == NodeState::Ready;
    seen.cluster.members.insert(seen.cluster.members.begin(),
                                {.id = seen.node,
                                 .name = seen.self.name,
                                 .voter = true,
                                 .state = isReady ? PeerState::Ready : PeerState::Unknown,
                                 .stateText = seen.self.stateText,
                                 .roles = QStringLiteral("provider")});
    return seen;
}

bool isEtcdOnly(const QUrl& address) { return address.port() == kEtcdClientPort; }

QString otherServerName(const QString& tlsServerName, const QUrl& named, const QUrl& node)
{
    return tlsServerName.isEmpty() && named.host() != node.host() ? named.host() : QString();
}

bool isSameServer(const QUrl& a, const QUrl& b)
{
    return a.host() == b.host() && a.port(443) == b.port(443);
}

bool namesANode(const KubernetesOptions& options)
{
    return std::ranges::any_of(options.nodes, [&options](const ClusterFileNode& node) {
        return isSameServer(node.address, options.server);
    });
}

KubeClient::Options clientOptions(const KubernetesOptions& options, const QString& label,
                                  const QUrl& server)
{
    KubeClient::Options to = options;
    to.label = label;
    to.server = server;
    to.otherServerName = otherServerName(options.tlsServerName, options.server, server);
    return to;
}

int decodeEndpointPort(const QJsonObject& object)
{
    for (const QJsonValue& subset : listOf(object, "subsets")) {
        for (const QJsonValue& value : listOf(subset.toObject(), "ports")) {
            const auto port = integerOf(value.toObject(), "port").value_or(0);
            if (port > 0 && port < 65536) {
                return static_cast<int>(port);
            }
        }
    }
    return kApiPort;
}

KubernetesCluster clusterFrom(const std::vector<NodePtr>& nodes, const QStringList& apiServers,
                              int port, const QUrl& server, const QString& version)
{
    KubernetesCluster out;
    out.version = version;
    RoleHints hints;
    hints.apiServers = apiServers;
    const Roles roles = rolesOf(nodes, hints);
    const bool isOnlyWay = roles.controlPlane().size() == 1 || isGateway(server);
    bool isNamed = false;
    for (const NodePtr& shared : nodes) {
        const NodeObject& node = *shared;
        const NodeRole role = roles.of(node.meta.name);
        out.workers += role.isWorker() ? 1 : 0;
        if (role.isWorker()) {
            continue;
        }
        out.distribution = distributionOf(node);
        ClusterFileNode entry;
        entry.id = NodeId{node.meta.name};
        entry.name = node.meta.name;
        const bool isHere =
            role.controlPlane ? isOnlyWay || node.hasAddress(server.host()) : isGateway(server);
        isNamed = isNamed || isHere;
        entry.address =
            isHere ? server : addressOf(node, role.controlPlane ? port : kEtcdClientPort);
        out.nodes.push_back(std::move(entry));
    }
    if (roles.controlPlane().isEmpty()) {
        const bool managed = out.nodes.empty() && isManaged(apiServers, server, version);
        out.nodes.assign(managed ? 1 : 0,
                         {NodeId{kManagedNode}, QStringLiteral("control plane"), server});
        return out;
    }
    std::ranges::sort(out.nodes, {}, &ClusterFileNode::id);
    if (!isNamed && !out.nodes.empty()) {
        out.notes.append(
            Text::tr("The kubeconfig points to %1, which is not a node address and may be a load "
                     "balancer. Quorate polls each node's API server at its internal address")
                .arg(server.host()));
    }
    if (roles.votersAssumed) {
        out.notes.append(Text::tr(
            "The etcd members are unknown, so the nodes that serve the API are counted as voters"));
    }
    return out;
}

} // namespace kubernetes

Async<KubernetesCluster> discoverKubernetes(KubernetesOptions options, std::stop_token stop,
                                            bool certain)
{
    using namespace kubernetes;
    auto asking = std::make_shared<Asking>();
    asking->server = options.server;
    asking->certain = certain;
    // deleteLater: the last reference is dropped inside one of the client's own callbacks.
    asking->client = std::shared_ptr<KubeClient>(
        new KubeClient(clientOptions(options, options.server.host(), options.server)),
        [](KubeClient* done) { done->deleteLater(); });
    return andThen(findNodes(asking, stop),
                   [asking, stop](const KubeListEnd&) { return askEndpoints(asking, stop); });
}

} // namespace quorate::platform
