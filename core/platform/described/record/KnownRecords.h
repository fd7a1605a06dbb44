// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/described/record/HostLeases.h"
#include "core/platform/described/record/Stamps.h"
#include "core/platform/feature/RunRecords.h"

namespace quorate::platform::described {

/// What the hosts last said about runs. A record is fetched only when its stamp is new.
class KnownRecords {
public:
    KnownRecords(Hosts& hosts, const HostLeases& leases)
        : m_hosts(hosts)
        , m_leases(leases)
    {}

    /// Takes the output of q_runs, and resolves once the new records have been fetched.
    [[nodiscard]] Async<bool> note(const NodeId& node, const QByteArray& output);
    /// The host no longer responds. Its records still count, but its lease does not.
    void lose(const NodeId& node) { m_heard[node].isResponding = false; }
    /// Takes a record that we have written to this host.
    void wrote(const NodeId& node, const Stamp& stamp, const RunRecord& record);

    [[nodiscard]] std::vector<StoredRun> runs() const; ///< newest first
    [[nodiscard]] StoredRun run(const RunId& origin) const;
    [[nodiscard]] std::optional<Lease> lease() const;
    [[nodiscard]] Stamp newest(const RunId& origin) const;
    [[nodiscard]] std::optional<Stamp> stampOn(const NodeId& node, const RunId& origin) const;
    /// Whether the host has rebooted since it received its record of this run.
    [[nodiscard]] bool hasRebooted(const NodeId& node, const RunId& origin) const;
    /// The ended runs that can be deleted. None unless every host responds, because the
    /// old record of an absent one would bring its run back to life.
    [[nodiscard]] std::vector<RunId> expired() const;

private:
    struct Heard {
        HostStamps runs{};
        std::optional<Lease> lease{};
        bool isResponding = false;
    };
    struct Copy {
        Stamp stamp{};
        Result<RunRecord> record{};
    };

    [[nodiscard]] Async<bool> fetch(const NodeId& node, const RunId& origin);
    [[nodiscard]] bool lacks(const RunId& origin, const Stamp& stamp) const;

    Hosts& m_hosts;
    const HostLeases& m_leases;
    std::map<NodeId, Heard> m_heard;
    std::map<RunId, Copy> m_copies;
};

} // namespace quorate::platform::described
