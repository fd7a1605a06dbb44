// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/metering/UsageWords.h"

#include "core/base/VisibleText.h"
#include "ui/common/Format.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QLocale>

namespace quorate::ui {
namespace {

QString dayText(qint64 utc)
{
    return QLocale().toString(QDateTime::fromMSecsSinceEpoch(utc).date(), QObject::tr("d MMMM yyyy"));
}

} // namespace

UsageHeadline headlineOf(const report::UsageBoard& board)
{
    const report::UsageFacts& facts = board.facts;
    QStringList parts{visibleText(report::headlineFor(facts.verdict.level))};
    if (facts.verdict.pools.size() == 1) {
        const QString when = QLocale().toString(QDateTime::fromMSecsSinceEpoch(facts.peakAt),
                                                QObject::tr("dddd d MMMM yyyy, HH:mm"));
        parts.append(facts.available > 0
                         ? QObject::tr("Peak %1 of %2 licences on %3.")
                               .arg(numberText(facts.peak), numberText(facts.available), when)
                         : QObject::tr("Peak %1 on %2.").arg(numberText(facts.peak), when));
    }
    for (const QString& finding : facts.verdict.findings) {
        parts.append(visibleText(finding));
    }
    if (std::ranges::count(facts.verdict.pools, 0, &report::PoolUse::licences) > 0) {
        parts.append(QObject::tr("Set the number of licences under Pools."));
    }
    switch (facts.verdict.level) {
    case report::UsageVerdict::Level::Good: return {Glyph::Check, Tone::Ok, sentences(parts)};
    case report::UsageVerdict::Level::Warning:
        return {Glyph::Triangle, Tone::Warn, sentences(parts)};
    case report::UsageVerdict::Level::Critical: return {Glyph::Cross, Tone::Bad, sentences(parts)};
    case report::UsageVerdict::Level::Unknown: break;
    }
    return {Glyph::Ring, Tone::Unknown, sentences(parts)};
}

QString deletedWords(const metering::Deleted& deleted)
{
    return deleted.until == 0
               ? QString()
               : QObject::tr("Before %1 there are only sums for each hour; %2 sessions and %3 denials were "
                    "deleted.")
                     .arg(dayText(deleted.until), numberText(deleted.sessions),
                          numberText(deleted.denials));
}

QString whatIfWords(const report::UsageBoard& board, int licences, const metering::WhatIf& found)
{
    const int available = board.facts.available;
    const QString with =
        available > 0
            ? QObject::tr("with %1 instead of %2 licences").arg(numberText(licences), numberText(available))
            : QObject::tr("with %1 licences").arg(numberText(licences));
    const QString text = QObject::tr("%1: %2 denials on %3 days. In fact there were %4.")
                             .arg(with, numberText(found.refused), numberText(found.days),
                                  numberText(board.facts.verdict.trueDenials));
    return board.facts.deleted.until == 0 ? text
                                          : text + QLatin1Char(' ')
                                                + QObject::tr("Unknown for the time before %1.")
                                                      .arg(dayText(board.facts.deleted.until));
}

QString periodWords(metering::Period period)
{
    switch (period) {
    case metering::Period::Hour: return QObject::tr("By hour");
    case metering::Period::Day: return QObject::tr("By day");
    case metering::Period::Week: return QObject::tr("By week");
    case metering::Period::Month: break;
    }
    return QObject::tr("By month");
}

QString fieldWord(const metering::Names& names, int field)
{
    const QStringList own{QObject::tr("User"),    QObject::tr("Machine"), QObject::tr("Address"), QObject::tr("Host"),
                          QObject::tr("Product"), QObject::tr("Version"), QObject::tr("Pool")};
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
    case 0: return QObject::tr("All data");
    case 1: return QObject::tr("Last day");
    case 365: return QObject::tr("Last year");
    default: return QObject::tr("Last %1 days").arg(days);
    }
}

QString stepWords(int hours)
{
    switch (hours) {
    case 1: return QObject::tr("Peak in use at once, each hour");
    case 24: return QObject::tr("Peak in use at once, each day");
    case 168: return QObject::tr("Peak in use at once, each week");
    default: return QObject::tr("Peak in use at once, each %1 hours").arg(hours);
    }
}

} // namespace quorate::ui
