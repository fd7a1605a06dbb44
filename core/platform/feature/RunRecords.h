// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/RunRecord.h"
#include "core/platform/Platform.h"

namespace quorate::platform {

/// What the hosts say about a run and those that continue it. All of it is untrusted.
struct StoredRun {
    RunRecord record{};               ///< the newest; with a `problem`, only its IDs are set
    Epoch highest{};                  ///< above the record's until a take-over has written its own
    std::map<NodeId, NodeId> names{}; ///< our name for each of the coordinator's nodes, if known
    Text problem{};                   ///< why the newest record cannot be read
};

/// What a coordinator is told about this higher epoch. `requestId` is the run that continues.
[[nodiscard]] inline Error takenOverError(const Epoch& epoch)
{
    Error error = makeError(
        ErrorKind::Conflict, kTakenOver,
        epoch.run.isEmpty()
            ? Text::tr("The run was discarded by %1").arg(epoch.by)
            : Text::tr("The run was taken over by %1 (run %2)").arg(epoch.by, epoch.run.value),
        Text::tr("Contact that operator before you change the cluster"));
    error.requestId = epoch.run.value;
    return error;
}

/// Whether that owner of a lease is this run (see run::leaseOwner).
[[nodiscard]] inline bool isLeaseOf(const QString& owner, const RunId& run)
{
    return owner.split(QLatin1String(", ")).contains(QLatin1String("run ") + run.value);
}

/// Optional interface of a Platform: keeps the records and epochs of runs on the hosts. A host that
/// has a higher epoch answers records, lease requests and jobs with the Conflict error kTakenOver.
class RunRecords {
public:
    virtual ~RunRecords() = default;

    /// As of the latest polls, newest first. Includes other clusters' runs on the same hosts.
    [[nodiscard]] virtual std::vector<StoredRun> known() const = 0;
    /// The lease that expires last, as of the latest polls.
    [[nodiscard]] virtual std::optional<Lease> knownLease() const = 0;
    /// The plan's YAML, from a host that has the newest record.
    [[nodiscard]] virtual Async<QByteArray> readPlan(const RunId& origin) = 0;

    /// From now on, the lease requests and jobs of this run carry its epoch.
    virtual void actAs(const Epoch& epoch) = 0;
    /// Succeeds if enough hosts respond to rule out a take-over, or any host with `anyHost`.
    [[nodiscard]] virtual Async<bool> confirm(const Epoch& epoch, bool anyHost) = 0;
    /// Writes to every host, and resolves once half of them have the record, or with `awaitsAll`
    /// once all have answered. False: fewer than half have it. Fails only with kTakenOver.
    [[nodiscard]] virtual Async<bool> publish(const RunRecord& record, const QByteArray& plan,
                                              bool awaitsAll) = 0;

    /// Stores the epoch on the disks of a majority. In a pair, one host is enough if the other is
    /// silent and among `confirmedOff`; to discard a run, any host is. Returns the record as it is
    /// afterwards. Errors: "lease-held", "no-majority", "peer-not-confirmed", kTakenOver.
    [[nodiscard]] virtual Async<StoredRun> raiseEpoch(const Epoch& epoch,
                                                      const std::vector<NodeId>& confirmedOff) = 0;
};

} // namespace quorate::platform
