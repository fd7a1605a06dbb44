// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/commands/meter/MeterOptions.h"

#include "app/quoratectl/EditDistance.h"
#include "app/quoratectl/Output.h"
#include "core/metering/TimeText.h"
#include "core/metering/store/PastImports.h"
#include "core/service/Services.h"
#include "core/service/UsageRecorder.h"

#include <QDir>

#include <algorithm>
#include <map>
#include <string>
#include <utility>

namespace quorate::ctl {
namespace {

using metering::Selection;
using metering::Zone;
using store::UsageStore;

/// Narrows the selected pools (all by default) to those of the given clusters.
void choosePoolsOf(const QStringList& clusters, const metering::Names& names, Selection& selection)
{
    QStringList left;
    for (quint32 id = 1; id < names.tables[metering::field::Pool].size(); ++id) {
        const QString key = names.text(metering::field::Pool, id);
        if (selection.allowsPool(key) && clusters.contains(names.clusterOf(key))) {
            left.append(key);
        }
    }
    selection.only[metering::field::Pool] = left;
}

/// What --where can match in `field`. A negative field stands for the cluster.
QStringList storedValues(const metering::Names& names, int field)
{
    const int table = field < 0 ? int(metering::field::Pool) : field;
    QStringList values;
    for (quint32 id = 1; id < names.tables[std::size_t(table)].size(); ++id) {
        const QString text = names.text(table, id);
        values.append(field < 0                        ? names.clusterOf(text)
                      : field == metering::field::Pool ? names.shownPool(text)
                                                       : text);
    }
    values.removeAll(QString());
    values.removeDuplicates();
    return values;
}

} // namespace

QString usagePlace(const Arguments& arguments)
{
    return arguments.has("--database") ? arguments.value("--database")
                                       : service::usagePlace(arguments.home(), {});
}

Result<std::unique_ptr<UsageStore>> openUsage(const Arguments& arguments)
{
    const QString place = usagePlace(arguments);
    const auto made =
        arguments.has("--database") ? Result<void>() : service::makeHome(QFileInfo(place).path());
    return made.and_then([&place] { return UsageStore::open(place); });
}

Result<Selection> selectionOf(const Arguments& arguments, const Zone& zone,
                              const metering::Names& names)
{
    Selection selection;
    const auto from = timeOption(arguments, "--from", zone, Edge::Begin);
    const auto until = timeOption(arguments, "--to", zone, Edge::End);
    if (!from || !until) {
        return fail(!from ? from.error() : until.error());
    }
    selection.from = *from;
    selection.until = *until;
    QStringList clusters;
    for (const QString& condition : arguments.values("--where")) {
        const qsizetype equals = condition.indexOf(QLatin1Char('='));
        const int field = names.fieldCalled(condition.left(equals));
        if (field < 0 && condition.left(equals) == QLatin1String("cluster")) {
            clusters.append(condition.mid(equals + 1));
            continue;
        }
        if (equals < 1 || field < 0) {
            return fail(usage(Text::tr("--where %1 does not name a session field").arg(condition),
                              Text::tr("Use the form FIELD=VALUE, for example product=CAD")));
        }
        const QString value = condition.mid(equals + 1);
        const QStringList pools =
            field == metering::field::Pool ? names.poolsCalled(value) : QStringList();
        selection.only[field] += pools.isEmpty() ? QStringList(value) : pools;
    }
    if (!clusters.isEmpty()) {
        choosePoolsOf(clusters, names, selection);
    }
    return selection;
}

void warnOfUnknownValues(const Arguments& arguments, const report::UsageReport& asked)
{
    const metering::Names& names = asked.usage.names();
    for (const QString& condition : arguments.values("--where")) {
        const int field = names.fieldCalled(condition.section(u'=', 0, 0));
        const QString value = condition.section(u'=', 1);
        const QStringList known = storedValues(names, field);
        const bool isExact = asked.usage.holders().sameNames(field).empty();
        if (value.isEmpty()
            || known.contains(value, isExact ? Qt::CaseSensitive : Qt::CaseInsensitive)
            || (field == metering::field::Pool && !names.poolsCalled(value).isEmpty())) {
            continue;
        }
        const bool isHidden = field >= 0 && asked.names.shown(field, value) != value;
        printError(Text::sentences(
            {Text::tr("Warning: No stored usage matches --where %1").arg(condition),
             known.isEmpty() || isHidden ? Text()
                                         : Text::tr("Stored names, most similar first: %1")
                                               .arg(closestNames(value, known))}));
    }
}

Result<qint64> withinOption(const Arguments& arguments)
{
    constexpr int kMinutesMax = 7 * 24 * 60;
    bool isNumber = true;
    const int minutes =
        arguments.has("--within") ? arguments.value("--within").toInt(&isNumber) : 10;
    if (!isNumber || minutes < 0 || minutes > kMinutesMax) {
        return fail(usage(Text::tr("--within must be a number of minutes")));
    }
    return minutes * qint64(60'000);
}

Result<std::optional<qint64>> timeOption(const Arguments& arguments, const char* option,
                                         const Zone& zone, Edge edge)
{
    if (!arguments.has(option)) {
        return std::optional<qint64>();
    }
    const std::string text = arguments.value(option).toStdString();
    const auto written = metering::parseTime(text);
    metering::TimeReader reader(zone, metering::YearFirst);
    const auto time = reader.read(text);
    if (!written || !time || !written->isSure) {
        return fail(usage(Text::tr("The value of %1 is not a valid time: %2")
                              .arg(QLatin1String(option), arguments.value(option)),
                          Text::tr("Use a format such as 2024-03-31 or 2024-03-31T18:00")));
    }
    const bool isDay = written->clock < 0 && !written->utc && !written->local;
    return edge == Edge::End && isDay ? zone.bounds(metering::Period::Day, *time, *time)[1] : *time;
}

Result<LocalPeriod> localPeriodOf(const Arguments& arguments)
{
    const Zone zone = Zone::system();
    const auto from = timeOption(arguments, "--from", zone, Edge::Begin);
    const auto until = timeOption(arguments, "--to", zone, Edge::End);
    if (!from || !until) {
        return fail(from ? until.error() : from.error());
    }
    if (*from && *until && *from >= *until) {
        return fail(usage(Text::tr("--from must be earlier than --to")));
    }
    const auto toTime = [](qint64 millis) { return TimePoint(Millis(millis)); };
    return LocalPeriod{from->transform(toTime), until->transform(toTime)};
}

QStringList overlookedZones(const Arguments& arguments, UsageStore& store, const Zone& zone,
                            const std::vector<qint64>& times)
{
    return arguments.has("--zone")
               ? QStringList()
               : store::zonesUnlike(store.imports().value_or(store::ImportMemory()).importZones(),
                                    zone, times);
}

void warnOfZones(const QStringList& overlooked, const Zone& zone)
{
    if (!overlooked.isEmpty()) {
        printError(
            Text::tr(
                "Warning: Days and months begin at midnight in this computer's time zone (%1), but "
                "usage was imported in %2. To use that time zone instead, add --zone %3")
                .arg(zone.name(), Text::list(overlooked), overlooked.front()));
    }
}

Result<QString> poolMeant(const QString& name, const metering::Names& names)
{
    const QStringList keys = names.poolsCalled(name);
    if (keys.contains(name)) {
        return name; // a pool imported from a file
    }
    if (keys.size() > 1) {
        QStringList shown;
        for (const QString& key : keys) {
            shown.append(QLatin1Char('"') + names.shownPool(key) + QLatin1Char('"'));
        }
        return fail(
            usage(Text::tr("%1 pools are named %2").arg(keys.size()).arg(name),
                  Text::tr("Specify one of them: %1").arg(shown.join(QStringLiteral(", ")))));
    }
    return keys.value(0, name);
}

QString closestNames(const QString& name, const QStringList& known)
{
    constexpr qsizetype kNamedMax = 5;
    // Typos count first, so that "CAD" is closer to "CAD Pro" than to "Sim".
    std::multimap<std::pair<qsizetype, qsizetype>, QString> ranked;
    for (const QString& other : known) {
        const qsizetype edits = editDistance(name.toLower(), other.toLower());
        ranked.emplace(std::pair(edits - std::max<qsizetype>(other.size() - name.size(), 0), edits),
                       other);
    }
    QStringList closest;
    for (auto next = ranked.begin(); next != ranked.end() && closest.size() < kNamedMax; ++next) {
        closest.append(next->second);
    }
    return closest.join(QStringLiteral(", "));
}

} // namespace quorate::ctl
