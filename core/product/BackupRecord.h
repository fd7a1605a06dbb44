// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/product/Backups.h"

namespace quorate::product {

/// Saves what the backup's file does not say about itself, as PATH.json.
[[nodiscard]] Result<void> saveRecord(const Backup& backup);
/// Adds what was saved. Without a readable record, the backup is returned unchanged.
[[nodiscard]] Backup withRecord(Backup backup);
/// A file on this computer, with its record.
[[nodiscard]] Backup backupAt(const QString& path);

} // namespace quorate::product
