// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/store/RunIndex.h"

#include "core/run/RunFacts.h"
#include "core/store/Sql.h"

#include <algorithm>

namespace quorate::store {
namespace {

constexpr int kFactsAtOnce = 200; ///< other processes wait for each transaction
constexpr QLatin1String kNextRevision("revision = (SELECT max(revision) + 1 FROM run_index)");
constexpr QLatin1String kNewestFirst(" ORDER BY position DESC, started_at DESC");

/// The WHERE clause of a query.
class RunFilter {
public:
    RunFilter(const run::RunQuery& query, const std::vector<ClusterId>& renamed)
        : m_page(
            QStringLiteral(" LIMIT %1 OFFSET %2").arg(query.limit.value_or(-1)).arg(query.offset))
    {
        if (query.clusters) {
            m_tests.append(amongClusters(*query.clusters));
        }
        if (!query.ticket.isEmpty()) {
            add(QStringLiteral("ticket_key = ?"), query.ticket.toCaseFolded());
        }
        if (!query.person.isEmpty()) {
            add(QStringLiteral("instr(person_key || '@', ? || '@') = 1"),
                query.person.toCaseFolded());
        }
        if (!query.text.isEmpty()) {
            m_values.append(query.text.toCaseFolded());
            m_tests.append(QStringLiteral("(instr(words, ?) OR %1)").arg(amongClusters(renamed)));
        }
        if (query.from) {
            add(QStringLiteral("started_at >= ?"), detail::toNumber(*query.from));
        }
        if (query.until) {
            add(QStringLiteral("started_at < ?"), detail::toNumber(*query.until));
        }
        if (!query.procedure.isEmpty()) {
            add(QStringLiteral("procedure = ?"), query.procedure.value);
        }
        if (query.purpose) {
            add(QStringLiteral("purpose = ?"), static_cast<int>(*query.purpose));
        }
        if (!query.rollsBack.isEmpty()) {
            add(QStringLiteral("rolls_back = ?"), query.rollsBack.value);
        }
        if (query.onlySucceeded) {
            add(QStringLiteral("outcome = ?"), run::toString(run::RunPhase::Succeeded));
        }
    }
    [[nodiscard]] QString all() const
    {
        return m_tests.isEmpty() ? QString()
                                 : QStringLiteral("WHERE ") + m_tests.join(QStringLiteral(" AND "));
    }
    [[nodiscard]] QString page() const { return all() + kNewestFirst + m_page; }
    [[nodiscard]] const QVariantList& values() const { return m_values; }

private:
    void add(const QString& test, const QVariant& value)
    {
        m_tests.append(test);
        m_values.append(value);
    }
    QString amongClusters(const std::vector<ClusterId>& clusters)
    {
        QStringList marks;
        for (const ClusterId& id : clusters) {
            marks.append(QStringLiteral("?"));
            m_values.append(id.value);
        }
        return QStringLiteral("cluster IN (%1)").arg(marks.join(u','));
    }

    QString m_page;
    QStringList m_tests;
    QVariantList m_values;
};

IndexedRun indexedRunOf(const QSqlQuery& query)
{
    int column = 0;
    const auto next = [&] { return query.value(column++); };
    const auto timeOrNone = [](const QVariant& value) {
        return value.isNull() ? std::nullopt : std::optional(detail::toTime(value));
    };
    IndexedRun found{.row = {.id = RunId{next().toString()},
                             .cluster = ClusterId{next().toString()},
                             .title = next().toString(),
                             .planHash = next().toString(),
                             .startedBy = next().toString(),
                             .createdAt = detail::toTime(next()),
                             .ended = next().toBool(),
                             .outcome = next().toString(),
                             .restoredAt = timeOrNone(next()),
                             .restoredBy = next().toString(),
                             .summary = next().toByteArray()},
                     .clusterName = next().toString(),
                     .environment =
                         environmentFrom(next().toString()).value_or(Environment::Untagged),
                     .ticket = next().toString(),
                     .isCurrent = next().toBool(),
                     .hasReleasedLease = next().toBool()};
    const QVariant source = next();
    found.users = detail::toText(source, next());
    return found;
}

} // namespace

Result<qint64> RunIndex::revision()
{
    QSqlDatabase connection = m_file.database();
    return detail::firstValue<qint64>(detail::execute(
        connection, QStringLiteral("SELECT ifnull(max(revision), 0) FROM run_index")));
}

Result<std::vector<IndexedRun>> RunIndex::rows(const QString& clauses, const QVariantList& values)
{
    QSqlDatabase connection = m_file.database();
    auto query = detail::execute(
        connection,
        QStringLiteral("SELECT run, cluster, title, plan_hash, started_by, created_at, ended, "
                       "outcome, restored_at, restored_by, summary, cluster_name, environment, "
                       "ticket, is_current, released_lease, users_source, users FROM run_index "
                       "LEFT JOIN obligations_restored USING (run) "
                       "LEFT JOIN run_summaries USING (run) ")
            + clauses,
        values);
    if (!query) {
        return fail(std::move(query).error());
    }
    std::vector<IndexedRun> list;
    while (query->next()) {
        list.push_back(indexedRunOf(*query));
    }
    return list;
}

Result<std::vector<RunId>> RunIndex::idsWhere(const QString& clauses, const QVariantList& values)
{
    QSqlDatabase connection = m_file.database();
    auto query =
        detail::execute(connection, QStringLiteral("SELECT run FROM run_index ") + clauses, values);
    if (!query) {
        return fail(std::move(query).error());
    }
    std::vector<RunId> list;
    while (query->next()) {
        list.push_back(RunId{query->value(0).toString()});
    }
    return list;
}

/// Fills in what SQL cannot read from a plan or summary, for the runs that have changed.
Result<void> RunIndex::readFacts()
{
    const auto stale = idsWhere(QStringLiteral("WHERE is_stale ORDER BY number"), {});
    if (!stale) {
        return fail(stale.error());
    }
    QSqlDatabase connection = m_file.database();
    for (std::size_t first = 0; first < stale->size(); first += kFactsAtOnce) {
        auto done = detail::inTransaction(connection, [&]() -> Result<void> {
            for (std::size_t at = first; at < std::min(first + kFactsAtOnce, stale->size()); ++at) {
                if (auto read = readFactsOf(stale->at(at)); !read) {
                    return read;
                }
            }
            return {};
        });
        if (!done) {
            return done;
        }
    }
    return {};
}

/// A plain list must also work on a full disk. A search would miss runs there.
Result<void> RunIndex::readFactsFor(const run::RunQuery& query)
{
    const bool needsFacts = !query.ticket.isEmpty() || !query.person.isEmpty()
                            || !query.text.isEmpty() || !query.procedure.isEmpty() || query.purpose
                            || !query.rollsBack.isEmpty();
    auto read = readFacts();
    return needsFacts ? read : Result<void>();
}

Result<void> RunIndex::readFactsOf(const RunId& id)
{
    const auto stored = Runs(m_file).run(id);
    if (!stored) {
        return fail(stored.error());
    }
    const run::RunFacts facts = run::storedFacts(stored->planYaml, stored->summary);
    const QStringList words{facts.ticket, facts.clusterName, stored->startedBy, stored->title};
    auto done = m_file.write(
        QStringLiteral("UPDATE run_index SET is_stale = 0, cluster_name = ?, environment = ?, "
                       "ticket = ?, ticket_key = ?, person_key = ?, words = ?, procedure = ?, "
                       "purpose = ?, rolls_back = ? WHERE run = ?"),
        {facts.clusterName, toString(facts.environment), facts.ticket, facts.ticket.toCaseFolded(),
         stored->startedBy.toCaseFolded(), words.join(u'\n').toCaseFolded(), facts.procedure.value,
         static_cast<int>(facts.purpose), facts.rollsBack.value, id.value});
    if (done && facts.startedAt) {
        done = setStart(id, *facts.startedAt);
    }
    if (!done || !facts.hasLeftovers) {
        return done;
    }
    // Whether a later run has settled them must be decided anew.
    return m_file.write(QStringLiteral("UPDATE run_index SET is_current = 1, %1 WHERE cluster = "
                                       "(SELECT cluster FROM run_index WHERE run = ? AND NOT "
                                       "is_current)")
                            .arg(kNextRevision),
                        {id.value});
}

Result<std::vector<IndexedRun>> RunIndex::current(qint64 revision)
{
    static_cast<void>(readFacts()); // a run is current until then
    return rows(QStringLiteral("WHERE number IN (SELECT number FROM run_index WHERE is_current "
                               "UNION ALL SELECT number FROM run_index WHERE revision > ?) "
                               "ORDER BY number DESC"),
                {revision});
}

Result<bool> RunIndex::retire(const ClusterId& cluster, const std::vector<RunId>& runs,
                              qint64 revision)
{
    QSqlDatabase connection = m_file.database();
    bool isUnchanged = false;
    const auto work = [&]() -> Result<void> {
        const auto changed = idsWhere(QStringLiteral("WHERE revision > ? AND +cluster = ? LIMIT 1"),
                                      {revision, cluster.value});
        if (!changed) {
            return fail(changed.error());
        }
        isUnchanged = changed->empty();
        Result<void> done;
        for (auto each = runs.begin(); isUnchanged && done && each != runs.end(); ++each) {
            done = m_file.write(QStringLiteral("UPDATE run_index SET is_current = 0 WHERE run = ?"),
                                {each->value});
        }
        return done;
    };
    return detail::inTransaction(connection, work).map([&] { return isUnchanged; });
}

Result<std::vector<IndexedRun>> RunIndex::unfinished(const ClusterId& cluster)
{
    return rows(QStringLiteral("WHERE number IN (SELECT number FROM run_index INDEXED BY "
                               "run_index_unfinished WHERE cluster = ? AND NOT ended) "
                               "ORDER BY number DESC"),
                {cluster.value});
}

Result<std::vector<IndexedRun>> RunIndex::rollbacks()
{
    return rows(QStringLiteral("WHERE rolls_back <> '' ORDER BY number DESC"), {});
}

Result<std::optional<IndexedRun>> RunIndex::run(const RunId& id)
{
    return rows(QStringLiteral("WHERE run = ?"), {id.value})
        .map([](const std::vector<IndexedRun>& found) {
            return found.empty() ? std::nullopt : std::optional(found.front());
        });
}

Result<std::vector<IndexedRun>> RunIndex::find(const run::RunQuery& query,
                                               const std::vector<ClusterId>& renamed)
{
    const RunFilter filter(query, renamed);
    return readFactsFor(query).and_then([&] { return rows(filter.page(), filter.values()); });
}

Result<std::vector<RunId>> RunIndex::ids(const run::RunQuery& query,
                                         const std::vector<ClusterId>& renamed)
{
    const RunFilter filter(query, renamed);
    return readFactsFor(query).and_then([&] { return idsWhere(filter.page(), filter.values()); });
}

Result<int> RunIndex::count(const run::RunQuery& query, const std::vector<ClusterId>& renamed)
{
    const RunFilter filter(query, renamed);
    QSqlDatabase connection = m_file.database();
    return readFactsFor(query).and_then([&] {
        return detail::firstValue<int>(detail::execute(
            connection, QStringLiteral("SELECT count(*) FROM run_index ") + filter.all(),
            filter.values()));
    });
}

Result<void> RunIndex::setStart(const RunId& id, TimePoint at)
{
    const qint64 time = detail::toNumber(at);
    return m_file.write(
        QStringLiteral("UPDATE run_index SET started_at = ?, position = max(number, (SELECT "
                       "ifnull(max(+later.number), 0) FROM run_index AS later WHERE "
                       "later.started_at > run_index.created_at AND later.started_at < ?)) "
                       "WHERE run = ? AND started_at <> ?"),
        {time, time, id.value, time});
}

Result<void> RunIndex::setUsers(const RunId& id, const Text& effect)
{
    return m_file.write(
        QStringLiteral("UPDATE run_index SET users = ?, users_source = ?, %1 WHERE run = ?")
            .arg(kNextRevision),
        {effect.english(), detail::sourceOf(effect), id.value});
}

Result<void> RunIndex::setLeaseReleased(const RunId& id)
{
    return m_file.write(QStringLiteral("UPDATE run_index SET released_lease = 1, %1 WHERE run = ?")
                            .arg(kNextRevision),
                        {id.value});
}

} // namespace quorate::store
