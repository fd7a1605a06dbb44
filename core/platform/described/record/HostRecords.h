// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/described/record/KnownRecords.h"

#include <set>

namespace quorate::platform::described {

/// Writes records and epochs through the hosts' shells (resources/node/record.sh).
class HostRecords final : public RunRecords {
public:
    HostRecords(Hosts& hosts, HostLeases& leases, KnownRecords& known)
        : m_hosts(hosts)
        , m_leases(leases)
        , m_known(known)
    {}

    [[nodiscard]] std::vector<StoredRun> known() const override { return m_known.runs(); }
    [[nodiscard]] std::optional<Lease> knownLease() const override { return m_known.lease(); }
    [[nodiscard]] Async<QByteArray> readPlan(const RunId& origin) override;
    void actAs(const Epoch& epoch) override { m_leases.actAs(epoch); }
    [[nodiscard]] Async<bool> confirm(const Epoch& epoch, bool anyHost) override;
    [[nodiscard]] Async<bool> publish(const RunRecord& record, const QByteArray& plan,
                                      bool awaitsAll) override;
    [[nodiscard]] Async<StoredRun> raiseEpoch(const Epoch& epoch,
                                              const std::vector<NodeId>& confirmedOff) override;

private:
    /// The outcome of one command on every host.
    struct Round {
        std::vector<NodeId> done{};
        std::vector<NodeId> silent{};
        std::optional<Error> fence{};
        TextList failures{};
    };

    /// The hosts that get the plan and every record. In a large cluster, these are the voters.
    [[nodiscard]] std::set<NodeId> keepers() const;
    [[nodiscard]] Result<void> checkKeepers(const Round& round) const;
    /// Runs the command, and then reads what the host knows.
    [[nodiscard]] Async<Round> askAll(const QByteArray& command);
    [[nodiscard]] Result<void> checkMajority(const Round& round, const Epoch& epoch,
                                             const std::vector<NodeId>& confirmedOff) const;

    Hosts& m_hosts;
    HostLeases& m_leases;
    KnownRecords& m_known;
    qint64 m_sequence = 0;
};

} // namespace quorate::platform::described
