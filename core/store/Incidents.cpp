// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/store/Incidents.h"

#include "core/store/DeletionClock.h"
#include "core/store/Sql.h"

namespace quorate::store {
namespace {

/// An audit looks back a year. Our own choice; a row takes about 200 bytes.
constexpr Millis kIncidentsMax = std::chrono::hours(24 * 366);

} // namespace

Result<void> Incidents::addIncident(const Incident& incident)
{
    const auto settled = deletionTime(m_file, incident.at);
    if (!settled) {
        return fail(settled.error());
    }
    QSqlDatabase connection = m_file.database();
    return detail::inTransaction(connection, [&]() -> Result<void> {
        auto written = m_file.write(
            QStringLiteral("INSERT INTO incidents (cluster, at, known_until, node, name, "
                           "state_before, state, seen_by, planned_by, seen_by_source, "
                           "planned_by_source) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)"),
            {incident.cluster.value, detail::toNumber(incident.at),
             detail::toNumber(incident.knownUntil), incident.node.value, incident.name,
             incident.from, incident.to, incident.seenBy.english(), incident.plannedBy.english(),
             detail::sourceOf(incident.seenBy), detail::sourceOf(incident.plannedBy)});
        return written ? m_file.write(QStringLiteral("DELETE FROM incidents WHERE at < ?"),
                                      {detail::toNumber(*settled - kIncidentsMax)})
                       : written;
    });
}

Result<std::vector<Incident>> Incidents::incidents(TimePoint since)
{
    QSqlDatabase connection = m_file.database();
    auto query = detail::execute(
        connection,
        QStringLiteral("SELECT cluster, at, known_until, node, name, state_before, state, seen_by, "
                       "planned_by, seen_by_source, planned_by_source FROM incidents WHERE at >= ? "
                       "ORDER BY at, number"),
        {detail::toNumber(since)});
    if (!query) {
        return fail(std::move(query).error());
    }
    std::vector<Incident> list;
    while (query->next()) {
        list.push_back({.cluster = ClusterId{query->value(0).toString()},
                        .at = detail::toTime(query->value(1)),
                        .knownUntil = detail::toTime(query->value(2)),
                        .node = NodeId{query->value(3).toString()},
                        .name = query->value(4).toString(),
                        .from = query->value(5).toString(),
                        .to = query->value(6).toString(),
                        .seenBy = detail::toText(query->value(QStringLiteral("seen_by_source")),
                                                 query->value(7)),
                        .plannedBy = detail::toText(
                            query->value(QStringLiteral("planned_by_source")), query->value(8))});
    }
    return list;
}

Result<void> Incidents::setLastKnown(const LastKnown& known)
{
    return m_file.write(
        QStringLiteral("INSERT OR REPLACE INTO last_known (cluster, node, name, state, "
                       "version, at) VALUES (?, ?, ?, ?, ?, ?)"),
        {known.cluster.value, known.node.value, known.name, known.state, known.version,
         detail::toNumber(known.at)});
}

Result<std::vector<LastKnown>> Incidents::lastKnown()
{
    QSqlDatabase connection = m_file.database();
    auto query =
        detail::execute(connection, QStringLiteral("SELECT cluster, node, name, state, version, at "
                                                   "FROM last_known ORDER BY cluster, node"));
    if (!query) {
        return fail(std::move(query).error());
    }
    std::vector<LastKnown> list;
    while (query->next()) {
        list.push_back({.cluster = ClusterId{query->value(0).toString()},
                        .node = NodeId{query->value(1).toString()},
                        .name = query->value(2).toString(),
                        .state = query->value(3).toString(),
                        .version = query->value(4).toString(),
                        .at = detail::toTime(query->value(5))});
    }
    return list;
}

} // namespace quorate::store
