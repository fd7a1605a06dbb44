// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/net/HttpClient.h"
#include "core/platform/kubernetes/Kubernetes.h"
#include "core/platform/kubernetes/client/EtcdWire.h"

namespace quorate::platform::kubernetes {

/// What one etcd member reported in one round; unanswered parts are nullopt.
struct EtcdAnswers {
    std::optional<HealthCheck> health;
    std::optional<EtcdStatus> status;
    std::optional<std::vector<EtcdMember>> members;
    std::optional<Error> trouble; ///< why the requests failed; set only if none was answered
};

/// Talks to one node's etcd by gRPC, the only protocol that every distribution serves on its client
/// port.
class EtcdClient final : public QObject {
    Q_OBJECT
public:
    /// `options.etcd` must be set. Connects through the same proxy as the API servers' clients.
    EtcdClient(const KubernetesOptions& options, const QString& host, QObject* parent = nullptr);

    /// Never fails: errors go into `EtcdAnswers::trouble`. Completes within `limit`.
    [[nodiscard]] Async<EtcdAnswers> ask(Millis limit, std::stop_token stop);
    /// Removes an etcd member by id. Do not pass this member's own id: it would stop responding.
    [[nodiscard]] Async<bool> removeMember(const QString& id, Millis limit, std::stop_token stop);
    /// Promotes a learner to voter; returns false if it has not caught up yet.
    [[nodiscard]] Async<bool> promoteMember(const QString& id, Millis limit, std::stop_token stop);
    /// Pending requests fail with Cancelled immediately.
    void shutDown() { m_client.shutDown(); }

private:
    struct Round;
    using RoundPtr = std::shared_ptr<Round>;
    using Take = void (*)(EtcdAnswers&, const GrpcReply&);
    [[nodiscard]] Async<GrpcReply> call(const char* method, const QByteArray& message, Millis limit,
                                        std::stop_token stop);
    void send(const RoundPtr& round, const char* method, const QByteArray& message, Take take);
    static void part(Round& round);

    net::HttpClient m_client;
    QUrl m_url;
};

} // namespace quorate::platform::kubernetes
