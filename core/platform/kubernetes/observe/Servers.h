// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/kubernetes/observe/Access.h"
#include "core/platform/kubernetes/observe/ApiServer.h"

namespace quorate::platform::kubernetes {

/// The API servers of one cluster. Routes requests that any of them can serve. Lives on one thread.
class Servers final : public QObject {
    Q_OBJECT
public:
    explicit Servers(KubernetesOptions options, QObject* parent = nullptr);
    ~Servers() override;

    [[nodiscard]] const KubernetesOptions& options() const { return m_options; }
    [[nodiscard]] ApiServer* find(const NodeId& node) const; ///< null: not a control-plane node
    /// Whether the kubeconfig points at a node's own address and that node missed its last poll.
    [[nodiscard]] bool isNamedSilent() const;
    [[nodiscard]] Async<Observation> observe(const NodeId& node, std::stop_token stop);
    /// The current time on the server that responded last.
    [[nodiscard]] TimePoint serverNow() const;
    [[nodiscard]] QString version() const;

    using Send = std::function<Async<KubeAnswer>(KubeClient&)>;
    /// Tries each server in turn until one responds, starting with the one that responded last.
    /// Only for requests that are safe to repeat. After a 5xx or 429 it tries the next server, if
    /// there is one.
    [[nodiscard]] Async<KubeAnswer> askAny(Send send, std::stop_token stop);
    [[nodiscard]] Async<KubeAnswer> get(QString path, QUrlQuery query, std::stop_token stop);
    [[nodiscard]] Async<QJsonObject> getJson(QString path, QUrlQuery query, std::stop_token stop);
    /// All objects of a collection, on the first server that answers.
    [[nodiscard]] Async<QJsonArray> list(QString path, QString fieldSelector, std::stop_token stop);
    /// Like `list`, for large collections: passes each object to `take` as its page arrives and
    /// keeps none. `begin` is called before each server is tried.
    [[nodiscard]] Async<void> each(QString path, KubeListOptions options,
                                   std::function<void()> begin,
                                   std::function<void(const QJsonObject&)> take,
                                   std::stop_token stop);
    /// Sends a change to a server that has just answered a read. Never retries on another server.
    [[nodiscard]] Async<KubeAnswer> change(KubeRequest request, std::stop_token stop);
    /// 2xx with an object, or its error.
    [[nodiscard]] Async<QJsonObject> changeJson(KubeRequest request, std::stop_token stop);

private:
    struct Tour;
    void next(const std::shared_ptr<Tour>& tour);
    [[nodiscard]] std::vector<KubeClient*> inOrder() const;
    /// The server to ask about a node that has none; null if the cluster has no server.
    [[nodiscard]] ApiServer* witness() const;
    [[nodiscard]] Async<Observation> observeEtcdOnly(const NodeId& node, ApiServer& server,
                                                     const std::stop_token& stop);

    KubernetesOptions m_options;
    std::vector<ApiServer*> m_servers;
    std::shared_ptr<Membership> m_membership = std::make_shared<Membership>();
    std::map<NodeId, EtcdClient*> m_etcdOnly; ///< children; null without access to etcd
    std::unique_ptr<KubeClient> m_named; ///< for the kubeconfig's server, unless that is a node
    KubeClient* m_preferred = nullptr;
};

[[nodiscard]] QString nodePath(const NodeId& node);
/// A JSON request with a body.
[[nodiscard]] KubeRequest jsonRequest(const QByteArray& method, const QString& path,
                                      const QJsonObject& body);

} // namespace quorate::platform::kubernetes
