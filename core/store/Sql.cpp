// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/store/Sql.h"

#include <QFileInfo>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSqlError>
#include <QStorageInfo>

namespace quorate::store::detail {
namespace {

constexpr auto kSqliteBusy = "5";            ///< SQLITE_BUSY
constexpr auto kSqliteLocked = "6";          ///< SQLITE_LOCKED
constexpr auto kSqliteFull = "13";           ///< SQLITE_FULL
constexpr auto kSqliteCorrupt = "11";        ///< SQLITE_CORRUPT
constexpr auto kSqliteNotADatabase = "26";   ///< SQLITE_NOTADB
constexpr auto kPostgresForbidden = "42501"; ///< insufficient_privilege
/// The space that SQLite's log needs to start. With less, SQLite reports an I/O error.
constexpr qint64 kRoomMin = 64 * 1024;

bool isDiskFull(const QString& path)
{
    const QStorageInfo disk(QFileInfo(path).path());
    return disk.isValid() && disk.bytesAvailable() < kRoomMin;
}

/// Qt binds a null string as NULL, but we want an empty string. Pass a null QVariant for NULL.
QVariant bindable(const QVariant& value)
{
    if (value.isNull()) {
        return value;
    }
    if (value.typeId() == QMetaType::QString && value.toString().isNull()) {
        return QStringLiteral("");
    }
    if (value.typeId() == QMetaType::QByteArray && value.toByteArray().isNull()) {
        return QByteArray("");
    }
    return value;
}

QString wordsOf(const QString& statement) { return statement.section(QLatin1Char(' '), 0, 3); }

Result<void> bindAndExecute(QSqlDatabase& database, QSqlQuery& query, const QString& statement,
                            const QVariantList& values)
{
    for (int at = 0; at < values.size(); ++at) {
        query.bindValue(at, bindable(values[at]));
    }
    if (!query.exec()) {
        return fail(sqlError(database, query.lastError(), wordsOf(statement)));
    }
    return {};
}

Result<QSqlQuery> prepared(QSqlDatabase& database, const QString& statement)
{
    QSqlQuery query(database);
    query.setForwardOnly(true);
    if (!query.prepare(statement)) {
        return fail(sqlError(database, query.lastError(), wordsOf(statement)));
    }
    return query;
}

using Execute = std::function<Result<void>(const QString&)>;

Result<void> transact(const Execute& execute, const std::function<Result<void>()>& work)
{
    if (auto begun = execute(QStringLiteral("BEGIN IMMEDIATE")); !begun) {
        return begun;
    }
    auto worked = work();
    if (worked) {
        worked = execute(QStringLiteral("COMMIT"));
    }
    if (!worked) {
        // Report the original error. Even a failed rollback leaves nothing to commit.
        static_cast<void>(execute(QStringLiteral("ROLLBACK")));
    }
    return worked;
}

} // namespace

QString sourceOf(const Text& text)
{
    const QJsonValue source = text.toJson();
    return source.isObject()
               ? QString::fromUtf8(QJsonDocument(source.toObject()).toJson(QJsonDocument::Compact))
               : QString();
}

Text toText(const QVariant& source, const QVariant& english)
{
    return Text::fromJson(QJsonDocument::fromJson(source.toByteArray()).object(),
                          english.toString());
}
Error sqlError(const QSqlDatabase& database, const QSqlError& error, const QString& doing)
{
    const QString native = error.nativeErrorCode();
    const QString path = database.databaseName();
    Error result;
    if (native == QLatin1String(kSqliteBusy) || native == QLatin1String(kSqliteLocked)) {
        result = makeError(ErrorKind::Storage, QStringLiteral("store-busy"),
                           Text::tr("The database %1 is locked by another process").arg(path),
                           Text::tr("Close the other program, or try again in a moment"));
    } else if (native == QLatin1String(kPostgresForbidden)) {
        result = makeError(
            ErrorKind::Forbidden, QStringLiteral("store-forbidden"),
            Text::tr("Access to the database %1 was denied: %2")
                .arg(path, error.databaseText().section(u'\n', 0, 0)),
            Text::tr("Ask its owner to open it once with Quorate and then grant you SELECT on its "
                     "tables. Importing also requires INSERT, UPDATE and DELETE"));
    } else if (native == QLatin1String(kSqliteFull) || isDiskFull(path)) {
        return makeError(ErrorKind::Storage, QStringLiteral("store-disk-full"),
                         Text::tr("The disk that holds the database %1 is full").arg(path),
                         Text::tr("Free up disk space"));
    } else if (native == QLatin1String(kSqliteCorrupt)
               || native == QLatin1String(kSqliteNotADatabase)) {
        return makeError(
            ErrorKind::Storage, QStringLiteral("store-failed"),
            Text::tr("The database %1 is damaged (%2)").arg(path, error.databaseText()),
            Text::tr("Restore the file from a backup. If you have no backup, rename the file and "
                     "reconnect your clusters. Their history stays in the renamed file"));
    } else {
        const QString reason =
            error.databaseText().isEmpty() ? error.driverText() : error.databaseText();
        result = makeError(ErrorKind::Storage, QStringLiteral("store-failed"),
                           Text::tr("An error occurred in the database %1: %2").arg(path, reason),
                           Text::tr("Check the disk and the folder's permissions"));
    }
    return result.withContext(doing);
}

Result<QSqlQuery> execute(QSqlDatabase& database, const QString& statement,
                          const QVariantList& values)
{
    auto query = prepared(database, statement);
    if (!query) {
        return query;
    }
    if (auto done = bindAndExecute(database, *query, statement, values); !done) {
        return fail(std::move(done).error());
    }
    return query;
}

Result<QSqlQuery*> Statements::execute(QSqlDatabase& database, const QString& statement,
                                       const QVariantList& values)
{
    auto known = m_prepared.find(statement);
    if (known == m_prepared.end()) {
        auto query = prepared(database, statement);
        if (!query) {
            return fail(std::move(query).error());
        }
        known = m_prepared.emplace(statement, *std::move(query)).first;
    }
    if (auto done = bindAndExecute(database, known->second, statement, values); !done) {
        return fail(std::move(done).error());
    }
    return &known->second;
}

Result<void> inTransaction(QSqlDatabase& database, const std::function<Result<void>()>& work)
{
    return transact(
        [&database](const QString& statement) -> Result<void> {
            auto done = execute(database, statement);
            return done ? Result<void>() : fail(std::move(done).error());
        },
        work);
}

Result<void> inTransaction(Statements& statements, QSqlDatabase& database,
                           const std::function<Result<void>()>& work)
{
    return transact(
        [&statements, &database](const QString& statement) -> Result<void> {
            auto done = statements.execute(database, statement);
            return done ? Result<void>() : fail(std::move(done).error());
        },
        work);
}

} // namespace quorate::store::detail
