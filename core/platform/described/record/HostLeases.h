// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/RunRecord.h"
#include "core/platform/described/host/Hosts.h"

namespace quorate::platform::described {

/// Conflict "lease-held".
[[nodiscard]] Error heldBy(const Lease& lease, TimePoint now);

/// The maintenance lease. It is held on every node that can be reached, not on a majority, because
/// a pair would lose its majority with each reboot. Two consoles still exclude each other: the gate
/// needs all other nodes to answer, and each job verifies the lease on its own node.
class HostLeases {
public:
    explicit HostLeases(Hosts& hosts)
        : m_hosts(hosts)
    {}

    /// Conflict error "lease-held" if any node has another owner; nothing is kept then.
    [[nodiscard]] Async<Lease> acquire(const QString& owner, const QString& note);
    [[nodiscard]] Async<Lease> renew(const QString& owner);
    [[nodiscard]] Async<bool> release(const QString& owner);
    [[nodiscard]] Async<std::optional<Lease>> read();

    [[nodiscard]] std::optional<Lease> leaseIn(const QByteArray& output) const;

    /// The lease requests and jobs of that run carry this epoch.
    void actAs(const Epoch& epoch) { m_epochs[epoch.origin] = epoch; }
    /// A command that fails if the run of this idempotency key has been taken over.
    [[nodiscard]] QByteArray fenceCommand(const QString& key) const;
    /// A command that fails unless the node's lease is ours or free.
    [[nodiscard]] QByteArray verifyCommand() const { return command("verify", m_owner); }
    /// A node that was unreachable for a while has missed renewals. If that command says so while
    /// our lease is still valid, renews it and returns true.
    [[nodiscard]] Async<bool> catchUp(const QByteArray& output);
    /// The error for what that command printed; nullopt if it was not a refusal.
    [[nodiscard]] std::optional<Error> refusalIn(const QByteArray& output) const;

private:
    [[nodiscard]] QByteArray command(const char* verb, const QString& owner) const;
    /// Returns the first lease of another owner. Fails only if no node has carried out the command.
    [[nodiscard]] Async<std::optional<Lease>> onEveryNode(const QByteArray& script);

    Hosts& m_hosts;
    QString m_owner; ///< empty while we hold none
    QString m_note;
    TimePoint m_validUntil;
    std::map<RunId, Epoch> m_epochs; ///< by origin
};

} // namespace quorate::platform::described
