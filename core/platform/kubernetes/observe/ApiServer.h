// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/kubernetes/client/EtcdClient.h"
#include "core/platform/kubernetes/observe/NodeStore.h"

namespace quorate::platform::kubernetes {

/// The most recent member list reported by any etcd member. Used for nodes whose own etcd does not
/// respond.
struct Membership {
    std::optional<std::vector<EtcdMember>> list;
    TimePoint toldAt{};
};

/// An older etcd member list is stale: a member may have joined since. The same limit applies to
/// every response (docs/limits.md).
constexpr Seconds kMembershipMax{15};

/// Timeout of one request to one API server outside a poll.
constexpr Millis kAnswerMax = KubernetesPollTimes().answer;

/// The API server of one control-plane node: its own status and its view of all nodes.
class ApiServer final : public QObject {
    Q_OBJECT
public:
    /// `leases`: the nodes whose kubelet leases are read with each observation.
    ApiServer(const KubernetesOptions& options, ClusterFileNode node, QStringList leases,
              std::shared_ptr<Membership> membership, QObject* parent = nullptr);
    ~ApiServer() override;

    [[nodiscard]] const ClusterFileNode& node() const { return m_node; }
    [[nodiscard]] KubeClient& client() const { return *m_client; }
    [[nodiscard]] bool isSilent() const { return m_wasSilent; } ///< in the last round
    /// The server's gitVersion; empty until it is known.
    [[nodiscard]] const QString& version() const { return m_version; }
    /// The server's current time, estimated from its last response.
    [[nodiscard]] TimePoint serverNow() const { return m_clock->now() + m_skew; }

    [[nodiscard]] Async<Observation> observe(std::stop_token stop);
    [[nodiscard]] Async<Observation> observeWorker(QString worker, std::stop_token stop);
    /// One round of requests, not yet merged.
    [[nodiscard]] Async<ServerAnswers> askSignedIn(std::stop_token stop);

private:
    struct Round;
    using RoundPtr = std::shared_ptr<Round>;
    using Take = void (ApiServer::*)(Round&, const KubeAnswer&);
    [[nodiscard]] Async<ServerAnswers> ask(std::stop_token stop);
    [[nodiscard]] Async<Observation> merged(ServerAnswers answers);
    void queue(Round& round, const QString& path, const QUrlQuery& query, Take take) const;
    void queueLeases(Round& round) const;
    void sendNext(const RoundPtr& round);
    void sendWaiting(const RoundPtr& round);
    void send(const RoundPtr& round, const QString& path, const QUrlQuery& query, Take take);
    [[nodiscard]] KubeRequest requestOf(const Round& round, const QString& path,
                                        const QUrlQuery& query) const;
    void transmit(const RoundPtr& round, KubeRequest request, Take take);
    void askOwnNode(const RoundPtr& round, bool onNewConnection);
    void answered(const RoundPtr& round, Take take, const Result<KubeAnswer>& answer);
    void awaitList(const RoundPtr& round, bool remembered);
    void askMore(const RoundPtr& round);
    void askEtcd(const RoundPtr& round);
    void part(const RoundPtr& round);
    void finish(const RoundPtr& round);
    void takeReadyz(Round& round, const KubeAnswer& answer);
    void takeLivez(Round& round, const KubeAnswer& answer);
    void takeVersion(Round& round, const KubeAnswer& answer);
    void takeOwnNode(Round& round, const KubeAnswer& answer);
    void takeLease(Round& round, const KubeAnswer& answer);
    void takeLeases(Round& round, const KubeAnswer& answer);
    void takeEndpoints(Round& round, const KubeAnswer& answer);

    ClusterFileNode m_node;
    bool m_secondHand = false; ///< behind a gateway, so the responding node is unknown
    QStringList m_leases;
    std::shared_ptr<Membership> m_membership;
    std::shared_ptr<const Clock> m_clock;
    std::optional<Millis> m_grace;
    KubernetesPollTimes m_times;
    std::shared_ptr<KubeClient> m_client;
    std::unique_ptr<EtcdClient> m_etcd;
    NodeStore* m_store = nullptr;
    QString m_version;
    std::optional<QStringList> m_endpoints;
    std::map<QString, LeaseObject> m_heard; ///< the newest lease of each node
    bool m_mayListLeases = true;
    Millis m_skew{0};
    std::optional<QString> m_balancer; ///< the kubeconfig's host, until this server responds
    bool m_awaitedMembers = false;
    bool m_wasSilent = false;
    bool m_wasWithoutMajority = false;
    bool m_wasReady = true; ///< according to its last readyz
};

} // namespace quorate::platform::kubernetes
