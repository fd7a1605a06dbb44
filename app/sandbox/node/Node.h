// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/sandbox/node/Operations.h"
#include "app/sandbox/node/Replication.h"
#include "app/sandbox/node/Views.h"

#include <atomic>
#include <functional>

namespace quorate::sandbox {

/// One practice node, without networking. Handles startup, timing and peer messages; its parts do
/// the rest. Thread-safe. `tick` is called about 20 times a second.
class Node {
public:
    Node(Settings settings, QString id, const Clock& clock)
        : m_host(std::move(settings), std::move(id), clock)
    {}

    /// Loads the state and applies the effects of a restart (new version, interrupted work). `fast`
    /// skips the settling time.
    [[nodiscard]] Result<void> start(bool fast);
    void tick();
    [[nodiscard]] PeerMessage nextMessage(const QString& peer);
    [[nodiscard]] bool urgent(const QString& peer) const;
    void answered(const QString& peer, const PeerMessage& sent, const QJsonObject& answer);
    [[nodiscard]] QJsonObject received(const QString& path, const QJsonObject& body);
    /// Changes the shared document if this node leads; `change` returns the new one or an error.
    /// Waits for the majority.
    [[nodiscard]] Result<void>
    changeDocument(const std::function<Result<QJsonObject>(const QJsonObject&)>& change);
    [[nodiscard]] QJsonObject document() const;
    [[nodiscard]] QStringList voters() const;
    [[nodiscard]] QString leader() const;
    /// Set when the process must end now; everything is on disk.
    [[nodiscard]] int exitCode() const { return m_exitCode.load(); }

    [[nodiscard]] Products& products() { return m_products; }
    [[nodiscard]] Members& members() { return m_members; }
    [[nodiscard]] Services& services() { return m_services; }
    [[nodiscard]] Replication& replication() { return m_replication; }
    [[nodiscard]] Software& software() { return m_software; }
    [[nodiscard]] Backups& backups() { return m_backups; }
    [[nodiscard]] Views& views() { return m_views; }
    [[nodiscard]] Operations& operations() { return m_operations; }

    [[nodiscard]] const Faults& faults() const { return m_host.faults; }
    [[nodiscard]] const Settings& settings() const { return m_host.settings; }
    [[nodiscard]] const QString& id() const { return m_host.id; }
    [[nodiscard]] const Clock& clock() const { return m_host.clock; }
    [[nodiscard]] QString folder() const { return m_host.folder(); }
    [[nodiscard]] qint64 diskFree() const { return m_host.diskFree(); }

private:
    [[nodiscard]] Consensus::Self greeting() const;

    std::mutex m_documentMutex; ///< lock before the host's mutex
    Host m_host;
    Products m_products{m_host};
    Members m_members{m_host, m_products};
    Services m_services{m_host};
    Replication m_replication{m_host};
    Software m_software{m_host};
    Backups m_backups{m_host};
    Views m_views{m_host, m_products, m_members, m_services};
    Operations m_operations{m_host, m_products, m_services, m_software, m_backups};
    TimePoint m_settledAt;  ///< when the settling time after startup ends
    bool m_wasVoter = true; ///< at the last tick
    std::atomic_int m_exitCode = 0;
};

} // namespace quorate::sandbox
