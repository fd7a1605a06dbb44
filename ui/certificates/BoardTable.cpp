// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/certificates/BoardTable.h"

#include "core/language/ShownText.h"
#include "ui/common/Format.h"

#include <QCoreApplication>

#include <algorithm>

namespace quorate::ui {
namespace {

using certificate::BoardRow;
using certificate::Urgency;

constexpr int kBadDays = 7; ///< red from here on: too little time for a slow authority

QString tr(const char* text, int count = -1)
{
    return QCoreApplication::translate("BoardTable", text, nullptr, count);
}

QString nameOf(const BoardRow& row)
{
    return row.chain.empty() ? QString() : row.chain.front().name;
}

/// The most important remark about the row.
QString remark(const BoardLine& line)
{
    const BoardRow& row = line.row;
    if (row.error) {
        return row.error->message;
    }
    if (!row.endsFirst.isEmpty() && row.urgency != Urgency::Fine) {
        return tr("its authority %1 expires first").arg(row.endsFirst);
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

void addPlaces(std::vector<Column<BoardLine>>& columns)
{
    using Row = BoardLine;
    columns.push_back({.info = {.id = QStringLiteral("endpoint"),
                                .title = tr("Endpoint"),
                                .style = TextStyle::Fixed},
                       .text = [](const Row& line) { return line.row.place.endpoint; },
                       .toolTip = [](const Row& line) { return line.row.address; }});
    columns.push_back({.info = {.id = QStringLiteral("address"),
                                .title = tr("Address"),
                                .style = TextStyle::Fixed,
                                .shownAtFirst = false},
                       .text = [](const Row& line) { return line.row.address; }});
    columns.push_back({.info = {.id = QStringLiteral("role"), .title = tr("Role")},
                       .text = [](const Row& line) { return shownWord(line.row.place.role); }});
    columns.push_back({.info = {.id = QStringLiteral("cluster"), .title = tr("Cluster")},
                       .text = [](const Row& line) { return line.row.place.cluster; }});
}

} // namespace

Tone endTone(Urgency urgency, int days)
{
    switch (urgency) {
    case Urgency::Unknown: return Tone::Unknown;
    case Urgency::Fine: return Tone::Plain;
    case Urgency::Soon: return days <= kBadDays ? Tone::Bad : Tone::Warn;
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
    return row.chain.empty()               ? tr("unknown")
           : row.urgency == Urgency::Ended ? tr("ended")
                                           : tr("%1 d").arg(days);
}

std::vector<BoardLine> boardLines(const service::Board& board, TimePoint now)
{
    std::vector<BoardLine> lines;
    lines.reserve(board.rows.size());
    for (const BoardRow& row : board.rows) {
        lines.push_back({row, row.chain.empty() ? 0 : certificate::daysUntil(row.endsAt, now)});
    }
    return lines;
}

BoardTableModel* makeBoardTableModel(QObject* parent)
{
    using Row = BoardLine;
    std::vector<Column<Row>> columns;
    columns.push_back({.info = {.id = QStringLiteral("days"), .title = tr("Ends in")},
                       .text = [](const Row& line) { return daysText(line.row, line.days); },
                       .sortValue =
                           [](const Row& line) { // unknown sorts between urgent and not urgent
                               return QVariant(line.row.chain.empty()
                                                   ? certificate::kReminderDays.front()
                                                   : line.days);
                           },
                       .tone =
                           [](const Row& line) {
                               return certificate::refusalOf(line.row) != nullptr
                                          ? Tone::Bad
                                          : endTone(line.row.urgency, line.days);
                           },
                       .glyph =
                           [](const Row& line) {
                               return certificate::refusalOf(line.row) != nullptr
                                          ? Glyph::Cross
                                          : endGlyph(line.row.urgency);
                           },
                       .toolTip =
                           [](const Row& line) {
                               return line.row.chain.empty() ? QString() : utcText(line.row.endsAt);
                           }});
    columns.push_back({.info = {.id = QStringLiteral("certificate"), .title = tr("Certificate")},
                       .text = [](const Row& line) { return nameOf(line.row); },
                       .toolTip =
                           [](const Row& line) {
                               return line.row.chain.empty()
                                          ? QString()
                                          : line.row.chain.front().names.join(QLatin1Char('\n'));
                           }});
    addPlaces(columns);
    columns.push_back(
        {.info = {.id = QStringLiteral("issuer"), .title = tr("Issued by"), .shownAtFirst = false},
         .text = [](const Row& line) {
             return line.row.chain.empty() ? QString() : line.row.chain.front().issuerName;
         }});
    columns.push_back(
        {.info = {.id = QStringLiteral("protocol"), .title = tr("Protocol"), .shownAtFirst = false},
         .text = [](const Row& line) { return line.row.protocol; }});
    columns.push_back(
        {.info = {.id = QStringLiteral("remark"), .title = tr("Note"), .stretch = true},
         .text = remark,
         .tone = remarkTone,
         .toolTip = remark});
    return new BoardTableModel(
        std::move(columns), [](const Row& line) { return line.row.id; }, parent);
}

BoardSummary summaryOf(const service::Board& board)
{
    if (!board.takenAt) {
        return {Glyph::None, Tone::Muted, tr("Nobody has looked yet.")};
    }
    const auto count = [&board](Urgency urgency) {
        return int(std::ranges::count(board.rows, urgency, &BoardRow::urgency));
    };
    const int ended = count(Urgency::Ended);
    const int soon = count(Urgency::Soon);
    const int unknown = count(Urgency::Unknown);
    const int refused = int(std::ranges::count_if(
        board.rows, [](const BoardRow& row) { return certificate::refusalOf(row) != nullptr; }));
    QStringList parts;
    if (ended > 0) {
        parts.append(tr("%1 ended").arg(ended));
    }
    if (refused > 0) {
        parts.append(tr("%1 with a problem").arg(refused));
    }
    if (soon > 0) {
        parts.append(
            tr("%1 expiring within %2 days").arg(soon).arg(certificate::kReminderDays.front()));
    }
    if (unknown > 0) {
        parts.append(tr("%1 without an answer").arg(unknown));
    }
    if (parts.isEmpty()) {
        return {Glyph::Check, Tone::Ok,
                tr("All %1 certificates are valid for more than %2 days.")
                    .arg(board.rows.size())
                    .arg(certificate::kReminderDays.front())};
    }
    const bool isBad = ended > 0 || refused > 0;
    return {
        isBad      ? Glyph::Cross
        : soon > 0 ? Glyph::Triangle
                   : Glyph::Ring,
        isBad      ? Tone::Bad
        : soon > 0 ? Tone::Warn
                   : Tone::Unknown,
        tr("Of %1 certificates: %2.").arg(board.rows.size()).arg(parts.join(QStringLiteral(", ")))};
}

} // namespace quorate::ui
