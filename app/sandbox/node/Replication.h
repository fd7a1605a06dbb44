// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/sandbox/node/Host.h"

namespace quorate::sandbox {

/// The role and the peers of a server that replicates (MSS before version 14).
class Replication {
public:
    explicit Replication(Host& host)
        : m_host(host)
    {}

    [[nodiscard]] bool replicates() const;
    [[nodiscard]] QJsonObject describe(bool withPassphrase) const;
    [[nodiscard]] Result<void> setReplication(const QJsonObject& body);
    void leaveReplication(const QString& role);  ///< goes standalone if in `role`; remembers it
    void rejoinReplication(const QString& role); ///< restores `role` if it was the former one
    [[nodiscard]] Result<void> addReplicationPeer(const QString& id);
    QJsonObject noteReplicationTest(const QString& id, const QString& outcome, const QString& text);
    void takePackageData(const QString& sha256);

private:
    Host& m_host;
};

} // namespace quorate::sandbox
