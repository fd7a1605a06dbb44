// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/nodeadmin/NodeAdminPlatform.h"

#include "core/platform/nodeadmin/ActRequests.h"
#include "core/platform/nodeadmin/Probe.h"

#include <QDir>
#include <QJsonDocument>

namespace quorate::platform {
namespace nodeadmin {
namespace {

Error wrongNode(const NodeId& wanted, const NodeId& found)
{
    return makeError(ErrorKind::Protocol, QStringLiteral("wrong-node"),
                     Text::tr("The node at this address identifies itself as \"%1\", not \"%2\"")
                         .arg(found.value, wanted.value),
                     Text::tr("Correct the node addresses of this cluster"));
}

Result<Observation> joinObservation(const NodeClientPtr& node, const QJsonObject& self,
                                    const QJsonObject& cluster, TimePoint now)
{
    auto answer = decodeNode(self);
    if (!answer) {
        return fail(answer.error().withContext(node->label()));
    }
    auto view = decodeCluster(cluster);
    if (!view) {
        return fail(view.error().withContext(node->label()));
    }
    if (node->id().isEmpty()) {
        node->adoptId(answer->id);
    } else if (answer->id != node->id()) {
        return fail(wrongNode(node->id(), answer->id).withContext(node->label()));
    }
    Observation observation;
    observation.node = answer->id;
    observation.observedAt = now;
    observation.self = std::move(answer->self);
    observation.cluster = *std::move(view);
    return observation;
}

/// Fetches node and cluster state in one request, so that they are consistent.
Async<Observation> observeNode(std::shared_ptr<Nodes> nodes, NodeClientPtr node,
                               std::stop_token stop)
{
    return andThen(node->getJson(QStringLiteral("/cluster?include=node"), std::move(stop)),
                   [nodes, node](const QJsonObject& cluster) {
                       nodes->answered(node);
                       auto joined = joinObservation(node, cluster[u"node"].toObject(), cluster,
                                                     nodes->clock().now());
                       if (joined) {
                           nodes->learnMembers(joined->cluster);
                       }
                       return joined;
                   });
}

/// Ids of cluster-wide operations include the node that runs them: "node-1/op-17".
OperationId clusterOperation(const NodeId& node, const OperationId& operation)
{
    return OperationId{node.value + QLatin1Char('/') + operation.value};
}

Result<std::pair<NodeClientPtr, OperationId>>
resolveOperation(const Nodes& nodes, const ActTarget& target, const OperationId& operation)
{
    if (target.node) {
        return nodes.findWithCandidates(*target.node).map([&operation](const NodeClientPtr& node) {
            return std::pair(node, operation);
        });
    }
    for (const NodeClientPtr& node : nodes.all()) {
        const QString prefix = node->id().value + QLatin1Char('/');
        if (operation.value.startsWith(prefix)) {
            return std::pair(node, OperationId{operation.value.mid(prefix.size())});
        }
    }
    return fail(ErrorKind::NotFound, QStringLiteral("operation-unknown"),
                Text::tr("Operation %1 was not found on any node").arg(operation.value));
}

Result<void> checkFolder(const Act& act)
{
    const auto* backup = std::get_if<act::TakeBackup>(&act);
    if (backup != nullptr && !QDir::isAbsolutePath(backup->folder)) {
        return fail(ErrorKind::Validation, QStringLiteral("no-backup-folder"),
                    Text::tr("The backup needs a folder on this computer"),
                    Text::tr("Choose a folder"));
    }
    return {};
}

Async<OperationId> performOn(std::shared_ptr<Backups> backups, NodeClientPtr node, Act act,
                             IdempotencyKey key, std::stop_token stop)
{
    const auto wanted = requestFor(act);
    if (!wanted) {
        return ready<OperationId>(
            fail(ErrorKind::Validation, QStringLiteral("act-not-remote"),
                 Text::tr("\"%1\" cannot be sent to a node").arg(actTitle(act))));
    }
    if (auto folder = checkFolder(act); !folder) {
        return ready<OperationId>(fail(folder.error()));
    }
    auto request = node->request("POST", wanted->path);
    request.idempotencyKey = key.value;
    if (!wanted->body.isEmpty()) {
        request.body = QJsonDocument(wanted->body).toJson(QJsonDocument::Compact);
    }
    return andThen(node->sendJson(std::move(request), std::move(stop)),
                   [backups, node, act](const QJsonObject& object) -> Result<OperationId> {
                       auto accepted = decodeAccepted(object);
                       if (!accepted) {
                           return fail(accepted.error().withContext(node->label()));
                       }
                       if (const auto* backup = std::get_if<act::TakeBackup>(&act)) {
                           backups->expect(node->id(), accepted->status.id, backup->folder);
                       }
                       return accepted->status.id;
                   });
}

} // namespace

NodeAdminPlatform::NodeAdminPlatform(NodeAdminOptions options)
    : m_backups(std::make_shared<Backups>())
    , m_doors(options.doors)
{
    const Seconds ttl = options.leaseTtl;
    const bool offersProbe = options.offersProbe;
    m_nodes = std::make_shared<Nodes>(std::move(options));
    m_probes = offersProbe ? std::make_unique<NodeProbes>(*this, m_nodes) : nullptr;
    m_leases = std::make_shared<Leases>(m_nodes, ttl);
    m_metering = std::make_unique<NodeMetering>(m_nodes);
    m_certificates = std::make_unique<NodeCertificates>(m_nodes);
    m_keptBackups = std::make_unique<BackupsApi>(m_nodes);
    m_members = std::make_unique<MembersApi>(m_nodes);
    m_products = std::make_unique<ProductsApi>(m_nodes);
    m_replication = std::make_unique<ReplicationApi>(m_nodes);
    m_services = std::make_unique<ServicesApi>(m_nodes);
}

NodeAdminPlatform::~NodeAdminPlatform()
{
    for (const auto& staging : std::exchange(m_stagings, {})) {
        if (const auto alive = staging.lock()) {
            alive->cancel();
        }
    }
    m_nodes->http()->shutDown();
}

Capabilities NodeAdminPlatform::capabilities() const
{
    Capabilities out;
    for (const Act& act : everyAct()) {
        if (requestFor(act) || std::holds_alternative<act::StagePackage>(act)) {
            out.acts.insert(actName(act));
        }
    }
    out.lease = true;
    out.staging = true;
    out.doors = m_doors;
    return out;
}

Async<Observation> NodeAdminPlatform::observe(NodeId node, std::stop_token stop)
{
    auto client = m_nodes->find(node);
    return client ? observeNode(m_nodes, *client, std::move(stop))
                  : ready<Observation>(fail(client.error()));
}

Async<OperationId> NodeAdminPlatform::perform(ActTarget target, Act act, IdempotencyKey key,
                                              std::stop_token stop)
{
    if (target.node) {
        auto client = m_nodes->find(*target.node);
        return client ? performOn(m_backups, *client, std::move(act), key, std::move(stop))
                      : ready<OperationId>(fail(client.error()));
    }
    // Send it to one node that has just responded. Once it is sent, never try another.
    return andThen(m_nodes->firstAnswering(stop),
                   [backups = m_backups, act, key, stop](const NodeClientPtr& node) {
                       return andThen(performOn(backups, node, act, key, stop),
                                      [node](const OperationId& id) -> Result<OperationId> {
                                          return clusterOperation(node->id(), id);
                                      });
                   });
}

Async<OperationStatus> NodeAdminPlatform::follow(ActTarget target, OperationId operation,
                                                 std::stop_token stop)
{
    auto where = resolveOperation(*m_nodes, target, operation);
    if (!where) {
        return ready<OperationStatus>(fail(where.error()));
    }
    const NodeClientPtr node = where->first;
    const OperationId id = where->second;
    const QString path =
        QStringLiteral("/operations/") + QString::fromLatin1(QUrl::toPercentEncoding(id.value));
    return andThen(node->getJson(path, std::move(stop)),
                   [backups = m_backups, node,
                    operation](const QJsonObject& object) -> Result<OperationStatus> {
                       auto answer = decodeOperation(object);
                       if (!answer) {
                           return fail(answer.error().withContext(node->label()));
                       }
                       OperationStatus status = backups->adjusted(node, *answer);
                       status.id = operation;
                       return status;
                   });
}

Async<ProbeOutcome> NodeAdminPlatform::probe(ActTarget target, Act act, IdempotencyKey key,
                                             std::optional<Observation> before,
                                             std::stop_token stop)
{
    auto probe = std::make_shared<Probe>(m_nodes, m_backups, std::move(act), std::move(key),
                                         std::move(before));
    if (!target.node) {
        return probe->askAll(std::move(stop));
    }
    auto client = m_nodes->find(*target.node);
    return client ? probe->askNode(*client, std::move(stop))
                  : ready<ProbeOutcome>(fail(client.error()));
}

Async<std::vector<StagedPackage>> NodeAdminPlatform::stage(Package package,
                                                           std::vector<NodeId> nodes,
                                                           StagingListener listener,
                                                           std::stop_token stop)
{
    std::erase_if(m_stagings, [](const auto& staging) { return staging.expired(); });
    auto stager =
        std::make_shared<Stager>(m_nodes, std::move(package), std::move(listener), std::move(stop));
    m_stagings.push_back(stager);
    return stager->run(nodes);
}

Async<std::vector<ClusterFileNode>> NodeAdminPlatform::findNodes(std::stop_token)
{
    return ready<std::vector<ClusterFileNode>>(m_nodes->members());
}

Result<void*> NodeAdminPlatform::findOffered(std::type_index type)
{
    if (type == typeid(ClientProbes) && m_probes) {
        return static_cast<ClientProbes*>(m_probes.get());
    }
    if (type == typeid(Certificates)) {
        return static_cast<Certificates*>(m_certificates.get());
    }
    if (type == typeid(KeptBackups)) {
        return static_cast<KeptBackups*>(m_keptBackups.get());
    }
    if (type == typeid(Members)) {
        return static_cast<Members*>(m_members.get());
    }
    if (type == typeid(Metering)) {
        return static_cast<Metering*>(m_metering.get());
    }
    if (type == typeid(Products)) {
        return static_cast<Products*>(m_products.get());
    }
    if (type == typeid(Replication)) {
        return static_cast<Replication*>(m_replication.get());
    }
    if (type == typeid(Workloads)) {
        return static_cast<Workloads*>(m_services.get());
    }
    return type == typeid(Properties) ? static_cast<Properties*>(m_services.get()) : notOffered();
}

Async<Lease> NodeAdminPlatform::acquireLease(QString owner, QString note, std::stop_token stop)
{
    return m_leases->acquire(std::move(owner), std::move(note), std::move(stop));
}

Async<Lease> NodeAdminPlatform::renewLease(QString owner, std::stop_token stop)
{
    return m_leases->renew(std::move(owner), std::move(stop));
}

Async<bool> NodeAdminPlatform::releaseLease(QString owner, std::stop_token stop)
{
    return m_leases->release(std::move(owner), std::move(stop));
}

Async<std::optional<Lease>> NodeAdminPlatform::readLease(std::stop_token stop)
{
    return m_leases->read(std::move(stop));
}

} // namespace nodeadmin

std::unique_ptr<Platform> makeNodeAdminPlatform(NodeAdminOptions options)
{
    return std::make_unique<nodeadmin::NodeAdminPlatform>(std::move(options));
}

} // namespace quorate::platform
