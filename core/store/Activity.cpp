// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/store/Activity.h"

#include "core/base/HostOutput.h"
#include "core/base/Log.h"
#include "core/store/DeletionClock.h"
#include "core/store/Sql.h"

#include <QCryptographicHash>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>
#include <array>

namespace quorate::store {
namespace {

constexpr int kHashBytes = 32;
/// Longer than any chart shows; keeps the file small. Our own choice.
constexpr Millis kHistoryMax = std::chrono::hours(24 * 30);

/// Each field is prefixed with its length, so that different entries never hash the same input.
QByteArray hashOf(const ActivityEntry& entry, const QByteArray& previous)
{
    QCryptographicHash hash(QCryptographicHash::Sha256);
    const auto add = [&hash](const QByteArray& field) {
        hash.addData(QByteArray::number(field.size()) + ':' + field);
    };
    add(QByteArray::number(entry.sequence));
    add(QByteArray::number(detail::toNumber(entry.at)));
    add(entry.actor.toUtf8());
    add(entry.cluster ? '=' + entry.cluster->value.toUtf8() : QByteArray());
    add(entry.kind.toUtf8());
    add(entry.text.english().toUtf8());
    add(previous);
    return hash.result();
}

/// In the order of StepOutcome.
constexpr std::array kOutcomeCodes{"other", "sent", "done", "refused", "stopped", "failed"};

QString markedSource(const Text& text, const StepMark& step)
{
    QJsonObject source = text.toJson().toObject();
    source[u"step"] = step.key;
    source[u"outcome"] = QLatin1String(kOutcomeCodes.at(std::size_t(step.outcome)));
    return QString::fromUtf8(QJsonDocument(source).toJson(QJsonDocument::Compact));
}

std::optional<StepMark> markIn(const QJsonObject& source)
{
    const QString code = source[u"outcome"].toString();
    const auto found = std::ranges::find_if(
        kOutcomeCodes, [&code](const char* each) { return code == QLatin1String(each); });
    if (found == kOutcomeCodes.end()) {
        return std::nullopt;
    }
    return StepMark{source[u"step"].toString(), StepOutcome(found - kOutcomeCodes.begin())};
}

ActivityEntry entryOf(const QSqlQuery& query)
{
    const QJsonObject source = QJsonDocument::fromJson(query.value(7).toByteArray()).object();
    ActivityEntry entry{.sequence = query.value(0).toLongLong(),
                        .at = detail::toTime(query.value(1)),
                        .actor = query.value(2).toString(),
                        .cluster = std::nullopt,
                        .kind = query.value(4).toString(),
                        .text = Text::fromJson(source, query.value(5).toString()),
                        .hash = query.value(6).toByteArray(),
                        .step = markIn(source)};
    if (!query.value(3).isNull()) {
        entry.cluster = ClusterId{query.value(3).toString()};
    }
    return entry;
}

} // namespace

Result<void> Activity::addActivity(const QString& actor, const std::optional<ClusterId>& cluster,
                                   const QString& kind, const Text& text,
                                   const std::optional<StepMark>& step)
{
    qCInfo(log::change).noquote() << QStringLiteral("[%1 by %2%3] %4")
                                         .arg(kind, actor,
                                              cluster ? QLatin1String(", ") + cluster->value
                                                      : QString(),
                                              forLog(text));
    QSqlDatabase connection = m_file.database();
    return detail::inTransaction(connection, [&]() -> Result<void> {
        auto last = detail::execute(
            connection,
            QStringLiteral("SELECT sequence, hash FROM activity ORDER BY sequence DESC LIMIT 1"));
        if (!last) {
            return fail(std::move(last).error());
        }
        QByteArray previous(kHashBytes, '\0');
        ActivityEntry entry{.sequence = 1,
                            .at = m_file.now(),
                            .actor = actor,
                            .cluster = cluster,
                            .kind = kind,
                            .text = text,
                            .hash = {}};
        if (last->next()) {
            entry.sequence = last->value(0).toLongLong() + 1;
            previous = last->value(1).toByteArray();
        }
        last->finish();
        const QVariant clusterValue =
            cluster ? QVariant(cluster->value) : QVariant(QMetaType::fromType<QString>());
        return m_file.write(
            QStringLiteral("INSERT INTO activity (sequence, at, actor, cluster, kind, text, hash, "
                           "text_source) VALUES (?, ?, ?, ?, ?, ?, ?, ?)"),
            {entry.sequence, detail::toNumber(entry.at), actor, clusterValue, kind, text.english(),
             hashOf(entry, previous), step ? markedSource(text, *step) : detail::sourceOf(text)});
    });
}

Result<std::vector<ActivityEntry>> Activity::activity(int countMax, const ActivityRange& range)
{
    const QString bounds = u"sequence > ? AND sequence < ? ORDER BY sequence DESC LIMIT ?"_s;
    return range.cluster ? entries(u"WHERE cluster = ? AND "_s + bounds,
                                   {range.cluster->value, range.after, range.before, countMax})
                         : entries(u"WHERE "_s + bounds, {range.after, range.before, countMax});
}

Result<std::vector<ActivityEntry>> Activity::activityOf(const ClusterId& cluster, TimePoint since)
{
    return entries(QStringLiteral("WHERE cluster = ? AND at >= ? ORDER BY sequence DESC"),
                   {cluster.value, detail::toNumber(since)});
}

Result<std::vector<ActivityEntry>> Activity::entries(const QString& clauses,
                                                     const QVariantList& values)
{
    QSqlDatabase connection = m_file.database();
    auto query = m_file.statements().execute( // polled every second, even by an idle window
        connection,
        QLatin1String("SELECT sequence, at, actor, cluster, kind, text, hash, text_source FROM "
                      "activity ")
            + clauses,
        values);
    if (!query) {
        return fail(std::move(query).error());
    }
    std::vector<ActivityEntry> list;
    while ((*query)->next()) {
        list.push_back(entryOf(**query));
    }
    (*query)->finish();
    return list;
}

Result<ChainCheck> Activity::verifyActivity(ChainCheck check, int countMax)
{
    QSqlDatabase connection = m_file.database();
    const auto version =
        detail::firstValue<qint64>(detail::execute(connection, u"PRAGMA data_version"_s));
    if (!version) {
        return fail(version.error());
    }
    if (check.sequence == 0 || (check.isComplete && check.fileVersion != *version)) {
        check = {.hash = QByteArray(kHashBytes, '\0'), .fileVersion = *version};
    }
    const qint64 first = check.sequence;
    auto query = detail::execute(
        connection,
        QStringLiteral("SELECT sequence, at, actor, cluster, kind, text, hash, '' FROM activity "
                       "WHERE sequence > ? ORDER BY sequence LIMIT ?"),
        {first > 0 ? first : std::numeric_limits<qint64>::min(), countMax});
    if (!query) {
        return fail(std::move(query).error());
    }
    while (query->next()) {
        const ActivityEntry entry = entryOf(*query);
        if (entry.sequence != ++check.sequence || entry.hash != hashOf(entry, check.hash)) {
            return fail(
                ErrorKind::Storage, QStringLiteral("activity-broken"),
                Text::tr(
                    "The activity log has been altered: entry %1 does not match the hash chain")
                    .arg(check.sequence),
                Text::tr("Compare it with a backup of %1").arg(connection.databaseName()));
        }
        check.hash = entry.hash;
    }
    check.isComplete = check.sequence - first < countMax;
    return check;
}

Result<void> Activity::addHistory(const ClusterId& cluster, const HistoryPoint& point)
{
    const auto settled = deletionTime(m_file, point.at);
    if (!settled) {
        return fail(settled.error());
    }
    QSqlDatabase connection = m_file.database();
    return detail::inTransaction(connection, [&]() -> Result<void> {
        auto written = m_file.write(
            QStringLiteral("INSERT OR REPLACE INTO history (cluster, at, ready, voters, state) "
                           "VALUES (?, ?, ?, ?, ?)"),
            {cluster.value, detail::toNumber(point.at), point.ready, point.voters, point.state});
        if (!written) {
            return written;
        }
        return m_file.write(QStringLiteral("DELETE FROM history WHERE cluster = ? AND at < ?"),
                            {cluster.value, detail::toNumber(*settled - kHistoryMax)});
    });
}

Result<void> Activity::fillHistory(const ClusterId& cluster, const HistoryPoint& point,
                                   TimePoint until, const QString& state)
{
    return m_file.write(QStringLiteral("UPDATE history SET ready = ?, voters = ?, state = ? "
                                       "WHERE cluster = ? AND at >= ? AND at < ? AND state = ?"),
                        {point.ready, point.voters, point.state, cluster.value,
                         detail::toNumber(point.at), detail::toNumber(until), state});
}

Result<std::vector<HistoryPoint>> Activity::history(const ClusterId& cluster, TimePoint since)
{
    QSqlDatabase connection = m_file.database();
    auto query = detail::execute(connection,
                                 QStringLiteral("SELECT at, ready, voters, state FROM history "
                                                "WHERE cluster = ? AND at >= ? ORDER BY at"),
                                 {cluster.value, detail::toNumber(since)});
    if (!query) {
        return fail(std::move(query).error());
    }
    std::vector<HistoryPoint> list;
    while (query->next()) {
        list.push_back({.at = detail::toTime(query->value(0)),
                        .ready = query->value(1).toInt(),
                        .voters = query->value(2).toInt(),
                        .state = query->value(3).toString()});
    }
    return list;
}

} // namespace quorate::store
