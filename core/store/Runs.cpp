// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/store/Runs.h"

#include "core/store/RunArchive.h"
#include "core/store/RunIndex.h"
#include "core/store/Sql.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace quorate::store {
namespace {

constexpr QLatin1String kRunSecretsKey("run-secrets/");

const QString& runColumns()
{
    static const QString columns = QStringLiteral(
        "id, cluster, title, plan, plan_hash, started_by, created_at, ended, outcome, "
        "restored_at, restored_by, summary, plan_sources");
    return columns;
}

const QString& runTables()
{
    static const QString tables =
        QStringLiteral("runs LEFT JOIN obligations_restored ON obligations_restored.run = runs.id "
                       "LEFT JOIN run_summaries ON run_summaries.run = runs.id");
    return tables;
}

/// The machine's clock in milliseconds since 1970, as SQLite reads it.
const QString& wallMillis()
{
    static const QString expression =
        QStringLiteral("CAST(round((julianday('now') - 2440587.5) * 86400000) AS INTEGER)");
    return expression;
}

RunRow rowOf(const QSqlQuery& query)
{
    return {.id = RunId{query.value(0).toString()},
            .cluster = ClusterId{query.value(1).toString()},
            .title = query.value(2).toString(),
            .planYaml = RunArchive::plain(query.value(3).toByteArray()),
            .planHash = query.value(4).toString(),
            .startedBy = query.value(5).toString(),
            .createdAt = detail::toTime(query.value(6)),
            .ended = query.value(7).toBool(),
            .outcome = query.value(8).toString(),
            .restoredAt =
                query.isNull(9) ? std::nullopt : std::optional(detail::toTime(query.value(9))),
            .restoredBy = query.value(10).toString(),
            .summary = query.value(11).toByteArray(),
            .planSources = RunArchive::plain(query.value(12).toByteArray())};
}

Error noSuchRun(const RunId& id)
{
    return makeError(ErrorKind::NotFound, QStringLiteral("run-unknown"),
                     Text::tr("Run \"%1\" was not found").arg(id.value),
                     Text::tr("Check the run ID in the list of runs"));
}

/// The batch must continue the stored journal. A second writer or a missing record fails the whole
/// batch.
Result<void> checkContinues(detail::Statements& statements, QSqlDatabase& database,
                            const RunId& run, const run::JournalRecord& first)
{
    auto query = statements.execute(
        database,
        QStringLiteral(
            "SELECT sequence, hash FROM journal WHERE run = ? ORDER BY sequence DESC LIMIT 1"),
        {run.value});
    if (!query) {
        return fail(std::move(query).error());
    }
    qint64 last = 0;
    QByteArray hash(32, '\0');
    if ((*query)->next()) {
        last = (*query)->value(0).toLongLong();
        hash = (*query)->value(1).toByteArray();
    }
    (*query)->finish();
    if (first.sequence == last + 1 && first.previousHash == hash) {
        return {};
    }
    return fail(ErrorKind::Conflict, QStringLiteral("journal-conflict"),
                Text::tr("Cannot add record %3 to the journal of run %1, which ends at record %2")
                    .arg(run.value)
                    .arg(last)
                    .arg(first.sequence),
                Text::tr("Another Quorate process has continued this run. Open it again"));
}

} // namespace

Result<void> Runs::createRun(const RunRow& row)
{
    if (auto placed = m_file.checkPlace(); !placed) {
        return placed;
    }
    QSqlDatabase connection = m_file.database();
    // A single statement, because two processes may start a run at the same time. A cluster has
    // room for one more unfinished run, whose outcome is "scheduled" until it ends.
    auto query = detail::execute(
        connection,
        QStringLiteral("INSERT INTO runs (id, number, cluster, title, plan, plan_hash, started_by, "
                       "created_at, ended, outcome, plan_sources) "
                       "SELECT ?, (SELECT ifnull(max(number), 0) + 1 FROM runs), "
                       "?, ?, ?, ?, ?, ?, ?, ?, ? "
                       "WHERE ? OR NOT EXISTS (SELECT 1 FROM run_index WHERE cluster = ? AND NOT "
                       "ended AND (outcome IS 'scheduled') = (? IS 'scheduled'))"),
        {row.id.value, row.cluster.value, row.title, row.planYaml, row.planHash, row.startedBy,
         detail::toNumber(row.createdAt), row.ended, row.outcome, row.planSources, row.ended,
         row.cluster.value, row.outcome});
    if (!query) {
        return fail(std::move(query).error());
    }
    if (query->numRowsAffected() == 0) {
        return fail(ErrorKind::Precondition, QStringLiteral("run-active"),
                    Text::tr("Another run is still active on this cluster"),
                    Text::tr("Resume or cancel that run first"));
    }
    return {};
}

Result<void> Runs::endRun(const RunId& id, const QString& outcome)
{
    return m_file.write(QStringLiteral("UPDATE runs SET ended = 1, outcome = ? WHERE id = ?"),
                        {outcome, id.value});
}

Result<void> Runs::setRestored(const RunId& id, const QString& actor)
{
    return m_file.write(
        QStringLiteral("INSERT INTO obligations_restored (run, restored_at, restored_by) "
                       "VALUES (?, ?, ?) ON CONFLICT (run) DO NOTHING"),
        {id.value, detail::toNumber(m_file.now()), actor});
}

Result<void> Runs::setSummary(const RunId& id, const QByteArray& summary)
{
    return m_file.write(
        QStringLiteral("INSERT OR REPLACE INTO run_summaries (run, summary) VALUES (?, ?)"),
        {id.value, summary});
}

RunIndex Runs::index() { return RunIndex(m_file); }

RunArchive Runs::archive() { return RunArchive(m_file); }

Result<RunRow> Runs::run(const RunId& id)
{
    QSqlDatabase connection = m_file.database();
    auto query = detail::execute(
        connection, QStringLiteral("SELECT %1 FROM %2 WHERE id = ?").arg(runColumns(), runTables()),
        {id.value});
    if (!query) {
        return fail(std::move(query).error());
    }
    if (!query->next()) {
        return fail(noSuchRun(id));
    }
    return rowOf(*query);
}

Result<void> Runs::append(const RunId& run, const std::vector<run::JournalRecord>& records)
{
    if (records.empty()) {
        return {};
    }
    QSqlDatabase connection = m_file.database();
    auto done = detail::inTransaction(m_file.statements(), connection, [&]() -> Result<void> {
        if (auto placed = m_file.checkPlace(); !placed) {
            return placed;
        }
        if (auto fits = checkContinues(m_file.statements(), connection, run, records.front());
            !fits) {
            return fits;
        }
        for (const run::JournalRecord& record : records) {
            const QByteArray payload = QJsonDocument(record.payload).toJson(QJsonDocument::Compact);
            auto written = m_file.statements().execute(
                connection,
                QStringLiteral(
                    "INSERT INTO journal (run, sequence, at, kind, payload, previous, hash) "
                    "VALUES (?, ?, ?, ?, ?, ?, ?)"),
                {run.value, record.sequence, detail::toNumber(record.at), record.kind,
                 QString::fromUtf8(payload), record.previousHash, record.hash});
            if (!written) {
                return fail(std::move(written).error());
            }
        }
        return {};
    });
    if (!done) {
        return fail(std::move(done).error().withContext(
            Text::tr("writing the journal of run %1").arg(run.value)));
    }
    return {};
}

Result<std::vector<run::JournalRecord>> Runs::read(const RunId& run)
{
    const auto stored = archive().records(run);
    if (!stored) {
        return fail(stored.error());
    }
    std::vector<run::JournalRecord> list;
    for (const StoredRecord& record : *stored) {
        QJsonParseError problem;
        const auto payload = QJsonDocument::fromJson(record.payload, &problem);
        if (problem.error != QJsonParseError::NoError || !payload.isObject()) {
            return fail(ErrorKind::Storage, QStringLiteral("journal-damaged"),
                        Text::tr("Cannot read record %1 in the journal of run %2")
                            .arg(record.sequence)
                            .arg(run.value),
                        Text::tr("Restore the store from a backup"));
        }
        list.push_back({.sequence = record.sequence,
                        .at = TimePoint(Millis(record.at)),
                        .kind = QString::fromUtf8(record.kind),
                        .payload = payload.object(),
                        .previousHash = record.previous,
                        .hash = record.hash});
    }
    return list;
}

Result<qint64> Runs::journalLength(const RunId& run)
{
    QSqlDatabase connection = m_file.database();
    return detail::firstValue<qint64>(detail::execute(
        connection, QStringLiteral("SELECT ifnull(max(sequence), 0) FROM journal WHERE run = ?"),
        {run.value}));
}

Result<void> Runs::keepSecrets(const RunId& run, const QStringList& all)
{
    const QByteArray list = QJsonDocument(QJsonArray::fromStringList(all)).toJson();
    return m_file.setSetting(kRunSecretsKey + run.value, QString::fromUtf8(list));
}

Result<QStringList> Runs::secrets(const RunId& run)
{
    return m_file.setting(kRunSecretsKey + run.value).map([](const QString& list) {
        return QJsonDocument::fromJson(list.toUtf8()).toVariant().toStringList();
    });
}

Result<qint64> Runs::addRunCommand(const RunId& run, const QString& command, const StepId& step,
                                   const QString& actor)
{
    QSqlDatabase connection = m_file.database();
    static const QString statement =
        QStringLiteral(
            "INSERT INTO run_commands (run, command, step, actor, at) VALUES (?, ?, ?, ?, %1)")
            .arg(wallMillis());
    auto query = detail::execute(connection, statement, {run.value, command, step.value, actor});
    if (!query) {
        return fail(std::move(query).error());
    }
    return query->lastInsertId().toLongLong();
}

Result<qint64> Runs::lastRunCommand(const RunId& run)
{
    QSqlDatabase connection = m_file.database();
    return detail::firstValue<qint64>(detail::execute(
        connection, QStringLiteral("SELECT ifnull(max(number), 0) FROM run_commands WHERE run = ?"),
        {run.value}));
}

Result<bool> Runs::removeRunCommand(qint64 number)
{
    QSqlDatabase connection = m_file.database();
    auto query = detail::execute(
        connection, QStringLiteral("DELETE FROM run_commands WHERE number = ?"), {number});
    if (!query) {
        return fail(std::move(query).error());
    }
    return query->numRowsAffected() > 0;
}

Result<std::vector<RunCommandRow>> Runs::takeRunCommands(const RunId& run)
{
    QSqlDatabase connection = m_file.database();
    std::vector<RunCommandRow> list;
    // Check without the write lock first: this is polled twice a second and is nearly always empty.
    auto waiting = detail::execute(
        connection, QStringLiteral("SELECT count(*) FROM run_commands WHERE run = ?"), {run.value});
    if (!waiting) {
        return fail(std::move(waiting).error());
    }
    if (!waiting->next() || waiting->value(0).toInt() == 0) {
        return list;
    }
    waiting->finish();
    auto done = detail::inTransaction(connection, [&]() -> Result<void> {
        static const QString statement =
            QStringLiteral("SELECT number, command, step, actor, %1 - at FROM run_commands "
                           "WHERE run = ? ORDER BY number")
                .arg(wallMillis());
        auto query = detail::execute(connection, statement, {run.value});
        if (!query) {
            return fail(std::move(query).error());
        }
        while (query->next()) {
            list.push_back({.number = query->value(0).toLongLong(),
                            .command = query->value(1).toString(),
                            .step = StepId{query->value(2).toString()},
                            .actor = query->value(3).toString(),
                            .age = Millis(query->value(4).toLongLong())});
        }
        query->finish();
        return m_file.write(QStringLiteral("DELETE FROM run_commands WHERE run = ?"), {run.value});
    });
    if (!done) {
        return fail(std::move(done).error());
    }
    return list;
}

} // namespace quorate::store
