// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/metering/store/UsageUndo.h"

#include "core/metering/store/PoolSpans.h"
#include "core/metering/store/UsageDeletion.h"
#include "core/metering/store/UsageNames.h"
#include "core/metering/store/UsageSources.h"
#include "core/metering/store/UsageSums.h"

#include <QSqlRecord>

namespace quorate::store {
namespace {

struct UndoTable {
    const char* name;
    const char* columns; ///< the primary key comes first
    int keySize;
    const char* condition;
};

/// What an import writes, except names and spans. Clusters change those with every poll, so they
/// are derived again instead. The period that earlier releases covered is never the import's own.
constexpr std::array<UndoTable, 4> kUndoTables{{
    {"meter_days", "kind,day,last,sessions,columns", 2, ""},
    {"meter_pools", "pool,since,licences", 2, ""},
    {"meter_facts", "name,value", 1, R"(WHERE name NOT LIKE 'covers/["all"%')"},
    {"meter_columns", "head,place,name,source", 2, ""},
}};

/// Remembered zones are in the same table, at a negative place.
bool isColumnMapping(const UsageUndo::Key& key)
{
    return key.first + 1 == kUndoTables.size() && key.second.back().toInt() >= 0;
}

Result<UsageUndo::Rows> undoableRows(UsageDatabase& database)
{
    UsageUndo::Rows rows;
    for (std::size_t at = 0; at < kUndoTables.size(); ++at) {
        const UndoTable& table = kUndoTables.at(at);
        auto query =
            database.query(QStringLiteral("SELECT %1 FROM %2 %3")
                               .arg(QLatin1String(table.columns), QLatin1String(table.name),
                                    QLatin1String(table.condition)));
        if (!query) {
            return fail(std::move(query).error());
        }
        const int columns = query->record().count();
        while (query->next()) {
            UsageUndo::Key key{at, {}};
            QVariantList row;
            for (int column = 0; column < columns; ++column) {
                row.append(query->value(column));
                if (column < table.keySize) {
                    key.second.append(row.back().toString());
                }
            }
            rows[key] = row;
        }
    }
    return rows;
}

bool isPoolSpan(const UsageUndo::Rows::value_type& row)
{
    return row.first.second.front().startsWith(QLatin1String("covers/"));
}

/// Either row may be empty.
Result<void> replaceRow(UsageDatabase& database, const UndoTable& table, const QVariantList& old,
                        const QVariantList& row)
{
    const QLatin1String name(table.name);
    const QString columns = QString::fromLatin1(table.columns);
    const QString key =
        columns.section(u',', 0, table.keySize - 1).replace(u',', QLatin1String(" = ? AND "));
    auto done = old.isEmpty()
                    ? Result<void>()
                    : database.run(QStringLiteral("DELETE FROM %1 WHERE %2 = ?").arg(name, key),
                                   old.first(table.keySize));
    if (!done || row.isEmpty()) {
        return done;
    }
    const QString marks = QStringList(row.size(), QStringLiteral("?")).join(u',');
    return database.run(QStringLiteral("INSERT INTO %1 (%2) VALUES (%3)").arg(name, columns, marks),
                        row);
}

} // namespace

Result<void> recordImport(UsageDatabase& database, UsageUndo& undo, bool isReplacement,
                          const std::function<Result<void>()>& import)
{
    const auto names = UsageNames(database).names();
    const auto sumsUntil = names ? UsageSums(database).sumsUntil() : fail(names.error());
    const auto deletions = sumsUntil ? usageDeletions(database) : sumsUntil;
    auto before = deletions ? undoableRows(database) : fail(deletions.error());
    const auto done = before ? import() : fail(before.error());
    auto after = done ? undoableRows(database) : fail(done.error());
    if (!after) {
        return fail(after.error());
    }
    undo = {.sumsUntil = *sumsUntil,
            .deletions = *deletions,
            .pools = names->tables[metering::field::Pool].size(),
            .products = names->tables[metering::field::Product].size()};
    for (const auto& [key, row] : *before) {
        after->try_emplace(key);
    }
    for (const auto& [key, row] : *after) {
        // The mapping of a first import stays, because the user is likely to import the file again.
        if ((*before)[key] != row && (isReplacement || !isColumnMapping(key))) {
            undo.before[key] = (*before)[key];
            undo.after[key] = row;
        }
    }
    return {};
}

Result<void> undoImport(UsageDatabase& database, const UsageUndo& undo)
{
    return database.inTransaction([&]() -> Result<void> {
        const auto sumsUntil = UsageSums(database).sumsUntil();
        const auto deletions = sumsUntil ? usageDeletions(database) : sumsUntil;
        auto now = deletions ? undoableRows(database) : fail(deletions.error());
        if (!now) {
            return fail(now.error());
        }
        if (*deletions != undo.deletions) {
            return fail(ErrorKind::Conflict, QStringLiteral("undo-outdated"),
                        Text::tr("The import cannot be undone, because the usage of a pool has "
                                 "been deleted since then"));
        }
        const auto isChanged = [&now](const auto& row) { return (*now)[row.first] != row.second; };
        if (*sumsUntil != undo.sumsUntil || std::ranges::any_of(undo.after, isChanged)) {
            return fail(ErrorKind::Conflict, QStringLiteral("undo-outdated"),
                        Text::tr("The import cannot be undone, because the usage data for the "
                                 "same days has changed since then"));
        }
        Result<void> done;
        for (const auto& [key, row] : undo.before) {
            done = done ? replaceRow(database, kUndoTables.at(key.first), undo.after.at(key), row)
                        : done;
        }
        UsageNames names(database);
        if (done && std::ranges::any_of(undo.after, isPoolSpan)) {
            done = PoolSpans(database).all().and_then(
                [&](const auto& spans) { return UsageSources(database).setSpans(spans); });
        }
        return done ? names.forgetNames(undo.pools, undo.products) : done;
    });
}

} // namespace quorate::store
