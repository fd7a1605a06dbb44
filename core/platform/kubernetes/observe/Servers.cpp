// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/kubernetes/observe/Servers.h"

#include "core/platform/kubernetes/Discover.h"
#include "core/platform/kubernetes/observe/EtcdOnly.h"

#include <QJsonDocument>
#include <QPointer>

#include <algorithm>

namespace quorate::platform::kubernetes {
namespace {

Error unknownNode(const NodeId& node)
{
    return makeError(ErrorKind::Validation, QStringLiteral("unknown-node"),
                     Text::tr("This cluster has no node named \"%1\"").arg(node.value));
}

/// Whether to try another server because this one is unreachable, unhealthy or busy.
bool mayDoBetter(const Result<KubeAnswer>& answer)
{
    if (answer) {
        return answer->status >= 500 || answer->status == 429;
    }
    switch (answer.error().kind) {
    case ErrorKind::Transport:
    case ErrorKind::Timeout:
    case ErrorKind::Tls:
    case ErrorKind::Server:
    case ErrorKind::Protocol: return true;
    default: return false;
    }
}

} // namespace

struct Servers::Tour {
    Send send;
    std::vector<KubeClient*> left;
    std::stop_token stop;
    Resolver<KubeAnswer> out;
    std::optional<Result<KubeAnswer>> best; ///< the first bad response, or else the first error
};

Servers::Servers(KubernetesOptions options, QObject* parent)
    : QObject(parent)
    , m_options(std::move(options))
{
    QStringList names;
    for (const ClusterFileNode& node : m_options.nodes) {
        names.append(node.id.value);
    }
    for (const ClusterFileNode& node : m_options.nodes) {
        if (isEtcdOnly(node.address)) {
            m_etcdOnly[node.id] =
                m_options.etcd ? new EtcdClient(m_options, node.address.host(), this) : nullptr;
        } else {
            m_servers.push_back(new ApiServer(m_options, node, names, m_membership, this));
        }
    }
    if (!namesANode(m_options) && m_options.server.isValid()) {
        m_named = std::make_unique<KubeClient>(
            clientOptions(m_options, m_options.server.host(), m_options.server));
    }
}

Servers::~Servers()
{
    // Cancel pending requests now, while everything their continuations use still exists.
    for (KubeClient* client : inOrder()) {
        client->shutDown();
    }
}

ApiServer* Servers::find(const NodeId& node) const
{
    const auto found = std::ranges::find_if(
        m_servers, [&node](const ApiServer* server) { return server->node().id == node; });
    return found == m_servers.end() ? nullptr : *found;
}

bool Servers::isNamedSilent() const
{
    return std::ranges::any_of(m_servers, [this](const ApiServer* server) {
        return server->isSilent()
               && isSameServer(server->client().options().server, m_options.server);
    });
}

Async<Observation> Servers::observe(const NodeId& node, std::stop_token stop)
{
    if (ApiServer* server = find(node)) {
        Resolver<Observation> out;
        const QPointer<Servers> self(this);
        deliver(server->observe(std::move(stop)), this,
                [self, out, server](Result<Observation> seen) {
                    if (seen && seen->cluster.majority == std::optional(true)) {
                        self->m_preferred = &server->client();
                    }
                    out.resolve(std::move(seen));
                });
        return out.future();
    }
    ApiServer* server = witness();
    if (server == nullptr) {
        return ready<Observation>(fail(unknownNode(node)));
    }
    return m_etcdOnly.contains(node) ? observeEtcdOnly(node, *server, stop)
                                     : server->observeWorker(node.value, std::move(stop));
}

ApiServer* Servers::witness() const
{
    const auto best = std::ranges::max_element(m_servers, {}, [this](const ApiServer* server) {
        return std::pair(!server->isSilent(), &server->client() == m_preferred);
    });
    return best == m_servers.end() ? nullptr : *best;
}

Async<Observation> Servers::observeEtcdOnly(const NodeId& node, ApiServer& server,
                                            const std::stop_token& stop)
{
    EtcdClient* etcd = m_etcdOnly.at(node);
    const Resolver<Observation> out;
    deliver(etcd != nullptr ? etcd->ask(m_options.poll.answer, stop)
                            : ready<EtcdAnswers>(EtcdAnswers{}),
            this,
            [this, node, out, asked = server.askSignedIn(stop)](const Result<EtcdAnswers>& said) {
                const EtcdAnswers own = said.value_or(EtcdAnswers{});
                if (own.members) {
                    *m_membership = {own.members, m_options.clock->now()};
                }
                deliver(asked, this, [this, node, out, own](const Result<ServerAnswers>& told) {
                    out.resolve(mergeEtcdOnly(node.value, own, told, m_options.clock->now()));
                });
            });
    return out.future();
}

TimePoint Servers::serverNow() const
{
    for (const ApiServer* server : m_servers) {
        if (&server->client() == m_preferred) {
            return server->serverNow();
        }
    }
    return m_servers.empty() ? m_options.clock->now() : m_servers.front()->serverNow();
}

QString Servers::version() const
{
    for (const ApiServer* server : m_servers) {
        if (!server->version().isEmpty()) {
            return server->version();
        }
    }
    return {};
}

std::vector<KubeClient*> Servers::inOrder() const
{
    std::vector<KubeClient*> all;
    for (const ApiServer* server : m_servers) {
        all.push_back(&server->client());
    }
    if (m_named) {
        all.push_back(m_named.get());
    }
    std::stable_partition(all.begin(), all.end(),
                          [this](KubeClient* c) { return c == m_preferred; });
    return all;
}

Async<KubeAnswer> Servers::askAny(Send send, std::stop_token stop)
{
    auto tour = std::make_shared<Tour>();
    tour->send = std::move(send);
    tour->left = inOrder();
    tour->stop = std::move(stop);
    next(tour);
    return tour->out.future();
}

void Servers::next(const std::shared_ptr<Tour>& tour)
{
    if (tour->left.empty() || tour->stop.stop_requested()) {
        tour->out.resolve(tour->best.value_or(
            fail(tour->stop.stop_requested()
                     ? cancelledError()
                     : makeError(ErrorKind::Validation, QStringLiteral("no-nodes"),
                                 Text::tr("No API server is known for this cluster")))));
        return;
    }
    KubeClient* client = tour->left.front();
    tour->left.erase(tour->left.begin());
    deliver(tour->send(*client), this, [this, tour, client](Result<KubeAnswer> answer) {
        if (!mayDoBetter(answer)) {
            if (answer) {
                m_preferred = client;
            }
            tour->out.resolve(std::move(answer));
            return;
        }
        if (!tour->best || (answer && !*tour->best)) {
            tour->best = std::move(answer);
        }
        next(tour);
    });
}

Async<KubeAnswer> Servers::get(QString path, QUrlQuery query, std::stop_token stop)
{
    return askAny(
        [path = std::move(path), query = std::move(query), stop](KubeClient& client) {
            KubeRequest request;
            request.path = path;
            request.query = query;
            return client.send(std::move(request), stop);
        },
        stop);
}

Async<QJsonObject> Servers::getJson(QString path, QUrlQuery query, std::stop_token stop)
{
    return andThen(get(std::move(path), std::move(query), std::move(stop)),
                   [](const KubeAnswer& answer) -> Result<QJsonObject> {
                       if (!answer.isOk()) {
                           return fail(kubeError(statusFrom(answer), answer.endpoint));
                       }
                       return parseJsonObject(answer.body, kKubeJson);
                   });
}

Async<QJsonArray> Servers::list(QString path, QString fieldSelector, std::stop_token stop)
{
    const auto items = std::make_shared<QJsonArray>();
    KubeListOptions options;
    options.fieldSelector = std::move(fieldSelector);
    return andThen(each(
                       std::move(path), std::move(options), [items] { *items = {}; },
                       [items](const QJsonObject& item) { items->append(item); }, std::move(stop)),
                   [items]() -> Result<QJsonArray> { return *items; });
}

Async<void> Servers::each(QString path, KubeListOptions options, std::function<void()> begin,
                          std::function<void(const QJsonObject&)> take, std::stop_token stop)
{
    const auto add = [take = std::move(take)](const QJsonObject& page) -> Result<void> {
        for (const QJsonValue value : page.value(QStringLiteral("items")).toArray()) {
            take(value.toObject());
        }
        return {};
    };
    auto listed = askAny(
        [begin = std::move(begin), path = std::move(path), options = std::move(options), add,
         stop](KubeClient& client) {
            begin();
            return andThen(
                listPages(client, path, options, add, stop),
                [](const KubeListEnd&) -> Result<KubeAnswer> { return KubeAnswer{.status = 200}; });
        },
        stop);
    return andThen(std::move(listed), [](const KubeAnswer&) { return Result<void>(); });
}

Async<KubeAnswer> Servers::change(KubeRequest request, std::stop_token stop)
{
    const QPointer<Servers> self(this);
    // Do a quorum read first, to find a server that responds and is able to write.
    return andThen(
        get(QStringLiteral("/api/v1/namespaces/default"), {}, stop),
        [self, request = std::move(request), stop](const KubeAnswer& found) -> Async<KubeAnswer> {
            if (found.status >= 500) { // no server is healthy enough to accept a change
                return ready<KubeAnswer>(fail(kubeError(statusFrom(found), found.endpoint)));
            }
            if (!self) {
                return ready<KubeAnswer>(fail(cancelledError()));
            }
            return self->inOrder().front()->send(request, stop);
        });
}

Async<QJsonObject> Servers::changeJson(KubeRequest request, std::stop_token stop)
{
    return andThen(change(std::move(request), std::move(stop)),
                   [](const KubeAnswer& answer) -> Result<QJsonObject> {
                       if (!answer.isOk()) {
                           return fail(kubeError(statusFrom(answer), answer.endpoint));
                       }
                       return parseJsonObject(answer.body, kKubeJson);
                   });
}

QString nodePath(const NodeId& node)
{
    return QStringLiteral("/api/v1/nodes") + kubePath({node.value});
}

KubeRequest jsonRequest(const QByteArray& method, const QString& path, const QJsonObject& body)
{
    KubeRequest request;
    request.method = method;
    request.path = path;
    request.body = QJsonDocument(body).toJson(QJsonDocument::Compact);
    return request;
}

} // namespace quorate::platform::kubernetes
