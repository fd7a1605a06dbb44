// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/certificates/BoardTable.h"

#include "core/base/VisibleText.h"
#include "ui/common/Format.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace quorate::ui {
namespace {

using certificate::BoardRow;
using certificate::RowStatus;
using certificate::Standing;
using certificate::Urgency;

constexpr int kBadDays = 7; ///< red from here on: too little time for a slow authority

QString nameOf(const BoardRow& row)
{
    if (row.chain.empty()) {
        return {};
    }
    const certificate::Certificate& own = row.chain.front();
    return row.isSecond ? QStringLiteral("%1 (%2)").arg(own.name, own.key) : own.name;
}

/// The most important remark about the row.
QString remark(const BoardLine& line)
{
    const BoardRow& row = line.row;
    if (row.error) {
        return row.error->message;
    }
    if (!row.endsFirst.isEmpty() && row.urgency != Urgency::Fine) {
        return QObject::tr("its authority %1 expires first").arg(row.endsFirst);
    }
    return row.problems.empty() ? QString() : row.problems.front().text;
}

Tone remarkTone(const BoardLine& line)
{
    const BoardRow& row = line.row;
    if (row.error) {
        return Tone::Unknown;
    }
    const bool isBad = !row.problems.empty() && row.problems.front().isError;
    return isBad ? Tone::Warn : Tone::Plain;
}

QString statusText(const BoardLine& line)
{
    switch (line.status) {
    case RowStatus::Valid: return QObject::tr("Valid");
    case RowStatus::Unchecked: return QObject::tr("Not checked");
    case RowStatus::Expiring: return QObject::tr("Expiring");
    case RowStatus::Untrusted: return QObject::tr("Not trusted");
    case RowStatus::NotYetValid: return QObject::tr("Not yet valid");
    case RowStatus::Revoked: return QObject::tr("Revoked");
    case RowStatus::Expired: return QObject::tr("Expired");
    }
    return {};
}

BoardSummary lookOf(const BoardLine& line)
{
    switch (line.status) {
    case RowStatus::Valid: return {Glyph::Check, Tone::Plain, {}};
    case RowStatus::Unchecked: return {Glyph::Ring, Tone::Unknown, {}};
    case RowStatus::Expiring: return {Glyph::Triangle, Tone::Warn, {}};
    default: return {Glyph::Cross, Tone::Bad, {}};
    }
}

void addPlaces(std::vector<Column<BoardLine>>& columns)
{
    using Row = BoardLine;
    columns.push_back({.info = {.id = QStringLiteral("endpoint"),
                                .title = QObject::tr("Endpoint"),
                                .style = TextStyle::Fixed},
                       .text = [](const Row& line) { return line.row.place.endpoint; },
                       .toolTip = [](const Row& line) { return line.row.address; }});
    columns.push_back({.info = {.id = QStringLiteral("address"),
                                .title = QObject::tr("Address"),
                                .style = TextStyle::Fixed,
                                .shownAtFirst = false},
                       .text = [](const Row& line) { return line.row.address; }});
    columns.push_back({.info = {.id = QStringLiteral("role"), .title = QObject::tr("Role")},
                       .text = [](const Row& line) { return shownWord(line.row.place.role); }});
    columns.push_back({.info = {.id = QStringLiteral("cluster"), .title = QObject::tr("Cluster")},
                       .text = [](const Row& line) { return line.row.place.cluster; }});
}

} // namespace

bool isCloseToExpiry(const BoardRow& row, TimePoint now)
{
    return certificate::reminderOf(row, now).value_or(kBadDays + 1) <= kBadDays;
}

Tone endTone(Urgency urgency, bool isClose)
{
    switch (urgency) {
    case Urgency::Unknown: return Tone::Unknown;
    case Urgency::Fine: return Tone::Plain;
    case Urgency::Soon: return isClose ? Tone::Bad : Tone::Warn;
    case Urgency::Ended: return Tone::Bad;
    }
    return Tone::Plain;
}

Glyph endGlyph(Urgency urgency)
{
    switch (urgency) {
    case Urgency::Unknown: return Glyph::Ring;
    case Urgency::Fine: return Glyph::Check;
    case Urgency::Soon: return Glyph::Triangle;
    case Urgency::Ended: return Glyph::Cross;
    }
    return Glyph::None;
}

QString daysText(const BoardRow& row, int days)
{
    return row.chain.empty()               ? QObject::tr("unknown")
           : row.urgency == Urgency::Ended ? QObject::tr("ended")
                                           : QObject::tr("%1 d").arg(days);
}

std::vector<BoardLine> boardLines(const service::Board& board, TimePoint now)
{
    std::vector<BoardLine> lines;
    lines.reserve(board.rows.size());
    for (const BoardRow& row : board.rows) {
        lines.push_back({row, row.chain.empty() ? 0 : certificate::daysUntil(row.endsAt, now),
                         statusOf(row, now), isCloseToExpiry(row, now)});
        lines.back().row.urgency = urgencyOf(row, now);
    }
    return lines;
}

BoardTableModel* makeBoardTableModel(QObject* parent)
{
    using Row = BoardLine;
    std::vector<Column<Row>> columns;
    columns.push_back(
        {.info = {.id = QStringLiteral("days"), .title = QObject::tr("Ends in")},
         .text = [](const Row& line) { return daysText(line.row, line.days); },
         .sortValue =
             [](const Row& line) { // unknown sorts between urgent and not urgent
                 return QVariant(line.row.chain.empty() ? certificate::kReminderDays.front()
                                                        : line.days);
             },
         .tone = [](const Row& line) { return endTone(line.row.urgency, line.isClose); },
         .toolTip =
             [](const Row& line) {
                 return line.row.chain.empty() ? QString() : utcText(line.row.endsAt);
             }});
    columns.push_back({.info = {.id = QStringLiteral("status"), .title = QObject::tr("Status")},
                       .text = statusText,
                       .tone = [](const Row& line) { return lookOf(line).tone; },
                       .glyph = [](const Row& line) { return lookOf(line).glyph; }});
    columns.push_back({.info = {.id = QStringLiteral("certificate"), .title = QObject::tr("Certificate")},
                       .text = [](const Row& line) { return nameOf(line.row); },
                       .toolTip =
                           [](const Row& line) {
                               return line.row.chain.empty()
                                          ? QString()
                                          : line.row.chain.front().names.join(QLatin1Char('\n'));
                           }});
    addPlaces(columns);
    columns.push_back(
        {.info = {.id = QStringLiteral("issuer"), .title = QObject::tr("Issued by"), .shownAtFirst = false},
         .text = [](const Row& line) {
             return line.row.chain.empty() ? QString() : line.row.chain.front().issuerName;
         }});
    columns.push_back(
        {.info = {.id = QStringLiteral("protocol"), .title = QObject::tr("Protocol"), .shownAtFirst = false},
         .text = [](const Row& line) { return line.row.protocol; }});
    columns.push_back(
        {.info = {.id = QStringLiteral("remark"), .title = QObject::tr("Note"), .stretch = true},
         .text = remark,
         .tone = remarkTone,
         .toolTip = remark});
    return new BoardTableModel(
        std::move(columns), [](const Row& line) { return line.row.id; }, parent);
}

BoardSummary summaryOf(const certificate::Summary& summary)
{
    switch (summary.standing()) {
    case Standing::Clear: return {Glyph::Check, Tone::Ok, summary.text};
    case Standing::Unknown: return {Glyph::Ring, Tone::Unknown, summary.text};
    case Standing::Warning: return {Glyph::Triangle, Tone::Warn, summary.text};
    case Standing::Bad: return {Glyph::Cross, Tone::Bad, summary.text};
    }
    return {};
}

QString wrappable(QString text)
{
    static const QRegularExpression half(QStringLiteral("((?:[0-9A-F]{2}:){16})"));
    return text.replace(half, QStringLiteral("\\1 "));
}

} // namespace quorate::ui
