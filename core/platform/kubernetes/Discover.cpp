// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/kubernetes/Discover.h"

#include "core/platform/kubernetes/observe/Merge.h"

#include <QHostAddress>

#include <algorithm>

namespace quorate::platform {
namespace kubernetes {
namespace {

constexpr int kApiPort = 6443; ///< default of kubeadm, k3s, RKE2, Talos and OpenShift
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
                           return fail(
                               ErrorKind::Validation, QStringLiteral("no-control-plane"),
                               QStringLiteral("The cluster does not tell which of its nodes serve "
                                              "the API (a hosted control plane?)"),
                               QStringLiteral("Quorate needs a control plane of its own nodes"));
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
    return error.httpStatus > 0 && isWithoutEtcd(quorumReadOf(error.httpStatus, error.message));
}

Error noMajority(const AskingPtr& asking)
{
    return makeError(
        ErrorKind::Server, QStringLiteral("no-majority"),
        QStringLiteral(
            "%1 answers, but its etcd has no contact with a majority, so that it cannot list the "
            "nodes of its cluster")
            .arg(asking->server.host()),
        QStringLiteral("Bring its control-plane nodes back first (power, network, etcd). A "
                       "previously connected cluster is shown even without them"));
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

/// Lists the nodes with a quorum read, or else from the server's cache, so that a lost cluster can
/// be shown as lost.
Async<KubeListEnd> findNodes(const AskingPtr& asking, std::stop_token stop)
{
    const Resolver<KubeListEnd> out;
    detail::onAnswer<KubeListEnd>(listNodes(asking, stop), [asking, stop,
                                                            out](Result<KubeListEnd> first) {
        const bool tooLong = !first && first.error().kind == ErrorKind::Timeout;
        if (first || asking->certain || !(tooLong || isWithoutEtcd(first.error()))) {
            out.resolve(std::move(first));
            return;
        }
        asking->remembered = true;
        detail::onAnswer<KubeListEnd>(listNodes(asking, stop), [asking,
                                                                out](Result<KubeListEnd> second) {
            const bool lost = !second && isWithoutEtcd(second.error());
            out.resolve(lost ? Result<KubeListEnd>(fail(noMajority(asking))) : std::move(second));
        });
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
    seen.self.stateText = view ? view->stateText : QStringLiteral("not listed");
    seen.self.version = view ? view->version.value_or(Version{}) : Version{};
    seen.self.conditions = view ? view->conditions : std::vector<Condition>{};
    seen.cluster.majority.reset();
    return seen;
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
        if (!role.controlPlane) {
            continue;
        }
        out.distribution = distributionOf(node);
        ClusterFileNode entry;
        entry.id = NodeId{node.meta.name};
        entry.name = node.meta.name;
        const bool isHere = isOnlyWay || node.hasAddress(server.host());
        isNamed = isNamed || isHere;
        entry.address = isHere ? server : addressOf(node, port);
        out.nodes.push_back(std::move(entry));
    }
    std::ranges::sort(out.nodes, {}, &ClusterFileNode::id);
    if (!isNamed && !out.nodes.empty()) {
        out.notes.append(
            QStringLiteral("The kubeconfig names %1, which is no node's own address "
                           "(a load balancer?): each node's API server is asked at its "
                           "internal address")
                .arg(server.host()));
    }
    if (roles.votersAssumed) {
        out.notes.append(QStringLiteral("Nothing says which nodes hold etcd: those that serve the "
                                        "API are counted as its voters"));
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
