// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/store/RunArchive.h"

#include "core/store/Sql.h"

#include <QDataStream>
#include <QIODevice>
#include <QSqlError>

namespace quorate::store {
namespace {

constexpr char kCompressedMark = '\0'; ///< begins no YAML or JSON text
/// Rewriting the file locks out other writers, who wait only for Database::kBusyMax.
constexpr qint64 kShrinkBytesMax = 64LL * 1024 * 1024;

QByteArray compressedColumn(const QByteArray& text)
{
    return text.isEmpty() || text.startsWith(kCompressedMark) ? text
                                                              : kCompressedMark + qCompress(text);
}

QByteArray compressedJournal(const std::vector<StoredRecord>& records)
{
    QByteArray bytes;
    QDataStream out(&bytes, QIODevice::WriteOnly);
    out.setVersion(QDataStream::Qt_6_0);
    out << qint64(records.size());
    for (const StoredRecord& each : records) {
        out << each.sequence << each.at << each.kind << each.payload << each.previous << each.hash;
    }
    return qCompress(bytes);
}

std::optional<std::vector<StoredRecord>> recordsIn(const QByteArray& compressed)
{
    const QByteArray bytes = qUncompress(compressed);
    QDataStream in(bytes);
    in.setVersion(QDataStream::Qt_6_0);
    qint64 count = 0;
    in >> count;
    std::vector<StoredRecord> records;
    while (in.status() == QDataStream::Ok && std::ssize(records) < count) {
        StoredRecord& each = records.emplace_back();
        in >> each.sequence >> each.at >> each.kind >> each.payload >> each.previous >> each.hash;
    }
    return in.status() == QDataStream::Ok && in.atEnd() ? std::optional(std::move(records))
                                                        : std::nullopt;
}

} // namespace

Result<QString> RunArchive::path() const
{
    return m_file.checkPlace().map([this] { return m_file.database().databaseName(); });
}

QByteArray RunArchive::plain(const QByteArray& stored)
{
    return stored.startsWith(kCompressedMark) ? qUncompress(stored.sliced(1)) : stored;
}

Result<std::vector<RunId>> RunArchive::pending(int countMax)
{
    QSqlDatabase connection = m_file.database();
    auto query = detail::execute(connection,
                                 QStringLiteral("SELECT run FROM run_index WHERE ended AND NOT "
                                                "is_compressed ORDER BY number DESC LIMIT ?"),
                                 {countMax});
    if (!query) {
        return fail(std::move(query).error());
    }
    std::vector<RunId> list;
    while (query->next()) {
        list.push_back(RunId{query->value(0).toString()});
    }
    return list;
}

Result<std::vector<StoredRecord>> RunArchive::looseRecords(const RunId& id)
{
    QSqlDatabase connection = m_file.database();
    auto query = detail::execute(
        connection,
        QStringLiteral("SELECT sequence, at, CAST(kind AS BLOB), CAST(payload AS BLOB), previous, "
                       "hash FROM journal WHERE run = ? ORDER BY sequence"),
        {id.value});
    if (!query) {
        return fail(std::move(query).error());
    }
    std::vector<StoredRecord> list;
    while (query->next()) {
        list.push_back({.sequence = query->value(0).toLongLong(),
                        .at = query->value(1).toLongLong(),
                        .kind = query->value(2).toByteArray(),
                        .payload = query->value(3).toByteArray(),
                        .previous = query->value(4).toByteArray(),
                        .hash = query->value(5).toByteArray()});
    }
    if (query->lastError().isValid()) {
        return fail(detail::sqlError(connection, query->lastError(), QStringLiteral("journal")));
    }
    return list;
}

Result<std::vector<StoredRecord>> RunArchive::records(const RunId& id)
{
    // In this order, because another process may compress the run in between.
    auto loose = looseRecords(id);
    if (!loose || !loose->empty()) {
        return loose;
    }
    QSqlDatabase connection = m_file.database();
    auto query = detail::execute(
        connection, QStringLiteral("SELECT records FROM compressed_journals WHERE run = ?"),
        {id.value});
    if (!query) {
        return fail(std::move(query).error());
    }
    if (!query->next()) {
        return loose;
    }
    if (auto read = recordsIn(query->value(0).toByteArray())) {
        return *std::move(read);
    }
    return fail(ErrorKind::Storage, QStringLiteral("journal-damaged"),
                Text::tr("The compressed journal of run %1 is damaged").arg(id.value),
                Text::tr("Restore the store from a backup"));
}

Result<void> RunArchive::compress(const RunId& id)
{
    const auto row = Runs(m_file).run(id);
    if (!row || !row->ended) {
        return row.map([](const RunRow&) {});
    }
    const auto loose = looseRecords(id);
    if (!loose) {
        return fail(loose.error());
    }
    // Before the transaction, so that other writers do not wait for it.
    const QByteArray journal = compressedJournal(*loose);
    const QVariantList plan{compressedColumn(row->planYaml), compressedColumn(row->planSources),
                            id.value};
    QSqlDatabase connection = m_file.database();
    return detail::inTransaction(connection, [&]() -> Result<void> {
        auto marked = detail::execute(
            connection,
            QStringLiteral("UPDATE run_index SET is_compressed = 1 WHERE run = ? AND NOT "
                           "is_compressed AND ? = (SELECT count(*) FROM journal WHERE run = ?)"),
            {id.value, qint64(loose->size()), id.value});
        if (!marked || marked->numRowsAffected() == 0) { // another process was quicker
            return std::move(marked).map([](const QSqlQuery&) {});
        }
        return m_file
            .write(QStringLiteral("INSERT INTO compressed_journals (run, records) VALUES (?, ?)"),
                   {id.value, journal})
            .and_then([&] {
                return m_file.write(QStringLiteral("DELETE FROM journal WHERE run = ?"),
                                    {id.value});
            })
            .and_then([&] {
                return row->planYaml.isEmpty() // damaged; keep what is left of it
                           ? Result<void>()
                           : m_file.write(QStringLiteral("UPDATE runs SET plan = ?, plan_sources = "
                                                         "? WHERE id = ?"),
                                          plan);
            });
    });
}

Result<void> RunArchive::shrink()
{
    QSqlDatabase connection = m_file.database();
    const auto isWorthIt = detail::firstValue<bool>(detail::execute(
        connection,
        QStringLiteral("SELECT 2 * freelist_count > page_count AND (page_count - freelist_count) * "
                       "page_size <= ? FROM pragma_freelist_count, pragma_page_count, "
                       "pragma_page_size"),
        {kShrinkBytesMax}));
    if (!isWorthIt || !*isWorthIt) {
        return isWorthIt.map([](bool) {});
    }
    // In memory, so that no copy of the data is written outside the data folder.
    return m_file.write(QStringLiteral("PRAGMA temp_store = MEMORY"), {})
        .and_then([this] { return m_file.write(QStringLiteral("VACUUM"), {}); })
        .and_then([this] { return m_file.write(QStringLiteral("PRAGMA wal_checkpoint"), {}); });
}

} // namespace quorate::store
