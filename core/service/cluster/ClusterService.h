// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Async.h"
#include "core/base/Secret.h"
#include "core/domain/ClusterSnapshot.h"
#include "core/platform/Platform.h"
#include "core/procedure/check/Checks.h"
#include "core/procedure/check/Inspection.h"
#include "core/quorum/Quorum.h"
#include "core/service/cluster/Change.h"
#include "core/service/cluster/RunHold.h"
#include "core/store/Store.h"

#include <QObject>

namespace quorate::service {

struct OtherRun;
using OtherRunPtr = std::shared_ptr<const OtherRun>;

enum class ConnectionState {
    Connecting,
    Connected,
    Partly,
    Disconnected,
    NeedsPassword,
    NeedsTrust
};

/// What the windows show about one cluster; immutable, complete, timestamped.
struct ClusterStatus {
    ClusterIdentity identity;
    SnapshotPtr snapshot;          ///< never null
    quorum::Assessment assessment; ///< as of `assessedAt`
    TimePoint assessedAt;
    ConnectionState connection = ConnectionState::Connecting;
    int nodesReachable = 0;
    std::optional<Error>
        connectionError; ///< the one that matters most: trust, password, then transport
    /// The last response of any node, or else when polling began.
    std::optional<TimePoint> unseenSince{};
    QString user;
    bool readOnly = false;
    bool practice = false; ///< confirmed by the nodes, not just claimed by the cluster file
    double speed = 1;
    std::vector<store::HistoryPoint> history; ///< last 24 h, oldest first
    std::optional<platform::Lease> lease;
    QString leaseNamespace{}; ///< where the lease is kept; empty: the platform has no choice
    bool asksEtcd = false;    ///< etcd is queried directly, with its own certificate
    std::optional<Error>
        etcdError{}; ///< why etcd is not queried although a certificate was supplied
    std::vector<OtherRunPtr> otherRuns{}; ///< see team/OtherRuns.h; unfinished ones first
    RunHold hold{};
    bool operator==(const ClusterStatus&) const = default;
};
using StatusPtr = std::shared_ptr<const ClusterStatus>;

/// What one act on one node would mean.
struct ActPreview {
    quorum::GateVerdict gate;    ///< Yes for acts that take no node out
    Text title;                  ///< "Reboot node-2"
    Text consequence;            ///< what will be sent, and what it does to users
    bool needsTypedName = false; ///< destructive, and on production
    bool byHand =
        false; ///< a person does it on the node; Quorate sends nothing and watches until it is done
    bool canStop =
        false; ///< `stopWaiting` works: the act is done by hand, or the platform can stop it
    bool operator==(const ActPreview&) const = default;
};
struct ActProgress {
    NodeId node;
    Act act;
    double progress = 0;
    Text message;
    bool ended = false;
    std::optional<Error> error;
    TimePoint startedAt;
    bool byHand = false;
    bool canStop = false; ///< as in ActPreview
};

/// One connected cluster: polls every node (2 s in the foreground, 10 s in the background:
/// docs/limits.md), publishes ClusterStatus, carries out single acts behind the gate. Lives on the
/// GUI thread; owned by ClusterRegistry.
class ClusterService : public QObject {
    Q_OBJECT
public:
    explicit ClusterService(QObject* parent = nullptr)
        : QObject(parent)
    {
        connect(this, &ClusterService::changeProgressed, this, [this](const ChangeProgress& now) {
            m_activeChange = now.ended ? std::nullopt : std::optional(now);
        });
    }
    ~ClusterService() override = default;
    [[nodiscard]] virtual StatusPtr status() const = 0;
    /// The data needed to reconnect. Like any cluster file, it holds no secret.
    [[nodiscard]] virtual ClusterFile clusterFile() const = 0;
    [[nodiscard]] virtual platform::Platform& platform() = 0;
    virtual void setForeground(bool foreground) = 0;
    /// Observes every node now; resolves when all have responded or failed.
    [[nodiscard]] virtual Async<StatusPtr> refresh() = 0;
    /// Based on the current status. For drain, resume, reboot, shutdown and start/stop service.
    [[nodiscard]] virtual ActPreview preview(const NodeId& node, const Act& act) const = 0;
    /// Refreshes the status, asks the gate, logs to the activity, sends the act and follows it to
    /// the end. Precondition ("gate-refused", "read-only", "run-active", "lease-held") means
    /// nothing was sent. Conflict ("gate-refused", "lease-held") means the request got no clear
    /// response and must not be resent.
    [[nodiscard]] virtual Async<OperationStatus> perform(NodeId node, Act act) = 0;
    /// The preflight checks that `perform` will enforce (Precondition "checks-failed").
    [[nodiscard]] virtual Async<std::vector<procedure::CheckResult>> checkAct(const NodeId&,
                                                                              const Act&)
    {
        return ready<std::vector<procedure::CheckResult>>(std::vector<procedure::CheckResult>());
    }
    /// The checks on a node's host, and those of the other clusters that use it.
    [[nodiscard]] virtual Async<procedure::Inspection>
    inspectHost(const procedure::InspectionRequest& /*request*/)
    {
        return ready<procedure::Inspection>(procedure::Inspection{});
    }
    /// Like `perform`, but the named checks do not block it. The activity records that.
    [[nodiscard]] virtual Async<OperationStatus> performDespite(const NodeId& node, const Act& act,
                                                                const QStringList& /*overrides*/)
    {
        return perform(node, act);
    }
    [[nodiscard]] virtual std::vector<ActProgress> activeActs() const = 0;
    /// Stops waiting for an act done by hand, or stops a stoppable act; its `perform` fails with
    /// Cancelled. Nothing is rolled back. Returns false if there is no such act: other requests
    /// cannot be recalled once sent.
    [[nodiscard]] virtual bool stopWaiting(const NodeId& node)
    {
        Q_UNUSED(node)
        return false;
    }
    /// Acts that were cut short and that the cluster does not report as done. Performing the same
    /// act on the same node resumes it: work already started is probed, not repeated.
    [[nodiscard]] virtual std::vector<store::OpenAct> cutShort() const { return {}; }
    /// Based on the current status; nothing is sent.
    [[nodiscard]] virtual ChangePreview previewChange(const Change& change) const
    {
        Q_UNUSED(change)
        return {};
    }
    /// Takes the lease and carries out the steps in order. Each is logged to the activity, and must
    /// pass the gate if it takes a node out. Resolves to the number of completed steps. Fails like
    /// `perform`; the error's cure says which steps were completed.
    [[nodiscard]] virtual Async<int> carryOut(Change change)
    {
        Q_UNUSED(change)
        return ready<int>(fail(cancelledError()));
    }
    [[nodiscard]] const std::optional<ChangeProgress>& activeChange() const
    {
        return m_activeChange;
    }
    /// Ends the change that is under way before its next step. False when there is none.
    [[nodiscard]] virtual bool stopChange() { return false; }
    /// Saved, so other processes see it too. If saving fails, the setting is unchanged.
    [[nodiscard]] virtual Result<void> setReadOnly(bool readOnly) = 0;
    /// Sets what the cluster is used for. Saved, and logged to the activity.
    [[nodiscard]] virtual Result<void> setEnvironment(Environment environment)
    {
        Q_UNUSED(environment)
        return {};
    }
    /// Replaces ClusterFile::excludedPackages with what `change` makes of the saved ones. Logged to
    /// the activity. Validation "bad-pattern", or "not-offered" if the hosts have no packages.
    [[nodiscard]] virtual Result<void>
    changeExclusions(const std::function<QStringList(QStringList)>& /*change*/)
    {
        return fail(cancelledError());
    }
    /// Saved, and logged to the activity. The name survives reconnecting. Validation "bad-name".
    [[nodiscard]] virtual Result<void> rename(const QString& name)
    {
        Q_UNUSED(name)
        return {};
    }
    /// Saves the SSH hosts after a change of members. They are polled once that change has ended.
    [[nodiscard]] virtual Result<void> saveHosts(const std::vector<ClusterFileNode>& hosts)
    {
        Q_UNUSED(hosts)
        return fail(cancelledError());
    }
    /// Records that the operator knows these nodes to be all the voters (see ConfirmedVoters.h).
    /// An empty list withdraws the confirmation.
    [[nodiscard]] virtual Result<void> confirmVoters(const QStringList& names)
    {
        Q_UNUSED(names)
        return fail(cancelledError());
    }
    /// Ends a colleague's run for good, without cleanup, and locks out its coordinator. Conflict
    /// "lease-held" while that run holds the lease.
    [[nodiscard]] virtual Async<StatusPtr> discardRun(const OtherRun& /*other*/)
    {
        return ready<StatusPtr>(fail(cancelledError()));
    }
    /// Changes where the lease is kept. Errors: Validation "bad-namespace"; Precondition
    /// "run-active", "act-active" or "lease-held" while the lease may be held in the current
    /// namespace; any error from reading the lease there.
    [[nodiscard]] virtual Async<bool> setLeaseNamespace(QString nameSpace) = 0;
    /// The response to NeedsPassword. With `remember`, saves the password in the keychain.
    [[nodiscard]] virtual Async<bool> signIn(QString user, Secret password, bool remember) = 0;

Q_SIGNALS:
    void statusChanged();
    void actChanged(quorate::service::ActProgress progress);
    void changeProgressed(quorate::service::ChangeProgress progress);

private:
    std::optional<ChangeProgress> m_activeChange;
};

} // namespace quorate::service
