// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/Platform.h"

#include <QObject>

namespace quorate::service {

class ClusterService;
struct Context;

/// Runs a command that names a cluster (act::Command::cluster) through that cluster's platform,
/// which has its secrets. The calls are those of Platform.
class DutyRouter final : public QObject {
public:
    /// Follows the operation on the router's own cluster, without coming back to the router.
    using FollowOwn = std::function<Async<OperationStatus>(const ActTarget&)>;

    DutyRouter(Context& context, ClusterId own)
        : m_context(context)
        , m_own(std::move(own))
    {}

    [[nodiscard]] static bool isRouted(const Act& act);
    [[nodiscard]] bool isRouted(const OperationId& operation) const
    {
        return m_sent.contains(operation.value);
    }

    /// A handover is sent only to the leader.
    [[nodiscard]] Async<OperationId> perform(const Act& act, const platform::IdempotencyKey& key);
    /// A handover ends once its cluster can spare the node again.
    [[nodiscard]] Async<OperationStatus> follow(const OperationId& operation,
                                                const FollowOwn& followOwn);
    [[nodiscard]] Async<ProbeOutcome> probe(const Act& act, const platform::IdempotencyKey& key);

    /// A host has one lease, so the other clusters act under the same owner.
    void shareLease(const QString& owner, const QString& note);
    [[nodiscard]] Async<bool> releaseLeases();

private:
    struct Sent {
        ClusterId cluster{};
        NodeId node{};
        act::Command command{};
        bool handsOver = false;
        bool isSkipped = false;
        std::optional<TimePoint> doneAt{};
    };

    void record(const Act& act, const QString& key);
    [[nodiscard]] Async<ClusterService*> refreshed(const QString& key);
    [[nodiscard]] Async<OperationId> send(ClusterService& cluster, const QString& key);

    Context& m_context;
    ClusterId m_own;
    QString m_leaseOwner;
    QString m_leaseNote;
    std::set<ClusterId> m_leased;
    std::map<QString, Sent> m_sent; ///< by key, which is also the operation's ID
};

} // namespace quorate::service
