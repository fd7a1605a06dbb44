// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Ids.h"
#include "core/base/Text.h"
#include "core/base/Time.h"
#include "core/base/Version.h"
#include "core/domain/Enums.h"

#include <optional>
#include <vector>

namespace quorate::product {

/// The cluster that a backup was taken from. Empty if that was not recorded.
struct BackupOrigin {
    QStringList hosts{};
    QString name{};
    QString system{};
    QString clusterKey{}; ///< as in ClusterView
    bool operator==(const BackupOrigin&) const = default;
};

struct RestoreTest {
    TimePoint at{};
    bool hasPassed = false;
    QString result{}; ///< the last line that it printed
    bool operator==(const RestoreTest&) const = default;
};

/// A backup listed by a node, and its local copy if there is one.
struct Backup {
    NodeId node{};
    QString nodeName{};
    QString id{};
    TimePoint createdAt{};
    Version version{}; ///< the node's version then; never restored onto an older one
    qint64 sizeBytes = 0;
    QByteArray sha256{};   ///< as the node lists it
    QString path{};        ///< the local copy; empty: none
    bool complete = false; ///< the copy has its key and all its bytes
    bool isOnNode = true;  ///< false: only the local copy is known
    BackupOrigin origin{};
    std::optional<RestoreTest> lastTest{};
    bool operator==(const Backup&) const = default;
};

/// A backup counts as old after this. Our own choice: a week's changes can be redone by hand.
inline constexpr Millis kBackupOldAfter = std::chrono::hours(7 * 24);

struct BackupState {
    Severity severity = Severity::Info;
    Text text{}; ///< the age and node of the newest complete local copy
    bool operator==(const BackupState&) const = default;
};
/// How well the cluster could be restored from the local copies.
[[nodiscard]] BackupState judgeBackups(const std::vector<Backup>& backups, TimePoint now);

/// The backups that may be deleted: all but the newest `keep` on each node.
[[nodiscard]] std::vector<Backup> backupsBeyond(std::vector<Backup> backups, int keep);

} // namespace quorate::product
