// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/described/Hosts.h"

namespace quorate::platform::described {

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
    [[nodiscard]] std::optional<Lease> leaseIn(const QByteArray& output) const;

    Hosts& m_hosts;
    QString m_owner; ///< empty while we hold none
    QString m_note;
    TimePoint m_validUntil;
};

} // namespace quorate::platform::described
