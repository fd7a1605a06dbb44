// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/store/Database.h"

#include "core/os/Os.h"
#include "core/store/Migrations.h"
#include "core/store/Sql.h"

#include <QCryptographicHash>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QSqlError>
#include <QSysInfo>

#include <atomic>

namespace quorate::store {
namespace {

constexpr auto kOwnerOnly = QFileDevice::ReadOwner | QFileDevice::WriteOwner;

/// Each Database has its own connection, even if one process opens a file twice.
QString nextConnectionName()
{
    static std::atomic_int counter = 0;
    return QStringLiteral("quorate-store-%1").arg(++counter);
}

Error openError(const QString& path, const Text& reason)
{
    return makeError(
        ErrorKind::Storage, QStringLiteral("store-unavailable"),
        Text::tr("Cannot open the database %1: %2").arg(path, reason),
        Text::tr("Check that the folder exists and is writable, or use another data folder"));
}

/// The write-ahead log is checkpointed and reused after this many pages. SQLite's default of 1000
/// lets it grow for hundreds of records, and a write that extends a file is slower to sync than an
/// overwrite.
constexpr int kLogPagesMax = 400;

Result<void> prepare(QSqlDatabase& database)
{
    for (const QString& pragma :
         {QStringLiteral("PRAGMA journal_mode = WAL"), QStringLiteral("PRAGMA synchronous = FULL"),
          QStringLiteral("PRAGMA fullfsync = ON"), // or macOS leaves it in the drive's cache
          QStringLiteral("PRAGMA foreign_keys = ON"),
          QStringLiteral("PRAGMA wal_autocheckpoint = %1").arg(kLogPagesMax)}) {
        if (auto done = detail::execute(database, pragma); !done) {
            return fail(std::move(done).error());
        }
    }
    return detail::migrate(database);
}

} // namespace

namespace detail {
Result<void> makePrivateFile(const QString& path)
{
    QFile file(path);
    if (!file.exists() && !file.open(QIODevice::ReadWrite | QIODevice::NewOnly, kOwnerOnly)
        && !QFileInfo::exists(path)) {
        return fail(openError(path, file.errorString()));
    }
    if (!os::makePrivate(path)) {
        return fail(openError(path, Text::tr("its permissions cannot be restricted to its owner")));
    }
    return {};
}
} // namespace detail

Database::Database(const Clock& clock)
    : m_connection(nextConnectionName())
    , m_clock(clock)
    , m_statements(std::make_unique<detail::Statements>())
{}

Database::~Database()
{
    m_statements.reset();
    {
        QSqlDatabase database = QSqlDatabase::database(m_connection, false);
        database.close();
    }
    QSqlDatabase::removeDatabase(m_connection);
}

QSqlDatabase Database::database() const { return QSqlDatabase::database(m_connection, false); }

Result<void> Database::open(const QString& path)
{
    if (auto made = detail::makePrivateFile(path); !made) {
        return fail(std::move(made).error());
    }
    QSqlDatabase database = QSqlDatabase::addDatabase(QStringLiteral("QSQLITE"), m_connection);
    if (!database.isValid()) {
        return fail(openError(path, Text::tr("Qt's SQLite driver is not installed")));
    }
    database.setDatabaseName(QFileInfo(path).absoluteFilePath());
    database.setConnectOptions(QStringLiteral("QSQLITE_BUSY_TIMEOUT=%1").arg(kBusyMax.count()));
    if (!database.open()) {
        return fail(openError(path, database.lastError().text()));
    }
    if (auto ready = prepare(database); !ready) {
        return fail(std::move(ready).error().withContext(Text::tr("opening the database")));
    }
    m_file = os::fileIdentity(path);
    return {};
}

/// SQLite keeps writing to a file that was deleted or moved, so the data would be lost.
Result<void> Database::checkPlace() const
{
    const QString path = database().databaseName();
    if (os::fileIdentity(path) == m_file) {
        return {};
    }
    return fail(ErrorKind::Storage, QStringLiteral("store-gone"),
                Text::tr("The database %1 was deleted or moved").arg(path),
                Text::tr("Move the folder back to its original location"));
}

QString Database::copyMark() const
{
    constexpr qsizetype kDigits = 6; // enough to tell a few copies apart
    const QByteArray place = QSysInfo::machineUniqueId() + '\n' + m_file;
    return QString::fromLatin1(
        QCryptographicHash::hash(place, QCryptographicHash::Sha256).toHex().left(kDigits));
}

Result<void> Database::write(const QString& statement, const QVariantList& values)
{
    if (auto placed = checkPlace(); !placed) {
        return placed;
    }
    QSqlDatabase connection = database();
    auto done = detail::execute(connection, statement, values);
    if (!done) {
        return fail(std::move(done).error());
    }
    return {};
}

Result<QString> Database::setting(const QString& key, const QString& fallback)
{
    QSqlDatabase connection = database();
    return detail::firstValue<QString>(
        detail::execute(connection, QStringLiteral("SELECT value FROM settings WHERE key = ?"),
                        {key}),
        fallback);
}

Result<void> Database::setSetting(const QString& key, const QString& value)
{
    return write(QStringLiteral("INSERT INTO settings (key, value) VALUES (?, ?) "
                                "ON CONFLICT (key) DO UPDATE SET value = excluded.value"),
                 {key, value});
}

Result<void> Database::overwriteSetting(const QString& key, const QString& value)
{
    return write(QStringLiteral("PRAGMA secure_delete = ON"), {})
        .and_then([&] { return setSetting(key, value); })
        .and_then([&] { return write(QStringLiteral("PRAGMA wal_checkpoint(TRUNCATE)"), {}); });
}

} // namespace quorate::store
