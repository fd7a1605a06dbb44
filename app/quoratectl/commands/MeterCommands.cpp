// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/Commands.h"
#include "app/quoratectl/Output.h"
#include "app/quoratectl/commands/ChangeCommands.h"
#include "app/quoratectl/commands/MeterReport.h"
#include "core/base/Clock.h"
#include "core/report/UsageSummary.h"
#include "core/service/Services.h"
#include "core/store/UsageFile.h"

#include <QDir>
#include <QJsonArray>

namespace quorate::ctl {
namespace {

using metering::Reading;
using store::UsageStore;

constexpr auto kUsageFile = "usage.db";

[[nodiscard]] Result<std::unique_ptr<UsageStore>> openUsage(const Arguments& arguments)
{
    if (arguments.has("--database")) {
        return UsageStore::open(arguments.value("--database"));
    }
    const QString folder = QDir::cleanPath(QDir().absoluteFilePath(arguments.home()));
    if (auto made = service::makeHome(folder); !made) {
        return fail(std::move(made).error());
    }
    return UsageStore::open(folder + QLatin1Char('/') + QLatin1String(kUsageFile));
}

[[nodiscard]] Result<metering::ReadOptions> readOptions(const Arguments& arguments,
                                                        const metering::Zone& zone)
{
    metering::ReadOptions options{.zone = zone, .encoding = arguments.value("--encoding")};
    const QHash<QString, quint8> orders{{QString(), metering::AnyOrder},
                                        {QStringLiteral("ymd"), metering::YearFirst},
                                        {QStringLiteral("dmy"), metering::DayFirst},
                                        {QStringLiteral("mdy"), metering::MonthFirst}};
    const auto order = orders.constFind(arguments.value("--dates"));
    if (order == orders.constEnd()) {
        return fail(usage(Text::tr("--dates is ymd, dmy or mdy")));
    }
    options.dates = *order;
    for (const QString& column : arguments.values("--column")) {
        const qsizetype equals = column.indexOf(QLatin1Char('='));
        if (equals < 1) {
            return fail(usage(Text::tr("--column is written like start=Begin")));
        }
        options.columns.emplace_back(column.left(equals), column.mid(equals + 1));
    }
    if (arguments.has("--date")) {
        const QDate date = QDate::fromString(arguments.value("--date"), Qt::ISODate);
        if (!date.isValid()) {
            return fail(usage(Text::tr("--date is written like 2024-03-15")));
        }
        options.firstDay = QDate(1970, 1, 1).daysTo(date);
    }
    return options;
}

void sayImport(const Arguments& arguments, const store::ImportedFile& file)
{
    const Reading& reading = file.reading;
    const UsageStore::Added& added = file.added;
    metering::MergeCounts all = added.sessions;
    all += added.denials;
    if (arguments.json()) {
        QJsonArray problems;
        for (const metering::Trouble& trouble : reading.troubles) {
            problems.append(QJsonObject{{QStringLiteral("line"), trouble.line},
                                        {QStringLiteral("text"), trouble.text}});
        }
        printJson(
            {{QStringLiteral("file"), arguments.positional(0)},
             {QStringLiteral("kind"), reading.kind},
             {QStringLiteral("complete"), file.outcome == store::ImportedFile::Outcome::Complete},
             {QStringLiteral("rows"), reading.rows},
             {QStringLiteral("added"), all.added},
             {QStringLiteral("known"), all.known},
             {QStringLiteral("ended"), all.ended},
             {QStringLiteral("denials"), added.denials.added},
             {QStringLiteral("late"), added.late},
             {QStringLiteral("unreadable"), reading.unreadable},
             {QStringLiteral("problems"), problems},
             {QStringLiteral("notes"), QJsonArray::fromStringList(reading.notes)}});
        return;
    }
    printHead(Text::tr("%1 added").arg(all.added),
              Text::tr(", %1 known already, %2 ended since, %3 not readable; %4 rows of a %5")
                  .arg(all.known)
                  .arg(all.ended)
                  .arg(reading.unreadable)
                  .arg(reading.rows)
                  .arg(reading.kind));
    if (added.late > 0) {
        print(Text::tr("  %1 are older than what is kept and were left out (meter keep)")
                  .arg(added.late));
    }
    for (const QString& note : reading.notes) {
        print(QStringLiteral("  ") + note);
    }
    for (const metering::Trouble& trouble : reading.troubles) {
        printError(Text::tr("  line %1: %2").arg(trouble.line).arg(trouble.text));
    }
    if (reading.unreadable > qint64(reading.troubles.size())) {
        printError(Text::tr("  and %1 more")
                       .arg(reading.unreadable - qint64(reading.troubles.size())));
    }
}

[[nodiscard]] qint64 nowUtc() { return SystemClock().now().time_since_epoch().count(); }

[[nodiscard]] Result<int> import(const Arguments& arguments, const metering::Zone& zone)
{
    auto options = readOptions(arguments, zone);
    if (!options) {
        return fail(options.error());
    }
    const auto store = openUsage(arguments);
    const auto file =
        store ? store::importFile(**store, arguments.positional(0), *options) : fail(store.error());
    if (!file) {
        return fail(file.error());
    }
    if (const auto reduced = (*store)->reduce(nowUtc()); !reduced) {
        return fail(reduced.error());
    }
    sayImport(arguments, *file);
    switch (file->outcome) {
    case store::ImportedFile::Outcome::Complete: return kDone;
    case store::ImportedFile::Outcome::Partial: return kCouldNotTell;
    case store::ImportedFile::Outcome::Nothing: break;
    }
    return kRefused;
}

/// Resolves a pool name to its key. An unknown name means a new pool.
[[nodiscard]] Result<QString> poolMeant(const QString& name, const metering::Names& names)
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
        return fail(usage(Text::tr("There are %1 pools called %2").arg(keys.size()).arg(name),
                          Text::tr("Name one: %1").arg(shown.join(QStringLiteral(", ")))));
    }
    return keys.value(0, name);
}

[[nodiscard]] Result<int> pools(const Arguments& arguments, UsageStore& store,
                                const metering::Zone& zone)
{
    const auto names = store.names();
    if (!names) {
        return fail(names.error());
    }
    if (arguments.has("--licences")) {
        bool isNumber = false;
        const int licences = arguments.value("--licences").toInt(&isNumber);
        const auto since = timeOption(arguments, "--from", zone, Edge::Begin);
        if (!isNumber || licences < 1 || arguments.positional(0).isEmpty()) {
            return fail(usage(Text::tr("Name a pool, and its number with --licences")));
        }
        if (!since) {
            return fail(since.error());
        }
        const auto pool = poolMeant(arguments.positional(0), *names);
        auto set = pool ? store.setPool({*pool, since->value_or(0), licences})
                        : Result<void>(fail(pool.error()));
        if (!set) {
            return fail(std::move(set).error());
        }
    }
    const auto known = store.pools();
    if (!known) {
        return fail(known.error());
    }
    const auto terms = store.terms();
    if (!terms) {
        return fail(terms.error());
    }
    const report::Sheet sheet = report::poolsSheet(*names, *known, *terms);
    return writeSheets(arguments, {.title = sheet.title}, {sheet}, zone);
}

/// Sets the age at which sessions are reduced to sums, applies it and prints what was deleted.
[[nodiscard]] Result<int> keep(const Arguments& arguments, UsageStore& store,
                               const metering::Zone& zone)
{
    const QString asked = arguments.positional(0);
    if (!asked.isEmpty()) {
        bool isNumber = false;
        const int days = asked.toInt(&isNumber);
        if (!isNumber || days < 0) {
            return fail(usage(Text::tr("Give a number of days; 0 keeps all for ever")));
        }
        if (days > 0 && !arguments.has("--yes")) {
            return fail(usage(Text::tr("Sessions and denials older than %1 days would be "
                                             "deleted; only sums for each hour are left of them")
                                  .arg(days),
                              Text::tr("Say --yes")));
        }
        if (auto set = store.setKeptDays(days); !set) {
            return fail(std::move(set).error());
        }
    }
    const auto deleted = store.reduce(nowUtc());
    const auto days = deleted ? store.keptDays() : Result<qint64>(fail(deleted.error()));
    if (!days) {
        return fail(days.error());
    }
    if (arguments.json()) {
        printJson({{QStringLiteral("days"), *days},
                   {QStringLiteral("sumsUntil"),
                    deleted->until == 0 ? QJsonValue()
                                        : QJsonValue(toIso(TimePoint(Millis(deleted->until))))},
                   {QStringLiteral("sessions"), deleted->sessions},
                   {QStringLiteral("denials"), deleted->denials}});
        return kDone;
    }
    print(*days == 0 ? Text::tr("Single sessions are kept for ever")
                     : Text::tr("Single sessions are kept for %1 days").arg(*days));
    if (deleted->until != 0) {
        print(report::deletedText(*deleted, zone));
    }
    return kDone;
}

Handler inZone(std::function<Result<int>(const Arguments&, const metering::Zone&)> handle)
{
    return [handle = std::move(handle)](const Arguments& arguments) {
        const auto zone = arguments.has("--zone")
                              ? metering::Zone::called(arguments.value("--zone"))
                              : Result<metering::Zone>(metering::Zone::system());
        const auto done = zone ? handle(arguments, *zone) : fail(zone.error());
        if (!done) {
            sayError(done.error(), arguments.json());
            return ctl::exitCodeOf(done.error(), arguments.command());
        }
        return *done;
    };
}

Handler onUsage(Result<int> (*handle)(const Arguments&, UsageStore&, const metering::Zone&))
{
    return inZone([handle](const Arguments& arguments, const metering::Zone& zone) {
        const auto store = openUsage(arguments);
        return store ? handle(arguments, **store, zone) : fail(store.error());
    });
}

} // namespace

Commands meterCommands()
{
    const OptionSpec zoneOption{
        "--zone", "NAME",
        Text::tr("for days, weeks and times without a zone: Europe/Berlin (default: the system's)")};
    const OptionSpec databaseOption{
        "--database", "URL", Text::tr("usage data that a team shares: postgresql://user@host/database")};
    const OptionSpec withinOption{
        "--within", "MINUTES", Text::tr("not a true denial if the user got in this soon (default 10)")};
    const OptionSpec licencesOption{"--licences", "N",
                                        Text::tr("how many there are; of report: what if there were N")};
    const OptionSpec fromOption{"--from", "TIME",
                                    Text::tr("what was in use from then on: 2024-03-01, 2024-03-01T18:00")};
    const OptionSpec csvOption{"--csv", "", Text::tr("print CSV")};
    const OptionSpec pdfOption{"--pdf", "", Text::tr("write a PDF, to standard output or with -o")};
    const auto reporting = [&](std::vector<OptionSpec> own) {
        own.insert(
            own.end(),
            {{"--by", "WHAT", Text::tr("hour, day, week or month; of sessions: what to sum them by")},
             fromOption,
             {"--to", "TIME", Text::tr("and before then; a day counts as a whole")},
             {"--where", "FIELD=VALUE", Text::tr("only these: product=CAD, user=anna … (may be repeated)")},
             zoneOption,
             {"--pseudonyms", "", Text::tr("show no names of users, machines and addresses")},
             databaseOption,
             csvOption,
             pdfOption,
             kOutputOption});
        return own;
    };
    return {
        {"meter import",
         "FILE",
         Text::tr("Import usage data: CSV, TSV, XLSX, a FlexNet log or lmstat output"),
         {zoneOption,
          {"--dates", "ORDER", Text::tr("of dates like 01/02/2024: dmy, mdy or ymd")},
          {"--date", "DAY", Text::tr("of the first line of a licence log that names no date")},
          {"--column", "WHAT=COLUMN",
           Text::tr("which column has what: start=Begin, user=Who, or an attribute of your own (may be "
           "repeated)")},
          {"--encoding", "NAME", Text::tr("of a file that does not show it: windows-1251")},
          databaseOption},
         inZone(import)},
        {"meter sessions", "", Text::tr("List sessions, or sum them up with --by"),
         reporting({{"--open", "", Text::tr("only sessions that have not ended")}}), onUsage(reportUsage)},
        {"meter peaks", "", Text::tr("Show the most that was in use at once"), reporting({}),
         onUsage(reportUsage)},
        {"meter hosts", "", Text::tr("Show which hosts were used, by how many and for how long"),
         reporting({}), onUsage(reportUsage)},
        {"meter denials", "", Text::tr("Show who was refused, and who did not get in"),
         reporting({withinOption}), onUsage(reportUsage)},
        {"meter report", "", Text::tr("Write peaks, use, denials and a forecast"),
         reporting({withinOption, licencesOption}), onUsage(reportUsage)},
        {"meter keep",
         "[DAYS]",
         Text::tr("Set how many days individual sessions are kept; older ones become sums"),
         {kYesOption, zoneOption, databaseOption},
         onUsage(keep)},
        {"meter pools",
         "[POOL]",
         Text::tr("Show or set how many licences pools have"),
         {licencesOption, fromOption, zoneOption, databaseOption, csvOption, pdfOption,
          kOutputOption},
         onUsage(pools)},
    };
}

} // namespace quorate::ctl
