// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"
#include "core/metering/Names.h"
#include "core/metering/Reading.h"
#include "core/metering/Sessions.h"
#include "core/metering/Usage.h"
#include "core/metering/store/UsageDatabase.h"

#include <QJsonObject>
#include <QString>
#include <QStringList>

#include <functional>
#include <map>
#include <vector>

// Stored rows do not name their file. Instead, the store counts the rows that each table added to
// each pool. If the pool has exactly that many in the table's period, they all came from the table.

namespace quorate::store {

/// What the imports of a table from one path have stored.
struct ExportRows {
    QString path{};
    QJsonObject settings{};           ///< as PastImport::settings
    metering::Span starts{};          ///< of the first and the last row
    qint64 end = 0;                   ///< the latest time in any row
    std::map<QString, qint64> rows{}; ///< by pool

    /// Whether `preview` is very likely a new version of this table, and not another export.
    [[nodiscard]] bool isEditedIn(const metering::Reading& preview) const;
    [[nodiscard]] qint64 rowCount() const;
};

/// The rows of a table's earlier version that its new version changed or lacks.
struct OldRows {
    qint64 removed = 0;
    qint64 left = 0;       ///< at least this many are still stored
    QStringList pools{};   ///< those that have, or may have, such rows left
    bool areMixed = false; ///< with other files' rows in one of `pools`, so they cannot be removed
    metering::Span period{}; ///< of the new version
};

/// A table that is being imported.
struct TableImport {
    QString path{};
    QJsonObject settings{};
    bool removesOldRows = false;
    QString earlierPath{}; ///< empty: `path`
    const metering::Reading* reading = nullptr;
    const metering::Names* names = nullptr; ///< the store's
    /// Gives rows of `reading` the ids of `names`.
    std::function<metering::Sessions(const metering::Sessions&)> translated{};
};

[[nodiscard]] Result<std::vector<ExportRows>> exportRows(UsageDatabase& database);
/// Finds or removes the old rows, calls `merge`, and counts what it added. Call it inside a
/// transaction.
[[nodiscard]] Result<OldRows> trackRows(UsageDatabase& database, const TableImport& table,
                                        const std::function<Result<void>()>& merge);
/// For a pool whose usage was deleted.
[[nodiscard]] Result<void> forgetExportRows(UsageDatabase& database, const QString& pool);

} // namespace quorate::store
