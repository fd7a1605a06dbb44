// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/metering/UsageWords.h"

#include "ui/common/Format.h"
#include "ui/metering/UsageTables.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QLocale>

namespace quorate::ui {
namespace {

QString tr(const char* text) { return QCoreApplication::translate("UsageWords", text); }

using Kind = metering::Forecast::Kind;

QString dayText(qint64 utc)
{
    return QLocale().toString(QDateTime::fromMSecsSinceEpoch(utc).date(), tr("d MMMM yyyy"));
}

QString forecastWords(const report::UsageFacts& facts)
{
    const metering::Forecast& forecast = facts.forecast;
    if (facts.isPart) {
        return sentences({tr("Only what the filter lets through is counted")});
    }
    switch (forecast.kind) {
    case Kind::TooShort: return tr("A forecast needs eight full weeks of data.");
    case Kind::Reached:
        return tr("All %1 were in use in the last whole week.").arg(facts.availableNow);
    case Kind::Uncertain: return tr("There is no steady growth to make a forecast from.");
    case Kind::Far:
        return tr("At the present growth %1 are enough for a long time.").arg(facts.availableNow);
    case Kind::At:
        return tr("At current growth, %1 will fall short around %2 (between %3 and %4).")
            .arg(facts.availableNow)
            .arg(dayText(forecast.at), dayText(forecast.earliest), dayText(forecast.latest));
    }
    return {};
}

} // namespace

UsageHeadline headlineOf(const report::UsageBoard& board)
{
    const report::UsageFacts& facts = board.facts;
    if (std::ranges::all_of(board.steps, [](const auto& step) { return step.peak < 0; })) {
        return {Glyph::Ring, Tone::Unknown, tr("There are no data for this time.")};
    }
    if (facts.sessions == 0) {
        return {Glyph::Ring, Tone::Unknown, tr("Nobody used anything in this selection.")};
    }
    const QDateTime at = QDateTime::fromMSecsSinceEpoch(facts.peakAt);
    const QString when = QLocale().toString(at, tr("dddd d MMMM yyyy, HH:mm"));
    QStringList parts;
    // One pool's free licences are of no use to another.
    QStringList full;
    for (const report::PoolUse& use : board.pools) {
        if (board.selection.only.empty() && board.pools.size() > 1
            && poolTone(use.peak, use.licences) == Tone::Bad) {
            full.append(use.name);
        }
    }
    const Tone tone = !full.isEmpty() ? Tone::Bad
                      : facts.isPart  ? Tone::Unknown
                                      : poolTone(int(facts.peak), facts.available);
    if (facts.available > 0) {
        parts.append(tr("Peak %1 of %2 licences on %3.")
                         .arg(numberText(facts.peak), numberText(facts.available), when));
    } else {
        parts.append(tr("Peak %1 on %2. The number of licences is unknown; set it under Pools.")
                         .arg(numberText(facts.peak), when));
    }
    if (board.turnedAway > 0) {
        parts.append(
            board.turnedAwayThatDay > 0
                ? tr("True denials: %1 that day, %2 in all.")
                      .arg(numberText(board.turnedAwayThatDay), numberText(board.turnedAway))
                : tr("True denials: %1.").arg(numberText(board.turnedAway)));
    }
    if (!full.isEmpty()) {
        parts.append(tr("Pools that were full: %1.").arg(full.join(QStringLiteral("; "))));
    } else if (facts.available > 0) {
        parts.append(forecastWords(facts));
    }
    return {tone == Tone::Bad    ? Glyph::Cross
            : tone == Tone::Warn ? Glyph::Triangle
            : tone == Tone::Ok   ? Glyph::Check
                                 : Glyph::Ring,
            tone, parts.join(QLatin1Char(' '))};
}

QString deletedWords(const metering::Deleted& deleted)
{
    return deleted.until == 0
               ? QString()
               : tr("Before %1 there are only sums for each hour; %2 sessions and %3 denials were "
                    "deleted.")
                     .arg(dayText(deleted.until), numberText(deleted.sessions),
                          numberText(deleted.denials));
}

QString whatIfWords(const report::UsageBoard& board, int licences, const metering::WhatIf& found)
{
    const int available = board.facts.available;
    const QString with =
        available > 0
            ? tr("with %1 instead of %2 licences").arg(numberText(licences), numberText(available))
            : tr("with %1 licences").arg(numberText(licences));
    const QString text = tr("%1: %2 denials on %3 days. In fact there were %4.")
                             .arg(with, numberText(found.refused), numberText(found.days),
                                  numberText(board.turnedAway));
    return board.facts.deleted.until == 0 ? text
                                          : text + QLatin1Char(' ')
                                                + tr("Unknown for the time before %1.")
                                                      .arg(dayText(board.facts.deleted.until));
}

QString periodWords(metering::Period period)
{
    switch (period) {
    case metering::Period::Hour: return tr("By hour");
    case metering::Period::Day: return tr("By day");
    case metering::Period::Week: return tr("By week");
    case metering::Period::Month: break;
    }
    return tr("By month");
}

QString fieldWord(const metering::Names& names, int field)
{
    const QStringList own{tr("User"),    tr("Machine"), tr("Address"), tr("Host"),
                          tr("Product"), tr("Version"), tr("Pool")};
    return own.value(field, names.nameOf(field));
}

std::vector<int> fieldsInUse(const metering::Names& names)
{
    std::vector<int> fields;
    for (int field = 0; field < names.fieldCount(); ++field) {
        if (field != metering::field::Pool && field != metering::field::Reason
            && field != metering::field::Nth && names.tables[std::size_t(field)].size() > 1) {
            fields.push_back(field);
        }
    }
    return fields;
}

QString rangeWords(const report::UsageQuestion& question)
{
    if (const QDate first = question.first; first.isValid()) {
        const bool isMonth = first.day() == 1 && first.addMonths(1).addDays(-1) == question.last;
        return isMonth ? QLocale().toString(first, QStringLiteral("MMMM yyyy"))
                       : QStringLiteral("%1 – %2").arg(first.toString(Qt::ISODate),
                                                       question.last.toString(Qt::ISODate));
    }
    const int days = question.days;
    switch (days) {
    case 0: return tr("All data");
    case 1: return tr("Last day");
    case 365: return tr("Last year");
    default: return tr("Last %1 days").arg(days);
    }
}

QString stepWords(int hours)
{
    switch (hours) {
    case 1: return tr("Peak in use at once, each hour");
    case 24: return tr("Peak in use at once, each day");
    case 168: return tr("Peak in use at once, each week");
    default: return tr("Peak in use at once, each %1 hours").arg(hours);
    }
}

} // namespace quorate::ui
