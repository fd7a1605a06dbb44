// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"
#include "core/base/Time.h"

#include <QSqlDatabase>
#include <QSqlQuery>
#include <QVariantList>

#include <functional>
#include <map>

namespace quorate::store::detail {

/// Creates a file that only its owner can read. SQLite gives its -wal and -shm files the same mode.
[[nodiscard]] Result<void> makePrivateFile(const QString& path);

/// The Storage error of a failed statement or connection, with the file's path. Code "store-busy"
/// when another program held the file for longer than Database::kBusyMax, otherwise "store-failed".
Error sqlError(const QSqlDatabase& database, const QSqlError& error, const QString& doing);

/// Prepares, binds in order, and executes one statement.
[[nodiscard]] Result<QSqlQuery> execute(QSqlDatabase& database, const QString& statement,
                                        const QVariantList& values = {});

/// The first column of the first row, or `fallback` if there is no row.
template <typename T>
[[nodiscard]] Result<T> firstValue(Result<QSqlQuery> query, const T& fallback = {})
{
    if (!query) {
        return fail(std::move(query).error());
    }
    return query->next() ? query->value(0).value<T>() : fallback;
}

/// Runs `work` in one write transaction; rolls back when it fails. The write lock is taken at once
/// (BEGIN IMMEDIATE), so that what `work` reads cannot change under it.
[[nodiscard]] Result<void> inTransaction(QSqlDatabase& database,
                                         const std::function<Result<void>()>& work);

/// A cache of prepared statements for frequent queries on one connection. Use it on the
/// connection's thread, and destroy it before the connection closes.
class Statements {
public:
    /// Like execute() above. The query is valid until the same statement runs again. After reading
    /// rows, call finish() before the transaction ends: an open read blocks the checkpoint.
    [[nodiscard]] Result<QSqlQuery*> execute(QSqlDatabase& database, const QString& statement,
                                             const QVariantList& values = {});

private:
    std::map<QString, QSqlQuery> m_prepared;
};
/// As above, with BEGIN and COMMIT prepared.
[[nodiscard]] Result<void> inTransaction(Statements& statements, QSqlDatabase& database,
                                         const std::function<Result<void>()>& work);

inline qint64 toNumber(TimePoint time) { return time.time_since_epoch().count(); }
inline TimePoint toTime(const QVariant& value) { return TimePoint(Millis(value.toLongLong())); }

/// A Text takes two columns: its English, and this source, which is empty for a verbatim text.
[[nodiscard]] QString sourceOf(const Text& text);
[[nodiscard]] Text toText(const QVariant& source, const QVariant& english);

} // namespace quorate::store::detail
