// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/store/Sql.h"
#include "core/store/UsageStore.h"

#include <QCryptographicHash>

// Whose pools are whose, and what they are: PoolKey in core/metering/Names.h. Up to form 2 of the
// tables pools of one name counted as one, whichever cluster told of them. Who tells of such a pool
// first gets all of it; what another cluster tells again, as each does when it is looked at anew,
// moves to its own.

namespace quorate::store {

using metering::Names;
using metering::PoolKey;
namespace field = metering::field;

namespace {

const QString kRaiseFact =
    QStringLiteral("INSERT INTO meter_facts (name, value) VALUES (?, ?) ON CONFLICT (name) DO "
                   "UPDATE SET value = excluded.value WHERE meter_facts.value < excluded.value");
const QString kFactOf = QStringLiteral("SELECT value FROM meter_facts WHERE name = ?");

/// A cluster whose sessions have all been told since the pools are apart.
QString apartFact(const QString& cluster) { return QStringLiteral("apart/") + cluster; }
/// Up to when a cluster has told of its sessions.
QString toldFact(const QString& cluster) { return QStringLiteral("told/") + cluster; }

} // namespace

Result<std::map<QString, QString>> UsageStore::clusters()
{
    QSqlDatabase connection = database();
    auto query =
        detail::execute(connection, QStringLiteral("SELECT cluster, name FROM meter_clusters"));
    if (!query) {
        return fail(std::move(query).error());
    }
    std::map<QString, QString> all;
    while (query->next()) {
        all[query->value(0).toString()] = query->value(1).toString();
    }
    return all;
}

Result<bool> UsageStore::isMixed(const QString& cluster)
{
    const auto mixed = number(kFactOf, {QStringLiteral("mixed-pools")});
    const auto apart = mixed ? number(kFactOf, {apartFact(cluster)}) : mixed;
    return apart ? Result<bool>(*mixed != 0 && *apart == 0) : fail(apart.error());
}

Result<void> UsageStore::takePools(Names& names, const metering::Reading& reading)
{
    metering::NameTable& known = names.tables[field::Pool];
    const metering::NameTable& told = reading.names.tables[field::Pool];
    std::map<QString, QString> keys; // of the pools that this cluster gets
    for (quint32 id = 1; id < told.size(); ++id) {
        const QString name = told.text(id);
        const QStringList namesakes = names.poolsCalled(name);
        if (!name.isEmpty() && namesakes == QStringList(name)) {
            keys[name] = PoolKey{name, reading.cluster}.text();
        }
    }
    if (keys.empty()) {
        return {};
    }
    metering::NameTable renamed;
    for (quint32 id = 1; id < known.size(); ++id) {
        const auto found = keys.find(known.text(id));
        renamed.append(found == keys.end() ? known.utf8(id) : found->second.toStdString());
    }
    known = renamed;
    auto done = run(QStringLiteral("DELETE FROM meter_names WHERE field = ?"), {int(field::Pool)});
    std::vector<quint32> before;
    for (const metering::NameTable& table : names.tables) {
        before.push_back(table.size());
    }
    before[field::Pool] = 1; // all but the empty text
    before.push_back(quint32(names.attributes.size()));
    done = done ? addNames(names, before) : done;
    for (const auto& [name, key] : keys) {
        for (const char* table : {"meter_pools", "meter_terms"}) {
            done = done ? run(QStringLiteral("UPDATE %1 SET pool = ? WHERE pool = ?")
                                  .arg(QLatin1String(table)),
                              {key, name})
                        : done;
        }
    }
    return done;
}

Result<void> UsageStore::keepCluster(Names& names, const metering::Reading& reading)
{
    if (reading.cluster.isEmpty()) {
        return {};
    }
    auto kept = run(QStringLiteral("INSERT INTO meter_clusters (cluster, name) VALUES (?, ?) ON "
                                   "CONFLICT (cluster) DO UPDATE SET name = excluded.name WHERE "
                                   "meter_clusters.name <> excluded.name"),
                    {reading.cluster, reading.clusterName});
    const auto mixed = kept ? isMixed(reading.cluster) : Result<bool>(fail(kept.error()));
    if (!mixed) {
        return fail(mixed.error());
    }
    return *mixed ? takePools(names, reading) : kept;
}

/// False: made-up use that would mix with real use. Made-up use that is here makes way for real
/// use.
Result<bool> UsageStore::admit(const metering::Reading& reading)
{
    const auto holdsPractice = number(kFactOf, {QStringLiteral("practice")});
    const auto known = holdsPractice ? spans() : fail(holdsPractice.error());
    if (!known) {
        return fail(known.error());
    }
    Result<void> done;
    if (reading.isPractice && *holdsPractice == 0) {
        if (m_isShared || !known->empty()) {
            return false;
        }
        done = run(QStringLiteral("INSERT INTO meter_facts (name, value) VALUES ('practice', 1)"));
    } else if (!reading.isPractice && *holdsPractice != 0
               && !(reading.sessions.empty() && reading.denials.empty())) {
        for (const char* table : {"meter_days", "meter_sums", "meter_spans"}) {
            done = done ? run(QStringLiteral("DELETE FROM %1").arg(QLatin1String(table))) : done;
        }
        const QString ofAnyCluster =
            metering::PoolKey{QStringLiteral("%"), QStringLiteral("%")}.text();
        for (const char* table : {"meter_pools", "meter_terms"}) {
            done = done ? run(
                       QStringLiteral("DELETE FROM %1 WHERE pool LIKE ?").arg(QLatin1String(table)),
                       {ofAnyCluster})
                        : done;
        }
        done = done ? run(QStringLiteral("DELETE FROM meter_facts WHERE name = 'practice'")) : done;
    }
    return done.map([] { return true; });
}

/// The time of the newest list of this server and these products, this one included.
Result<qint64> UsageStore::newestList(const metering::Reading& reading)
{
    QByteArray about = reading.server.toUtf8();
    for (const metering::PoolSize& size : reading.pools) {
        about += '\n' + size.pool.toUtf8();
    }
    const QString fact = QString::fromLatin1(
        "list/" + QCryptographicHash::hash(about, QCryptographicHash::Sha256).toHex());
    return run(kRaiseFact, {fact, *reading.seenAt}).and_then([&] {
        return number(kFactOf, {fact});
    });
}

Result<qint64> UsageStore::toldUntil(const QString& cluster)
{
    const auto told = number(kFactOf, {toldFact(cluster)});
    if (!told || *told != 0) {
        return told;
    }
    const auto all = spans(); // of a cluster that an older program has watched
    return all ? Result<qint64>(all->empty() ? 0 : all->back().until) : fail(all.error());
}

Result<void> UsageStore::setTold(const metering::Reading& reading, qint64 until)
{
    if (reading.cluster.isEmpty()) {
        return {};
    }
    auto done = run(kRaiseFact, {toldFact(reading.cluster), until});
    return done && reading.isPoolList ? run(kRaiseFact, {apartFact(reading.cluster), 1}) : done;
}

Result<std::vector<metering::PoolTerms>> UsageStore::terms()
{
    QSqlDatabase connection = database();
    auto query = detail::execute(connection,
                                 QStringLiteral("SELECT pool, type, number, version, enforcement "
                                                "FROM meter_terms ORDER BY pool"));
    if (!query) {
        return fail(std::move(query).error());
    }
    std::vector<metering::PoolTerms> all;
    while (query->next()) {
        all.push_back({query->value(0).toString(), query->value(1).toString(),
                       query->value(2).toString(), query->value(3).toString(),
                       query->value(4).toString()});
    }
    return all;
}

Result<void> UsageStore::setTerms(const metering::PoolTerms& terms)
{
    // Not null, which an empty QString would be.
    const auto text = [](const QString& of) { return of.isEmpty() ? QStringLiteral("") : of; };
    return run(
        QStringLiteral("INSERT INTO meter_terms (pool, type, number, version, enforcement) "
                       "VALUES (?, ?, ?, ?, ?) ON CONFLICT (pool) DO UPDATE SET type = "
                       "excluded.type, number = excluded.number, version = excluded.version, "
                       "enforcement = excluded.enforcement WHERE meter_terms.type <> "
                       "excluded.type OR meter_terms.number <> excluded.number OR "
                       "meter_terms.version <> excluded.version OR meter_terms.enforcement "
                       "<> excluded.enforcement"),
        {terms.pool, text(terms.type), text(terms.number), text(terms.version),
         text(terms.enforcement)});
}

} // namespace quorate::store
