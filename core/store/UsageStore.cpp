// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/store/UsageStore.h"

#include "core/store/Sql.h"

#include <QFileInfo>
#include <QSqlError>
#include <QUrl>
#include <QUrlQuery>

#include <atomic>
#include <mutex>
#include <set>

namespace quorate::store {
namespace {

using metering::kDayMs;
using metering::kNever;
using metering::Names;
using metering::Sessions;

constexpr int kForm = 3; ///< of the tables; 3: pools are told apart by cluster
constexpr int kPostgresPort = 5432;
constexpr int kConnectSeconds = 10; ///< our own; libpq would wait for ever

QString nextUsageConnection()
{
    static std::atomic_int counter = 0;
    return QStringLiteral("quorate-usage-%1").arg(++counter);
}

bool isAddress(const QString& place)
{
    return place.startsWith(QLatin1String("postgresql://"))
           || place.startsWith(QLatin1String("postgres://"));
}

Error cannotOpen(const QString& place, const QString& reason, const QString& cure)
{
    return makeError(ErrorKind::Storage, QStringLiteral("usage-unavailable"),
                     QStringLiteral("Cannot open the usage data in %1: %2").arg(place, reason),
                     cure);
}

/// Connects to what the address names.
Result<void> openShared(QSqlDatabase& database, const QString& place)
{
    const QUrl url(place);
    if (!url.isValid() || url.path().size() < 2) {
        return fail(cannotOpen(place, QStringLiteral("it names no database"),
                               QStringLiteral("Write it like postgresql://user@host/database")));
    }
    if (!url.password().isEmpty() || QUrlQuery(url).hasQueryItem(QStringLiteral("password"))) {
        return fail(ErrorKind::Validation, QStringLiteral("usage"),
                    QStringLiteral("A password in an address can be seen by others"),
                    QStringLiteral("Leave it out and put it into ~/.pgpass or PGPASSWORD"));
    }
    QStringList options{QStringLiteral("application_name=quorate"),
                        QStringLiteral("connect_timeout=%1").arg(kConnectSeconds)};
    for (const auto& [name, value] : QUrlQuery(url).queryItems(QUrl::FullyDecoded)) {
        options.append(name + QLatin1Char('=') + value);
    }
    database.setHostName(url.host());
    database.setPort(url.port(kPostgresPort));
    database.setUserName(url.userName());
    database.setDatabaseName(url.path().mid(1));
    database.setConnectOptions(options.join(QLatin1Char(';')));
    if (!database.open()) {
        return fail(
            cannotOpen(url.toString(QUrl::RemoveQuery), database.lastError().text().trimmed(),
                       QStringLiteral("Check the address, and that the server lets you in")));
    }
    return {};
}

Result<void> openFile(QSqlDatabase& database, const QString& place)
{
    if (auto made = detail::makePrivateFile(place); !made) {
        return made;
    }
    database.setDatabaseName(QFileInfo(place).absoluteFilePath());
    constexpr int kBusyMs = 60'000; // another import of ten million rows
    database.setConnectOptions(QStringLiteral("QSQLITE_BUSY_TIMEOUT=%1").arg(kBusyMs));
    if (!database.open()) {
        return fail(
            cannotOpen(place, database.lastError().text(),
                       QStringLiteral("Check the folder, or choose another one with --home")));
    }
    return {};
}

/// The numbers that texts of a reading have in the store; new ones are appended there.
std::vector<quint32> numbersIn(metering::NameTable& table, const metering::NameTable& from,
                               const QString& cluster)
{
    metering::NameFinder finder(table);
    std::vector<quint32> numbers(from.size());
    for (quint32 id = 0; id < from.size(); ++id) {
        const bool isOfCluster = !cluster.isEmpty() && id != 0;
        numbers[id] =
            isOfCluster
                ? finder.idOf(metering::PoolKey{from.text(id), cluster}.text().toStdString())
                : finder.idOf(from.utf8(id));
    }
    return numbers;
}

} // namespace

/// A reading, and what its numbers are here.
struct UsageStore::Import {
    const metering::Reading& reading;
    Names names;
    std::array<int, metering::kFieldsMax> fields{};
    std::array<std::vector<quint32>, metering::kFieldsMax> numbers{};
    bool isSame = true;                       ///< all numbers are those of the reading
    qint64 sumsUntil = 0;                     ///< what ended before is not taken
    bool isMixed = false;                     ///< its pools may be among those of other clusters
    std::map<quint32, quint32> formerPools{}; ///< and then: what their numbers there are now

    [[nodiscard]] Sessions translated(const Sessions& sessions) const
    {
        if (isSame) {
            return sessions;
        }
        Sessions result(sessions.base());
        for (std::size_t at = 0; at < sessions.size(); ++at) {
            const metering::Session from = sessions.at(at);
            metering::Session to{.start = from.start, .end = from.end};
            for (std::size_t field = 0; field < fields.size(); ++field) {
                if (from.names[field] != 0) {
                    to.names[std::size_t(fields[field])] = numbers[field][from.names[field]];
                }
            }
            result.append(to);
        }
        return result;
    }

    /// False when there are too many attributes.
    [[nodiscard]] bool learn()
    {
        const Names& from = reading.names;
        for (int field = 0; field < from.fieldCount(); ++field) {
            int own = field < metering::field::Own ? field : names.fieldCalled(from.nameOf(field));
            if (own < 0) {
                names.attributes.append(from.nameOf(field));
                own = names.fieldCount() - 1;
            }
            if (own >= metering::kFieldsMax) {
                return false;
            }
            fields[std::size_t(field)] = own;
            auto& known = numbers[std::size_t(field)];
            known = numbersIn(names.tables[std::size_t(own)], from.tables[std::size_t(field)],
                              field == metering::field::Pool ? reading.cluster : QString());
            isSame = isSame && own == field;
            for (quint32 id = 0; isSame && id < known.size(); ++id) {
                isSame = known[id] == id;
            }
        }
        if (isMixed) {
            findFormerPools();
        }
        return true;
    }

    void findFormerPools()
    {
        const metering::NameTable& pools = names.tables[metering::field::Pool];
        for (const quint32 now : numbers[metering::field::Pool]) {
            const QString name = metering::PoolKey::from(pools.text(now)).name;
            for (quint32 id = 1; now != 0 && id < pools.size(); ++id) {
                if (id != now && metering::PoolKey::from(pools.text(id)).name == name) {
                    formerPools[id] = now;
                }
            }
        }
    }
};

UsageStore::UsageStore(QString connection)
    : m_connection(std::move(connection))
{}

UsageStore::~UsageStore()
{
    database().close();
    QSqlDatabase::removeDatabase(m_connection);
}

QSqlDatabase UsageStore::database() const { return QSqlDatabase::database(m_connection, false); }

Result<std::unique_ptr<UsageStore>> UsageStore::open(const QString& place)
{
    std::unique_ptr<UsageStore> store(new UsageStore(nextUsageConnection()));
    store->m_isShared = isAddress(place);
    QSqlDatabase database = QSqlDatabase::addDatabase(store->m_isShared ? QStringLiteral("QPSQL")
                                                                        : QStringLiteral("QSQLITE"),
                                                      store->m_connection);
    if (!database.isValid()) {
        return fail(cannotOpen(place, QStringLiteral("Qt's driver for it is not installed"),
                               QStringLiteral("Install libqt6sql6-psql or libqt6sql6-sqlite")));
    }
    auto opened = store->m_isShared ? openShared(database, place) : openFile(database, place);
    if (opened) {
        static std::mutex one; // two that make a new file at once find it locked
        const std::lock_guard lock(one);
        opened = store->prepare();
    }
    if (!opened) {
        return fail(std::move(opened).error());
    }
    return store;
}

/// What has no values is executed as it is: PostgreSQL prepares neither tables nor transactions.
Result<void> UsageStore::run(const QString& statement, const QVariantList& values)
{
    QSqlDatabase connection = database();
    if (values.isEmpty()) {
        QSqlQuery query(connection);
        return query.exec(statement)
                   ? Result<void>()
                   : fail(detail::sqlError(connection, query.lastError(), statement.left(40)));
    }
    auto done = detail::execute(connection, statement, values);
    return done ? Result<void>() : fail(std::move(done).error());
}

Result<qint64> UsageStore::number(const QString& statement, const QVariantList& values)
{
    QSqlDatabase connection = database();
    auto query = detail::execute(connection, statement, values);
    if (!query) {
        return fail(std::move(query).error());
    }
    return query->next() ? query->value(0).toLongLong() : 0;
}

Result<void> UsageStore::prepare()
{
    QStringList statements;
    if (!m_isShared) {
        statements << QStringLiteral("PRAGMA page_size = 16384")
                   << QStringLiteral("PRAGMA journal_mode = WAL")
                   << QStringLiteral("PRAGMA journal_size_limit = 0");
    }
    const QString bytes = m_isShared ? QStringLiteral("BYTEA") : QStringLiteral("BLOB");
    statements
        << QStringLiteral(
               "CREATE TABLE IF NOT EXISTS meter_facts (name TEXT PRIMARY KEY, value BIGINT "
               "NOT NULL)")
        << QStringLiteral(
               "CREATE TABLE IF NOT EXISTS meter_names (field INTEGER NOT NULL, first BIGINT "
               "NOT NULL, texts %1 NOT NULL, PRIMARY KEY (field, first))")
               .arg(bytes)
        << QStringLiteral(
               "CREATE TABLE IF NOT EXISTS meter_days (kind INTEGER NOT NULL, day BIGINT NOT "
               "NULL, last BIGINT NOT NULL, sessions BIGINT NOT NULL, columns %1 NOT NULL, "
               "PRIMARY KEY (kind, day))")
               .arg(bytes)
        << QStringLiteral(
               "CREATE TABLE IF NOT EXISTS meter_pools (pool TEXT NOT NULL, since BIGINT NOT "
               "NULL, licences INTEGER NOT NULL, PRIMARY KEY (pool, since))")
        << QStringLiteral(
               "CREATE TABLE IF NOT EXISTS meter_spans (since BIGINT PRIMARY KEY, until BIGINT "
               "NOT NULL)")
        << QStringLiteral(
               "CREATE TABLE IF NOT EXISTS meter_sums (kind INTEGER NOT NULL, hour BIGINT "
               "NOT NULL, pool BIGINT NOT NULL, product BIGINT NOT NULL, peak BIGINT NOT "
               "NULL, used BIGINT NOT NULL, sessions BIGINT NOT NULL, denials BIGINT NOT "
               "NULL, PRIMARY KEY (hour, kind, pool, product))")
        << QStringLiteral("CREATE TABLE IF NOT EXISTS meter_columns (head TEXT NOT NULL, place "
                          "INTEGER NOT NULL, name TEXT NOT NULL, source TEXT NOT NULL, PRIMARY KEY "
                          "(head, place))")
        << QStringLiteral(
               "CREATE TABLE IF NOT EXISTS meter_terms (pool TEXT PRIMARY KEY, type TEXT "
               "NOT NULL, number TEXT NOT NULL, version TEXT NOT NULL, enforcement TEXT "
               "NOT NULL)")
        << QStringLiteral("CREATE TABLE IF NOT EXISTS meter_clusters (cluster TEXT PRIMARY KEY, "
                          "name TEXT NOT NULL)")
        << QStringLiteral("INSERT INTO meter_facts (name, value) SELECT 'mixed-pools', 1 FROM "
                          "meter_facts WHERE name = 'form' AND value < 3 ON CONFLICT (name) DO "
                          "NOTHING")
        << QStringLiteral( // an older program would not know of the sums, nor of clusters
               "INSERT INTO meter_facts (name, value) VALUES ('form', %1) ON CONFLICT (name) "
               "DO UPDATE SET value = excluded.value WHERE meter_facts.value < excluded.value")
               .arg(kForm);
    for (const QString& statement : statements) {
        if (auto done = run(statement); !done) {
            return done;
        }
    }
    const auto form = number(QStringLiteral("SELECT value FROM meter_facts WHERE name = 'form'"));
    if (!form) {
        return fail(form.error());
    }
    if (*form != kForm) {
        return fail(ErrorKind::Storage, QStringLiteral("usage-newer"),
                    QStringLiteral("The usage data were written by a newer Quorate"),
                    QStringLiteral("Use that version"));
    }
    return {};
}

Result<void> UsageStore::inTransaction(const std::function<Result<void>()>& work)
{
    auto begun = run(m_isShared ? QStringLiteral("BEGIN") : QStringLiteral("BEGIN IMMEDIATE"));
    if (!begun) {
        return begun;
    }
    // One import at a time: each gives new numbers to names.
    auto worked = m_isShared
                      ? run(QStringLiteral("LOCK TABLE meter_days IN SHARE ROW EXCLUSIVE MODE"))
                      : Result<void>();
    if (worked) {
        worked = work();
    }
    if (worked) {
        worked = run(QStringLiteral("COMMIT"));
    }
    if (!worked) {
        static_cast<void>(run(QStringLiteral("ROLLBACK")));
    }
    return worked;
}

Result<UsageStore::Added> UsageStore::add(const metering::Reading& reading)
{
    Added added;
    auto done = inTransaction([&]() -> Result<void> {
        if (const auto admitted = admit(reading); !admitted || !*admitted) {
            return admitted.map([](bool) {});
        }
        const auto openBefore = reading.seenAt ? daysInUse(kNever, kNever) : metering::Days();
        auto known = openBefore ? names() : fail(openBefore.error());
        if (!known) {
            return fail(std::move(known).error());
        }
        std::vector<quint32> before;
        for (const metering::NameTable& table : known->tables) {
            before.push_back(table.size());
        }
        before.push_back(quint32(known->attributes.size()));
        const auto until = sumsUntil();
        const auto mixed = until ? isMixed(reading.cluster) : Result<bool>(fail(until.error()));
        auto written = mixed ? keepCluster(*known, reading) : Result<void>(fail(mixed.error()));
        if (!written) {
            return written;
        }
        Import import{.reading = reading,
                      .names = *std::move(known),
                      .sumsUntil = *until,
                      .isMixed = *mixed && !reading.cluster.isEmpty()};
        if (!import.learn()) {
            return fail(ErrorKind::Validation, QStringLiteral("too-many-attributes"),
                        QStringLiteral("Sessions have at most %1 attributes")
                            .arg(metering::kFieldsMax - metering::field::Own),
                        QStringLiteral("Leave a --column out"));
        }
        written = addNames(import.names, before);
        written =
            written ? takeReturns(import.translated(reading.returns), added.sessions) : written;
        written = written ? addDays(import, Kind::Sessions, added) : written;
        written = written && (reading.seenAt || reading.isPoolList)
                      ? closeGone(import, *openBefore, added.sessions)
                      : written;
        written = written ? addDays(import, Kind::Denials, added) : written;
        for (metering::PoolSize size : reading.pools) {
            size.pool = metering::PoolKey{size.pool, reading.cluster}.text();
            written = written ? setPool(size) : written;
        }
        for (metering::PoolTerms terms : reading.terms) {
            terms.pool = metering::PoolKey{terms.pool, reading.cluster}.text();
            written = written && !terms.isEmpty() ? setTerms(terms) : written;
        }
        written = written ? addSpan(reading) : written;
        written = written ? keepColumns(reading) : written;
        return written && added.late > 0 ? forgetNames() : written;
    });
    return done ? Result<Added>(added) : fail(std::move(done).error());
}

Result<void> UsageStore::addDays(const Import& import, Kind kind, Added& added)
{
    const bool isOfSessions = kind == Kind::Sessions;
    const auto& days = isOfSessions ? import.reading.sessions : import.reading.denials;
    metering::MergeCounts& counts = isOfSessions ? added.sessions : added.denials;
    for (const auto& [dayNumber, incoming] : days) {
        const auto stored = day(kind, dayNumber);
        if (!stored) {
            return fail(stored.error());
        }
        metering::MergeCounts of;
        const bool isReduced = dayNumber * kDayMs < import.sumsUntil;
        const Sessions fresh =
            isReduced ? metering::endingAfter(incoming, import.sumsUntil) : incoming;
        const Sessions news = import.translated(fresh);
        const auto moved = metering::moved(*stored, news, import.formerPools);
        Sessions all = metering::merged(moved ? *moved : *stored, news, of);
        if (isReduced) { // one that was kept because it had no end goes when its end comes
            metering::MergeCounts old;
            all = metering::endingAfter(metering::merged(all, import.translated(incoming), old),
                                        import.sumsUntil);
            of.ended += old.ended;
        }
        added.late += qint64(incoming.size() - fresh.size());
        counts += of;
        if (!moved && of.added == 0 && of.ended == 0) {
            continue;
        }
        if (auto written = writeDay(kind, dayNumber, all); !written) {
            return written;
        }
    }
    return {};
}

/// Whoever is not in a list of all that is in use has ended.
Result<void> UsageStore::closeGone(const Import& import, const metering::Days& openBefore,
                                   metering::MergeCounts& counts)
{
    // A cluster was not watched all the time: who is gone was last known of when anything was.
    const bool isOfPools = import.reading.isPoolList;
    const int field = isOfPools ? metering::field::Pool : metering::field::Product;
    const auto seenAt = isOfPools ? toldUntil(import.reading.cluster) : newestList(import.reading);
    if (!seenAt) {
        return fail(seenAt.error());
    }
    const std::vector<quint32>& numbers = import.numbers[std::size_t(field)];
    std::vector<bool> listed(import.names.tables[std::size_t(field)].size());
    for (std::size_t id = 1; id < numbers.size(); ++id) {
        listed[numbers[id]] = true;
    }
    const auto open = daysInUse(kNever, kNever);
    if (!open) {
        return fail(open.error());
    }
    // A list that comes late ends nobody: the newer one ends those whom only this one has.
    const bool isLate = !isOfPools && *seenAt > *import.reading.seenAt;
    const metering::Days& staying = isLate ? openBefore : import.reading.sessions;
    const metering::UseList list{*seenAt, field, listed,
                                 import.reading.server.isEmpty()
                                     ? std::vector<quint32>()
                                     : import.numbers[metering::field::Host]};
    for (const auto& [dayNumber, stored] : *open) {
        const auto now = staying.find(dayNumber);
        metering::MergeCounts of;
        const Sessions left = metering::closed(stored,
                                               now == staying.end() ? Sessions(dayNumber * kDayMs)
                                               : isLate             ? now->second
                                                        : import.translated(now->second),
                                               list, of);
        counts += of;
        auto written = of.ended > 0 ? writeDay(Kind::Sessions, dayNumber, left) : Result<void>();
        if (!written) {
            return written;
        }
    }
    return {};
}

} // namespace quorate::store
