// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/Platform.h"
#include "core/product/Backups.h"

namespace quorate::platform {

/// Optional interface of a Platform: backups stored on its nodes, and their local copies.
/// `act::TakeBackup` creates and downloads one.
class KeptBackups {
public:
    virtual ~KeptBackups() = default;
    /// Lists one node's backups and looks for local copies in `folder`.
    [[nodiscard]] virtual Async<std::vector<product::Backup>> backups(NodeId node, QString folder,
                                                                      std::stop_token stop) = 0;
    /// Downloads a backup and its key into `folder`. Returns the path.
    [[nodiscard]] virtual Async<QString> fetchBackup(NodeId node, QString id, QString folder,
                                                     std::stop_token stop) = 0;
    /// Deletes a backup from the node. Local copies remain.
    [[nodiscard]] virtual Async<bool> removeBackup(NodeId node, QString id, IdempotencyKey key,
                                                   std::stop_token stop) = 0;
};

} // namespace quorate::platform
