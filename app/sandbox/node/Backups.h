// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/sandbox/node/Host.h"

namespace quorate::sandbox {

/// The encrypted backups that a node keeps.
class Backups {
public:
    explicit Backups(Host& host)
        : m_host(host)
    {}

    [[nodiscard]] std::vector<QJsonObject> list() const;
    [[nodiscard]] QString backupPath(const QString& id,
                                     const char* suffix) const; ///< empty: no such backup
    void completeBackup(Operation& operation, TimePoint now);
    [[nodiscard]] Result<void> removeBackup(const QString& id);

private:
    Host& m_host;
};

} // namespace quorate::sandbox
