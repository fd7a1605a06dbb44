// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/metering/report/UsageSheets.h"

#include "core/metering/report/UsageVerdict.h"

#include <QCryptographicHash>
#include <QMessageAuthenticationCode>
#include <QRegularExpression>

#include <algorithm>
#include <cmath>
#include <unordered_set>

namespace quorate::report {
namespace {

using namespace metering;

constexpr double kHour = double(kHourMs);

/// The standard session fields, followed by the attributes.
std::vector<int> sessionFields(const Names& names)
{
    std::vector<int> fields{field::User,    field::Machine, field::Address, field::Host,
                            field::Product, field::Version, field::Pool};
    for (int at = field::Own; at < names.fieldCount(); ++at) {
        fields.push_back(at);
    }
    return fields;
}

void addColumn(Sheet& sheet, const QString& key, const Text& head)
{
    sheet.keys.append(key);
    sheet.heads.append(head);
}

/// If any pools come from clusters, adds a cluster column too: the pool name alone is ambiguous.
void addField(Sheet& sheet, const Names& names, int field)
{
    addColumn(sheet, names.nameOf(field), names.titleOf(field));
    if (field == field::Pool && !names.clusters.empty()) {
        addColumn(sheet, QStringLiteral("cluster"), Text::tr("Cluster"));
    }
}

/// Adds the cells for the columns created by addField.
void addTexts(QVariantList& cells, const Names& names, int field, const QString& text)
{
    if (field != field::Pool || names.clusters.empty()) {
        cells.append(text);
    } else {
        cells << PoolKey::from(text).name << names.clusterOf(text);
    }
}

Text periodHead(Period period)
{
    switch (period) {
    case Period::Hour: return Text::tr("Hour starting");
    case Period::Day: return Text::tr("Date");
    case Period::Week: return Text::tr("Week starting");
    case Period::Month: break;
    }
    return Text::tr("Month starting");
}

Text activityTitle(const Names& names, int field)
{
    constexpr std::array kTitles{QT_TRANSLATE_NOOP("Text", "Usage by user"),
                                 QT_TRANSLATE_NOOP("Text", "Usage by machine"),
                                 QT_TRANSLATE_NOOP("Text", "Usage by address"),
                                 QT_TRANSLATE_NOOP("Text", "Usage by host"),
                                 QT_TRANSLATE_NOOP("Text", "Usage by product"),
                                 QT_TRANSLATE_NOOP("Text", "Usage by version"),
                                 QT_TRANSLATE_NOOP("Text", "Usage by pool")};
    return std::size_t(field) < kTitles.size() ? Text::tr(kTitles.at(std::size_t(field)))
                                               : Text::tr("Usage by %1").arg(names.nameOf(field));
}

double hoursOf(const Activity& of) { return std::round(double(of.usedMs) / kHour * 100) / 100; }

/// The indices of the sessions that match the selection.
Result<std::vector<quint32>> chosenRows(const Usage& usage, const Selection& selection,
                                        bool openOnly)
{
    const auto groups = group(usage, selection, {});
    if (!groups) {
        return fail(groups.error());
    }
    const Sessions& sessions = usage.sessions();
    const qint64 from = selection.from.value_or(std::numeric_limits<qint64>::min());
    std::vector<quint32> rows;
    const std::size_t last = selection.until ? usage.sessionAt(*selection.until) : sessions.size();
    for (std::size_t at = 0; at < last; ++at) {
        const qint64 end = sessions.end(at);
        if (groups->ofSession[at] != 0 && (end > from || sessions.start(at) >= from)
            && (!openOnly || end == kNever)) {
            rows.push_back(quint32(at));
        }
    }
    return rows;
}

struct PeakRow {
    qint64 start = 0;
    std::size_t group = 0;
    quint32 peak = 0;
    int licences = 0;
    [[nodiscard]] PoolState state() const { return poolState(int(peak), licences); }
};

/// Removes rows that repeat the one before, which an import would count once. Returns the licences
/// of each remaining row, or nothing if each has one.
std::vector<qint64> foldTwins(const Sessions& sessions, std::vector<quint32>& rows)
{
    std::vector<qint64> counts;
    std::size_t kept = 0;
    for (const quint32 at : rows) {
        const quint32 last = kept > 0 ? rows[kept - 1] : at;
        if (last != at && sessions.start(last) == sessions.start(at)
            && sessions.end(last) == sessions.end(at)
            && sessions.at(last).names == sessions.at(at).names) {
            counts.back() += sessions.count(at);
        } else {
            rows[kept++] = at;
            counts.push_back(sessions.count(at));
        }
    }
    rows.resize(kept);
    return std::ranges::count(counts, 1) == qint64(kept) ? std::vector<qint64>() : counts;
}

QRegularExpressionMatchIterator wordsIn(const QString& text)
{
    static const QRegularExpression word(QStringLiteral(R"([\p{L}\p{N}]+(?:[-_][\p{L}\p{N}]+)*)"));
    return word.globalMatch(text);
}

} // namespace

Pseudonyms::Pseudonyms(QByteArray key, const Names& names)
    : m_key(std::move(key))
{
    QSet<QString> inReasons;
    for (const int of : {field::Reason, field::User, field::Machine}) {
        if (m_key.isEmpty() || (of != field::Reason && inReasons.isEmpty())) {
            return;
        }
        for (quint32 id = 1; id < names.tables[std::size_t(of)].size(); ++id) {
            for (const auto& match : wordsIn(names.text(of, id).toLower())) {
                if (of == field::Reason) {
                    inReasons.insert(match.captured());
                } else if (inReasons.contains(match.captured())) {
                    m_personal.insert(match.captured());
                }
            }
        }
    }
}

QString Pseudonyms::shown(int field, const QString& name) const
{
    if (!m_key.isEmpty() && field == field::Reason) { // denial reasons may name the user
        static const QRegularExpression who(QStringLiteral(
            R"(\S+@\S+|\d+(\.\d+){3}|[[:xdigit:]:]*::[[:xdigit:]:]+|([[:xdigit:]]+:){5,}\w+)"));
        const QString reason = QString(name).replace(who, QStringLiteral("…"));
        QString hidden = reason;
        for (const auto& match : wordsIn(reason)) {
            if (m_personal.contains(match.captured().toLower())) {
                hidden.replace(match.capturedStart() + hidden.size() - reason.size(),
                               match.capturedLength(), u'…');
            }
        }
        return hidden;
    }
    const bool isPersonal =
        field == field::User || field == field::Machine || field == field::Address;
    if (m_key.isEmpty() || !isPersonal || name.isEmpty()) {
        return name;
    }
    constexpr qsizetype kDigits = 8;
    const QByteArray code =
        QMessageAuthenticationCode::hash(QByteArray::number(field) + ' ' + name.toUtf8(), m_key,
                                         QCryptographicHash::Sha256)
            .toHex()
            .left(kDigits);
    return Names{}.nameOf(field) + QLatin1Char(' ') + QString::fromLatin1(code);
}

Result<Sheet> sessionsSheet(const UsageReport& report, bool openOnly)
{
    auto rows = chosenRows(report.usage, report.selection, openOnly);
    if (!rows) {
        return fail(std::move(rows).error());
    }
    const Names& names = report.usage.names();
    const std::vector<int> fields = sessionFields(names);
    std::vector<qint64> counts = foldTwins(report.usage.sessions(), *rows);
    Sheet sheet{
        .name = QStringLiteral("sessions"), .title = Text::tr("Sessions"), .count = rows->size()};
    for (const int field : fields) {
        addField(sheet, names, field);
    }
    addColumn(sheet, QStringLiteral("start"), Text::tr("Start time"));
    addColumn(sheet, QStringLiteral("end"), Text::tr("End time"));
    if (!counts.empty()) {
        addColumn(sheet, QStringLiteral("licences"), Text::tr("Quantity"));
    }
    sheet.row = [&usage = report.usage, shown = report.names, fields, counts = std::move(counts),
                 rows = *std::move(rows)](std::size_t row) {
        const std::size_t at = rows[row];
        QVariantList cells;
        for (const int field : fields) {
            addTexts(
                cells, usage.names(), field,
                shown.shown(field, usage.names().text(field, usage.sessions().name(field, at))));
        }
        cells << moment(usage.sessions().start(at)) << moment(usage.sessions().end(at));
        if (!counts.empty()) {
            cells << counts[row];
        }
        return cells;
    };
    return sheet;
}

Result<Sheet> peaksSheet(const UsageReport& report, Period period)
{
    const Usage& usage = report.usage;
    const std::vector<int> fields{field::Pool, field::Product};
    const auto groups = group(usage, report.selection, fields);
    if (!groups) {
        return fail(groups.error());
    }
    const PeakTable table =
        peaks(usage, *groups, boundsOf(usage, report.selection, period, report.zone));
    std::vector<std::pair<QString, QString>> texts; // pool and product, by group
    for (const auto& names : groups->names) {
        texts.emplace_back(usage.names().text(field::Pool, names[0]),
                           usage.names().text(field::Product, names[1]));
    }
    std::vector<std::size_t> order;
    for (std::size_t at = 1; at < texts.size(); ++at) {
        order.push_back(at);
    }
    std::ranges::sort(order, {}, [&texts](std::size_t at) { return texts[at]; });
    std::vector<PeakRow> found;
    for (std::size_t at = 0; at < table.periods(); ++at) {
        const qint64 start = report.zone.bounds(period, table.bounds[at], table.bounds[at]).front();
        for (const std::size_t each : order) {
            const QString& pool = texts[each].first;
            const bool isUnsampled = usage.sampledPools().contains(pool)
                                     && usage.isGap(table.bounds[at], table.bounds[at + 1], {pool});
            if (table.at(at, each) > 0 && !isUnsampled) {
                found.push_back({start, each, table.at(at, each),
                                 licencesAt(usage, pool, table.bounds[at + 1] - 1)});
            }
        }
    }
    Sheet sheet{.name = QStringLiteral("peaks"),
                .title = Text::tr("Peak usage"),
                .count = found.size(),
                .states = stateTexts()};
    std::vector<QVariantList> heads(texts.size()); // the leading cells of each group's rows
    for (const int field : fields) {
        addField(sheet, usage.names(), field);
        for (std::size_t at = 1; at < texts.size(); ++at) {
            addTexts(heads[at], usage.names(), field,
                     field == field::Pool ? texts[at].first : texts[at].second);
        }
    }
    addColumn(sheet, QStringLiteral("start"), periodHead(period));
    addColumn(sheet, QStringLiteral("peak"), Text::tr("Peak"));
    const bool hasSizes = !usage.pools().empty();
    if (hasSizes) {
        addColumn(sheet, QStringLiteral("licences"), Text::tr("Limit"));
    }
    const bool isExceeded = std::ranges::count(found, PoolState::Exceeded, &PeakRow::state) > 0;
    if (isExceeded) {
        addColumn(sheet, QStringLiteral("state"), Text::tr("Status"));
    }
    sheet.row = [heads = std::move(heads), found = std::move(found), hasSizes,
                 isExceeded](std::size_t row) {
        const PeakRow& peak = found[row];
        QVariantList cells = heads[peak.group] + QVariantList{moment(peak.start), peak.peak};
        if (hasSizes) {
            cells.append(peak.licences > 0 ? QVariant(peak.licences) : QVariant());
        }
        if (isExceeded) { // one product below the limit does not show that its pool had enough
            cells.append(peak.state() > PoolState::Unknown ? toString(peak.state()) : QString());
        }
        return cells;
    };
    return sheet;
}

Sheet poolsSheet(const Names& names, std::vector<PoolSize> sizes,
                 const std::vector<PoolTerms>& terms)
{
    Sheet sheet{.name = QStringLiteral("pools"), .title = Text::tr("Pools"), .count = sizes.size()};
    addField(sheet, names, field::Pool);
    addColumn(sheet, QStringLiteral("since"), Text::tr("Since"));
    addColumn(sheet, QStringLiteral("licences"), Text::tr("Limit"));
    if (!terms.empty()) {
        addColumn(sheet, QStringLiteral("type"), Text::tr("Type"));
        addColumn(sheet, QStringLiteral("number"), Text::tr("Licence ID"));
        addColumn(sheet, QStringLiteral("majorVersion"), Text::tr("Version"));
        addColumn(sheet, QStringLiteral("enforcement"), Text::tr("Enforcement"));
    }
    sheet.row = [clusters = Names{.tables = {}, .attributes = {}, .clusters = names.clusters},
                 sizes = std::move(sizes), terms](std::size_t at) {
        const PoolSize& size = sizes[at];
        QVariantList cells;
        addTexts(cells, clusters, field::Pool, size.pool);
        cells << (size.since == 0 ? QVariant() : moment(size.since)) << size.licences;
        const auto found = std::ranges::find(terms, size.pool, &PoolTerms::pool);
        const PoolTerms of = found == terms.end() ? PoolTerms{} : *found;
        if (!terms.empty()) {
            cells << of.type << of.number << of.version << of.enforcement;
        }
        return cells;
    };
    return sheet;
}

Result<Sheet> activitySheet(const UsageReport& report, int field)
{
    const Usage& usage = report.usage;
    const auto groups = group(usage, report.selection, {field});
    if (!groups) {
        return fail(groups.error());
    }
    const std::vector<Activity> all = activity(usage, *groups, report.selection);
    std::vector<std::pair<QString, Activity>> rows;
    for (std::size_t at = 1; at < all.size(); ++at) {
        if (all[at].sessions > 0) {
            const QString text = usage.names().text(field, groups->names[at][0]);
            rows.emplace_back(field == field::Pool ? usage.names().shownPool(text)
                                                   : report.names.shown(field, text),
                              all[at]);
        }
    }
    std::ranges::sort(rows, [](const auto& a, const auto& b) {
        return a.second.usedMs != b.second.usedMs ? a.second.usedMs > b.second.usedMs
                                                  : a.first < b.first;
    });
    Sheet sheet{.name = QStringLiteral("activity"),
                .title = activityTitle(usage.names(), field),
                .count = rows.size()};
    addColumn(sheet, usage.names().nameOf(field), usage.names().titleOf(field));
    addColumn(sheet, QStringLiteral("sessions"), Text::tr("Sessions"));
    addColumn(sheet, QStringLiteral("hours"), Text::tr("Usage hours"));
    sheet.row = [rows = std::move(rows)](std::size_t row) {
        const auto& [name, of] = rows[row];
        return QVariantList{name, of.sessions, hoursOf(of)};
    };
    return sheet;
}

Result<Sheet> hostsSheet(const UsageReport& report)
{
    const Usage& usage = report.usage;
    const auto groups = group(usage, report.selection, {field::Host});
    const auto rows = groups ? chosenRows(usage, report.selection, false) : fail(groups.error());
    if (!rows) {
        return fail(rows.error());
    }
    struct Host {
        QString name{};
        qint64 users = 0;
        Activity use{};
        quint32 peak = 0;
    };
    std::vector<std::unordered_set<quint32>> users(groups->size());
    for (const quint32 at : *rows) {
        if (const quint32 user = usage.sessions().name(field::User, at); user != 0) {
            users[groups->ofSession[at]].insert(user);
        }
    }
    const std::vector<Activity> all = activity(usage, *groups, report.selection);
    const PeakTable most = peaks(usage, *groups, wholeOf(usage, report.selection));
    std::vector<Host> hosts;
    for (std::size_t at = 1; at < groups->size(); ++at) {
        const quint32 id = groups->names[at][0];
        if (id != 0 && all[at].sessions > 0) {
            hosts.push_back({usage.names().text(field::Host, id), qint64(users[at].size()), all[at],
                             most.at(0, at)});
        }
    }
    std::ranges::sort(hosts, [](const Host& a, const Host& b) {
        return a.use.usedMs != b.use.usedMs ? a.use.usedMs > b.use.usedMs : a.name < b.name;
    });
    Sheet sheet{.name = QStringLiteral("hosts"),
                .title = Text::tr("Host connections"),
                .count = hosts.size()};
    addColumn(sheet, QStringLiteral("host"), Text::tr("Host"));
    addColumn(sheet, QStringLiteral("users"), Text::tr("Users"));
    addColumn(sheet, QStringLiteral("sessions"), Text::tr("Sessions"));
    addColumn(sheet, QStringLiteral("hours"), Text::tr("Usage hours"));
    addColumn(sheet, QStringLiteral("peak"), Text::tr("Peak"));
    sheet.row = [hosts = std::move(hosts)](std::size_t row) {
        const Host& of = hosts[row];
        return QVariantList{of.name, of.users, of.use.sessions, hoursOf(of.use), of.peak};
    };
    return sheet;
}

Result<Sheet> denialsSheet(const UsageReport& report, const Usage& denials, qint64 withinMs)
{
    auto rows = chosenRows(denials, report.selection, false);
    if (!rows) {
        return fail(std::move(rows).error());
    }
    Sheet sheet{
        .name = QStringLiteral("denials"), .title = Text::tr("Denials"), .count = rows->size()};
    const std::vector<int> fields{field::User, field::Machine, field::Pool, field::Product,
                                  field::Reason};
    addColumn(sheet, QStringLiteral("at"), Text::tr("Time"));
    for (const int field : fields) {
        addField(sheet, denials.names(), field);
    }
    addColumn(sheet, QStringLiteral("gotInAt"), Text::tr("Granted at"));
    addColumn(sheet, QStringLiteral("true"), Text::tr("True denial"));
    sheet.row = [&denials, shown = report.names, fields, rows = *std::move(rows),
                 fates = judgeDenials(denials, report.usage, withinMs)](std::size_t row) {
        const std::size_t at = rows[row];
        QVariantList cells{moment(denials.sessions().start(at))};
        for (const int field : fields) {
            addTexts(cells, denials.names(), field,
                     shown.shown(field,
                                 denials.names().text(field, denials.sessions().name(field, at))));
        }
        cells << moment(fates[at].gotInAt.value_or(kNever)) << fates[at].isTrue();
        return cells;
    };
    return sheet;
}

} // namespace quorate::report
