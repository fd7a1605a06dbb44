// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/nodeadmin/NodeClient.h"

namespace quorate::platform::nodeadmin {

/// The local paths of a node's backup.
struct BackupFiles {
    QString content; ///< FOLDER/NODE-ID.backup
    QString key;     ///< FOLDER/NODE-ID.key: a secret, mode 0600
    /// Whether both files exist. They get their final names only when complete.
    [[nodiscard]] bool exist() const;
};
BackupFiles backupFiles(const QString& folder, const QString& node, const QString& backupId);

/// Downloads a backup and its key. Each is written to an owner-only temporary file, checked against
/// the node's size and SHA-256 (the key has none), synced and renamed. Storage errors name the
/// file. Protocol "backup-corrupt" if it differs from what the node listed.
[[nodiscard]] Async<BackupFiles> downloadBackup(std::shared_ptr<NodeClient> node, QString backupId,
                                                QString folder, std::stop_token stop);

} // namespace quorate::platform::nodeadmin
