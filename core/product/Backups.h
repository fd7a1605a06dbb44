// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Ids.h"
#include "core/base/Time.h"
#include "core/base/Version.h"
#include "core/domain/Enums.h"

#include <optional>
#include <vector>

namespace quorate::product {

/// A backup that a node lists, and whether it lies on this computer too.
struct Backup {
    NodeId node{};
    QString nodeName{};
    QString id{};
    TimePoint createdAt{};
    Version version{}; ///< of the node then: a newer backup is never restored on an older version
    qint64 sizeBytes = 0;
    QByteArray sha256{};   ///< as the node lists it
    QString path{};        ///< of its copy here; empty: there is none
    bool complete = false; ///< the copy has its key and all its bytes
    bool operator==(const Backup&) const = default;
};

/// After this a backup counts as old. Our own choice: a week's changes can be made again by hand.
inline constexpr Millis kBackupOldAfter = std::chrono::hours(7 * 24);

struct BackupState {
    Severity severity = Severity::Info;
    QString text{}; ///< "The newest complete backup here is of node-1, 3 h old"
    bool operator==(const BackupState&) const = default;
};
/// How well the cluster could be restored from what lies on this computer.
[[nodiscard]] BackupState judgeBackups(const std::vector<Backup>& backups, TimePoint now);

/// What the nodes may forget: on each node all but the newest `keep`.
[[nodiscard]] std::vector<Backup> backupsBeyond(std::vector<Backup> backups, int keep);

} // namespace quorate::product
