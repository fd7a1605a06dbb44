// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Async.h"
#include "core/domain/Act.h"
#include "core/domain/ClusterFile.h"
#include "core/domain/Observation.h"
#include "core/domain/Package.h"
#include "core/platform/NodeDoor.h"
#include "core/system/Definition.h"

#include <functional>
#include <map>
#include <set>
#include <stop_token>
#include <typeindex>

namespace quorate::platform {

/// Identifies one intent. A node that has seen the key returns the first outcome and does not act
/// again.
struct IdempotencyKey {
    QString value;
    bool operator==(const IdempotencyKey&) const = default;
};

/// What a platform can automate. Other acts become manual steps.
struct Capabilities {
    std::set<QString> acts; ///< names from quorate::actName
    bool lease = false;     ///< it can hold the coordinator lease on the cluster itself
    bool staging = false;   ///< packages can be put on nodes ahead of time
    /// Supported but not permitted here: act name or "lease" → reason. For disabled actions.
    std::map<QString, Text> forbidden{};
    QString leaseNamespace{}; ///< where the lease is kept; empty if there is no choice
    /// The cluster's own identifier, independent of how it is reached: on Kubernetes, the UID of
    /// the kube-system namespace. Empty if there is none or we may not read it.
    QString clusterId{};
    /// Acts that a person does on the node, while `perform` sends nothing and watches for
    /// completion. They are not in `acts`, so plans treat them as manual steps.
    std::set<QString> byHand{};
    /// Acts that the stop token of `perform` can stop, even after it has returned a result. Work
    /// already done is not undone.
    std::set<QString> stoppable{};
    std::vector<NodeDoor> doors{};        ///< offered by every node; at most one of each kind
    systems::DefinitionPtr definition{};  ///< null on a platform without system definitions
    Variables variables{};                ///< the cluster's values for that definition's actions
    HostProfiles hosts{};                 ///< and those of each host
    bool areFixed = false;                ///< `prepare` would not change these capabilities
    bool sharesHosts = false;             ///< other known clusters may run on the same hosts
    bool changesMembersByActions = false; ///< a newcomer is any host, not a spare that it lists
    [[nodiscard]] bool isByHand(const Act& value) const { return byHand.contains(actName(value)); }
    [[nodiscard]] bool canStop(const Act& value) const
    {
        return stoppable.contains(actName(value));
    }
    [[nodiscard]] bool can(const Act& value) const { return acts.contains(actName(value)); }
};

inline constexpr Millis kLeaseLife = Seconds(180); ///< unless it is renewed (docs/limits.md)

/// The right to coordinate changes to a cluster.
struct Lease {
    QString owner;        ///< "ops1@workstation, run 7f3a"
    TimePoint acquiredAt; ///< both times use the local clock, not the cluster's
    TimePoint expiresAt;
    QString note;
    bool ours = false;
    bool operator==(const Lease&) const = default;

    /// Corrects the times for a cluster whose clock is `ahead` of ours. Ignores less than two
    /// seconds, because the cluster reports whole seconds and the response takes time to arrive.
    void setClockAhead(Millis ahead)
    {
        if (std::chrono::abs(ahead) >= Seconds(2)) {
            acquiredAt -= ahead;
            expiresAt -= ahead;
        }
    }
};

/// The bytes uploaded to a node so far, and the current speed.
struct StagingProgress {
    NodeId node;
    qint64 bytesDone = 0;
    qint64 bytesTotal = 0;
    double bytesPerSecond = 0; ///< over the last 2 s
    enum class Phase { Waiting, Sending, Verifying, Done, Failed } phase = Phase::Waiting;
    std::optional<Error> error;
};
using StagingListener =
    std::function<void(const StagingProgress&)>; ///< called on the platform's thread

/// How Quorate talks to one cluster. No call blocks; results arrive on the thread that created the
/// platform (the GUI thread). Every call has a built-in time limit, so a hung node yields a
/// Timeout. A stop request yields Cancelled. Errors name the node in their context.
class Platform {
public:
    Platform() = default;
    Platform(const Platform&) = delete;
    Platform& operator=(const Platform&) = delete;
    virtual ~Platform() = default;

    [[nodiscard]] virtual Capabilities capabilities() const = 0;
    /// Capabilities::definition, without the cost of resolving every host's settings.
    [[nodiscard]] virtual systems::DefinitionPtr definition() const
    {
        return capabilities().definition;
    }
    /// Asks the cluster what this user may do; `capabilities` is complete afterwards. Does nothing
    /// on a platform with fixed capabilities.
    [[nodiscard]] virtual Async<bool> prepare(std::stop_token stop)
    {
        return stop.stop_requested() ? ready<bool>(fail(cancelledError())) : ready<bool>(true);
    }
    /// Whether requests are waiting for a sign-in program to finish. That time does not count
    /// against the nodes.
    [[nodiscard]] virtual bool isSigningIn() const { return false; }
    /// Whether the node's poll waits for its turn on this computer. Nor does that time count.
    [[nodiscard]] virtual bool isQueued(const NodeId&) const { return false; }
    /// The cluster's current node list, for example from an address that outlives the nodes (a load
    /// balancer). Empty if there is no reliable source.
    [[nodiscard]] virtual Async<std::vector<ClusterFileNode>> findNodes(std::stop_token stop)
    {
        Q_UNUSED(stop)
        return ready<std::vector<ClusterFileNode>>({});
    }
    /// What this node reports about itself and its peers.
    [[nodiscard]] virtual Async<Observation> observe(NodeId node, std::stop_token stop) = 0;
    /// Starts an act. The caller has checked the gate; the platform does not. Conflict if the node
    /// refuses.
    [[nodiscard]] virtual Async<OperationId> perform(ActTarget target, Act act, IdempotencyKey key,
                                                     std::stop_token stop) = 0;
    /// Fetches an operation's status once; the caller polls. NotFound if the node does not know it.
    /// A rebooting node is silent for minutes: that is a Transport error, not a failed operation.
    [[nodiscard]] virtual Async<OperationStatus> follow(ActTarget target, OperationId operation,
                                                        std::stop_token stop) = 0;
    /// Checks whether an act is done: first by key (did the node ever get it?), then by the actual
    /// state. `before` is the node's last observation before the act, if any (boot id, version).
    [[nodiscard]] virtual Async<ProbeOutcome> probe(ActTarget target, Act act, IdempotencyKey key,
                                                    std::optional<Observation> before,
                                                    std::stop_token stop) = 0;
    /// Uploads the package to all `nodes` in parallel, resuming earlier attempts. Succeeds when
    /// every node has verified it. Otherwise returns the first error, after all uploads have ended.
    [[nodiscard]] virtual Async<std::vector<StagedPackage>> stage(Package package,
                                                                  std::vector<NodeId> nodes,
                                                                  StagingListener listener,
                                                                  std::stop_token stop) = 0;

    /// Returns an optional interface (Workloads.h and others in this folder), or Validation
    /// "not-offered" if this platform lacks it. Do not store the pointer: it is valid only until
    /// control returns to the event loop.
    template <typename Interface>
    [[nodiscard]] Result<Interface*> offered()
    {
        return findOffered(typeid(Interface)).map([](void* found) {
            return static_cast<Interface*>(found);
        });
    }
    /// Implements `offered`. Must return a pointer to exactly this interface type.
    [[nodiscard]] virtual Result<void*> findOffered(std::type_index type)
    {
        Q_UNUSED(type)
        return notOffered();
    }

    /// Acquire, renew and release must use the same `owner`. A Conflict on acquiring names the
    /// lease's current owner and age.
    [[nodiscard]] virtual Async<Lease> acquireLease(QString owner, QString note,
                                                    std::stop_token stop) = 0;
    [[nodiscard]] virtual Async<Lease> renewLease(QString owner, std::stop_token stop) = 0;
    [[nodiscard]] virtual Async<bool> releaseLease(QString owner, std::stop_token stop) = 0;
    /// nullopt: nobody holds it.
    [[nodiscard]] virtual Async<std::optional<Lease>> readLease(std::stop_token stop) = 0;

protected:
    [[nodiscard]] static Result<void*> notOffered()
    {
        return fail(ErrorKind::Validation, QStringLiteral("not-offered"),
                    Text::tr("This cluster type does not support this feature"));
    }
};

/// Calls an optional interface and returns the result, or an error if it is unavailable:
/// `askOffered<Workloads>(platform, [](Workloads& of) { return of.inventory({}); })`
template <typename Interface, typename Call>
[[nodiscard]] auto askOffered(Platform& platform, Call call)
    -> decltype(call(std::declval<Interface&>()))
{
    using Answer = typename decltype(call(std::declval<Interface&>()).result())::value_type;
    const Result<Interface*> found = platform.offered<Interface>();
    return found ? call(**found) : ready<Answer>(fail(found.error()));
}

} // namespace quorate::platform
