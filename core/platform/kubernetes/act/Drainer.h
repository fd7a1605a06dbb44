// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/kubernetes/act/DrainPlan.h"
#include "core/platform/kubernetes/observe/Servers.h"

#include <QTimer>

#include <functional>
#include <set>
#include <stop_token>

namespace quorate::platform::kubernetes {

/// Empties a node that is already cordoned. Polls its pods, evicts those that have to go, and
/// succeeds when none is left and the node is still cordoned. A replacement that tolerates the
/// cordon and comes back is named, not evicted again. It never bypasses a disruption
/// budget. Each poll reads the state from the cluster, so a drain that was cut short can simply be
/// restarted. A gap (Clock::awakeSince) ends the drain: the caller must first check whether it may
/// continue.
class Drainer final : public QObject {
    Q_OBJECT
public:
    /// Timeout of the whole drain if the act sets none. Source: docs/limits.md, step job limit.
    static constexpr Seconds kLimit{600};
    /// kubectl's own pause after a refused eviction.
    static constexpr Millis kBlockedPause{5000};

    /// `stop` is the caller's token; once a stop is requested, the remaining pods stay.
    Drainer(Servers& servers, OperationId id, NodeId node, act::Drain drain, std::stop_token stop,
            QObject* parent);

    void start();
    /// Called when the node is uncordoned; the remaining pods stay.
    void cancel();
    [[nodiscard]] const OperationStatus& status() const { return m_status; }
    [[nodiscard]] const NodeId& node() const { return m_node; }
    [[nodiscard]] bool isLeftBehind() const; ///< a gap ended the drain

private:
    void stopByCaller();
    void look();
    /// Reads the node after its pods: if it is still cordoned, it got no new pods in between.
    void onPods(const Result<QJsonArray>& items);
    void onNode(const DrainPlan& plan, const Result<QJsonObject>& object);
    void onTrouble(const Error& error);
    [[nodiscard]] std::vector<PodObject> withoutReplacements(std::vector<PodObject> pods);
    void judge(const DrainPlan& plan);
    void onBudgets(const Result<QJsonArray>& items);
    void evict(const DrainPlan& plan);
    void onEvicted(const PodObject& pod, Result<KubeAnswer> answer);
    void report(const DrainPlan& plan);
    void fail(Error error);
    void failCordoned(Error error); ///< the error says that the node stays cordoned
    void succeed();
    [[nodiscard]] bool isOver() const { return m_status.state != OperationStatus::State::Running; }
    [[nodiscard]] bool isLate() const;
    /// Each reason with the pods that it holds up, by the English reason.
    [[nodiscard]] std::map<QString, std::pair<Text, QStringList>> waitingByReason() const;
    [[nodiscard]] Error lateError() const;

    struct Waiting {
        PodObject pod;
        TimePoint notBefore{};
        bool blocked = false; ///< by a disruption budget
        Text text;            ///< why the pod waits; empty: not known to be waiting
    };

    Servers& m_servers;
    NodeId m_node;
    act::Drain m_drain;
    OperationStatus m_status;
    TimePoint m_startedAt;
    TimePoint m_awakeSince; ///< Clock::awakeSince when the drain started
    QTimer m_next;
    std::stop_source m_stop;
    std::set<QString> m_asked;            ///< uids whose eviction was accepted
    std::set<QString> m_seen;             ///< uids of all pods that had to go
    std::map<QString, Waiting> m_waiting; ///< by uid
    std::set<QString> m_origins;          ///< their controllers, or their names if they have none
    QStringList m_cameBack;               ///< replacements on the node at the last poll
    std::vector<DisruptionBudget> m_budgets;
    bool m_isKubeletSilent = false;
    std::stop_token m_callersStop;
    /// Must be destroyed first: the stop may be requested on any thread.
    std::stop_callback<std::function<void()>> m_onCallersStop;
};

} // namespace quorate::platform::kubernetes
