// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/metering/store/UsageDatabase.h"

#include <map>

namespace quorate::store {

/// The rows that the import of a file changed. Held in memory only.
struct UsageUndo {
    using Key = std::pair<std::size_t, QStringList>; ///< the table and the primary key
    using Rows = std::map<Key, QVariantList>;
    Rows before{}; ///< an empty row did not exist
    Rows after{};  ///< has the same keys
    qint64 sumsUntil = 0;
    qint64 deletions = 0; ///< see usageDeletions
    quint32 pools = 0;    ///< the number of names before the import
    quint32 products = 0;
};

/// Runs `import` and records its changes. Call it inside a transaction.
[[nodiscard]] Result<void> recordImport(UsageDatabase& database, UsageUndo& undo,
                                        bool isReplacement,
                                        const std::function<Result<void>()>& import);
/// See UsageStore::undo.
[[nodiscard]] Result<void> undoImport(UsageDatabase& database, const UsageUndo& undo);

} // namespace quorate::store
