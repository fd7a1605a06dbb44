// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/metering/TableHead.h"

#include "core/metering/TextSource.h"

#include <algorithm>
#include <cmath>

namespace quorate::metering::detail {
namespace {

/// The range of plausible times; our own choice. It starts before any licence server wrote logs. A
/// time outside it is a typo or means "none", and reports would count every hour up to it.
constexpr qint64 kTimeFirst = 315'532'800'000; ///< 1980-01-01
constexpr qint64 kTimeEnd = 4'102'444'800'000; ///< 2100-01-01

bool isEmpty(std::string_view cell)
{
    return cell.find_first_not_of(" \t") == std::string_view::npos;
}

/// Placeholders that exports write for a missing time: the session is still open.
bool meansNothing(std::string_view cell)
{
    if (isEmpty(cell) || (cell.front() >= '0' && cell.front() <= '9')) {
        return isEmpty(cell);
    }
    const QString word = decoded(cell).trimmed().toLower();
    return word == QLatin1String("-") || word == QLatin1String("null")
           || word == QLatin1String("\\n") || word == QLatin1String("n/a")
           || word == QLatin1String("none") || word == QString(QChar(0x2013));
}

QString quoted(std::string_view cell)
{
    constexpr qsizetype kShownMax = 60;
    return QLatin1Char('"') + decoded(cell).trimmed().left(kShownMax) + QLatin1Char('"');
}

QString orderWords(quint8 order)
{
    switch (order) {
    case YearFirst: return QStringLiteral("year, month, day");
    case DayFirst: return QStringLiteral("day, month, year");
    default: return QStringLiteral("month, day, year");
    }
}

/// "1:30:00", "1:30" (hours and minutes), "1.5", "1,5"
std::optional<qint64> parseDuration(std::string_view cell, const TableHead& head)
{
    const double unitMs = head.unitMs;
    const QString text = decoded(cell).trimmed();
    const QStringList parts = text.split(QLatin1Char(':'));
    bool isFine = true;
    if (parts.size() > 1) {
        double seconds = 0;
        double each = 3600;
        for (const QString& part : parts) {
            bool isNumber = false;
            seconds += part.toDouble(&isNumber) * each;
            isFine = isFine && isNumber;
            each /= 60;
        }
        return isFine && parts.size() <= 3 && seconds >= 0
                   ? std::optional(qint64(std::llround(seconds * 1000)))
                   : std::nullopt;
    }
    // In "1,234" the comma could mark thousands or decimals. Accept it only if cells are separated
    // by ';', which implies decimal commas.
    constexpr qsizetype kThousands = 4;
    const qsizetype comma = text.indexOf(QLatin1Char(','));
    if (comma >= 0 && text.size() - comma == kThousands && head.separator != ';') {
        return std::nullopt;
    }
    const double value =
        QString(text).replace(QLatin1Char(','), QLatin1Char('.')).toDouble(&isFine);
    constexpr double kLongest = 1e13; // three hundred years
    return isFine && unitMs > 0 && value >= 0 && value * unitMs < kLongest
               ? std::optional(qint64(std::llround(value * unitMs)))
               : std::nullopt;
}

/// Reads the rows of a table whose header is known.
class TableRows {
public:
    TableRows(const TableHead& head, const Zone& zone, quint8 order, Collector& into)
        : m_head(head)
        , m_times(zone, order)
        , m_into(into)
    {
        for (int at = 0; at < kFieldsMax; ++at) {
            if (head.names[std::size_t(at)] >= 0) {
                m_fields.emplace_back(at, std::size_t(head.names[std::size_t(at)]));
            }
        }
    }

    void read(const RowReader& row)
    {
        const auto& cells = row.cells();
        if (std::ranges::all_of(cells, isEmpty)) {
            return;
        }
        if (isHeadAgain(cells)) {
            return;
        }
        ++m_into.reading().rows;
        if (const QString wrong =
                row.isTorn() ? QStringLiteral("A quote is never closed") : judgeCount(cells);
            !wrong.isEmpty()) {
            m_into.addTrouble(row.line(), wrong);
            return;
        }
        Session session;
        if (const QString wrong = readTimes(cells, session); !wrong.isEmpty()) {
            m_into.addTrouble(row.line(), wrong);
            return;
        }
        for (const auto& [field, column] : m_fields) {
            session.names[std::size_t(field)] = m_into.idOf(field, cells[column]);
        }
        if (m_head.isOfSessions()) {
            m_into.add(session);
        } else {
            m_into.addDenial(session);
        }
    }
    [[nodiscard]] const TimeReader& times() const { return m_times; }

private:
    [[nodiscard]] bool isHeadAgain(const std::vector<std::string_view>& cells) const
    {
        const auto at = std::size_t(m_head.startColumn());
        const QString& head = m_head.cells.at(qsizetype(at));
        // Check for a leading letter first, so that few cells need decoding.
        return at < cells.size() && !cells[at].empty() && uchar(cells[at].front()) > '9'
               && decoded(cells[at]).trimmed() == head;
    }

    [[nodiscard]] QString judgeCount(const std::vector<std::string_view>& cells) const
    {
        const auto wanted = std::size_t(m_head.cells.size());
        const bool isTooLong =
            cells.size() > wanted
            && !std::all_of(cells.begin() + qsizetype(wanted), cells.end(), isEmpty);
        if (cells.size() >= wanted && !isTooLong) {
            return {};
        }
        return QStringLiteral("It has %1 columns, the header has %2").arg(cells.size()).arg(wanted);
    }

    [[nodiscard]] QString readTimes(const std::vector<std::string_view>& cells, Session& session)
    {
        const std::string_view start = cells[std::size_t(m_head.startColumn())];
        const auto from = m_times.read(start);
        if (!from) {
            return QStringLiteral("%1 is not a readable time").arg(quoted(start));
        }
        if (*from < kTimeFirst || *from >= kTimeEnd) {
            return QStringLiteral("%1 is not a time from 1980 to 2099").arg(quoted(start));
        }
        session.start = *from;
        if (!m_head.isOfSessions()) {
            return {};
        }
        const std::string_view end =
            cells[std::size_t(m_head.end >= 0 ? m_head.end : m_head.duration)];
        if (meansNothing(end)) {
            return {};
        }
        std::optional<qint64> until;
        if (m_head.end >= 0) {
            until = m_times.read(end, *from);
        } else if (const auto length = parseDuration(end, m_head)) {
            until = *from + *length;
        }
        if (!until) {
            return QStringLiteral("%1 is not a readable %2")
                .arg(quoted(end),
                     m_head.end >= 0 ? QStringLiteral("time") : QStringLiteral("duration"));
        }
        if (*until >= kTimeEnd) {
            return {}; // the year 9999 means that it has not ended
        }
        session.end = *until;
        return *until < *from ? QStringLiteral("It ends (%1) before it begins (%2)")
                                    .arg(quoted(end), quoted(start))
                              : QString();
    }

    const TableHead& m_head;
    TimeReader m_times;
    Collector& m_into;
    std::vector<std::pair<int, std::size_t>> m_fields;
};

/// Returns a reader positioned after the header.
Result<RowReader> openRows(QIODevice& device, const ReadOptions& options, const TableHead& head)
{
    device.seek(0);
    auto source = TextSource::open(device, options.encoding);
    if (!source) {
        return fail(std::move(source).error());
    }
    RowReader rows(*std::move(source), head.separator);
    while (rows.line() < head.line && rows.nextRow()) {
    }
    return rows;
}

/// Detects the file's date order. Reads dates until only one order fits them all.
Result<quint8> findOrder(QIODevice& device, const ReadOptions& options, const TableHead& head,
                         Collector& into)
{
    auto rows = openRows(device, options, head);
    if (!rows) {
        return fail(std::move(rows).error());
    }
    quint8 left = options.dates;
    std::optional<Trouble> open; // the first ambiguous date
    while (rows->nextRow()) {
        for (const int column : {head.startColumn(), head.end}) {
            if (column < 0 || std::size_t(column) >= rows->cells().size()) {
                continue;
            }
            const std::string_view cell = rows->cells()[std::size_t(column)];
            const auto time = parseTime(cell);
            if (time && time->isSure && !open) {
                return left; // the rest are probably unambiguous too; exceptions are reported
            }
            if (!time || time->isSure || (time->orders & left) == 0) {
                continue;
            }
            left &= time->orders;
            if ((left & (left - 1)) == 0) {
                if (open) {
                    into.addNote(QStringLiteral("Dates were read as %1, since line %2 has %3")
                                     .arg(orderWords(left))
                                     .arg(rows->line())
                                     .arg(quoted(cell)));
                }
                return left;
            }
            if (!open && !time->isSame) {
                open = Trouble{rows->line(), quoted(cell)};
            }
        }
    }
    if (!open) {
        return left;
    }
    return fail(
        ErrorKind::Validation, QStringLiteral("ambiguous-dates"),
        QStringLiteral("The date %1 in line %2 can be read in more than one way, and no other "
                       "date of the file shows which")
            .arg(open->text)
            .arg(open->line),
        QStringLiteral("Use --dates dmy (day first), mdy (month first) or ymd (year first)"));
}

} // namespace

Result<void> readTable(QIODevice& device, const ReadOptions& options, Collector& collector)
{
    const auto head = findHead(device, options);
    if (!head) {
        return fail(head.error());
    }
    const auto order = findOrder(device, options, *head, collector);
    if (!order) {
        return fail(order.error());
    }
    auto rows = openRows(device, options, *head);
    if (!rows) {
        return fail(std::move(rows).error());
    }
    collector.reading().names.attributes = head->attributes;
    collector.reading().head = headText(head->cells);
    collector.reading().columns = options.columns;
    if (const Columns& known = columnsFor(head->cells, options); options.columns.empty()) {
        QStringList words;
        for (const auto& [name, column] : known) {
            words.append(name + QLatin1Char('=') + column);
        }
        if (!words.isEmpty()) {
            collector.addNote(
                QStringLiteral(
                    "Columns were mapped as in the last file with this header: %1 (--column)")
                    .arg(words.join(QStringLiteral(", "))));
        }
    }
    const Zone zone = head->isUtc ? Zone() : options.zone;
    TableRows table(*head, zone, *order, collector);
    while ((options.rowsMax == 0 || collector.reading().rows < options.rowsMax)
           && rows->nextRow()) {
        table.read(*rows);
    }
    collector.noteTimes(table.times(), zone);
    if (!head->unused.isEmpty()) {
        collector.addNote(QStringLiteral("Not kept: %1. Keep a column with --column NAME=COLUMN")
                              .arg(head->unused.join(QStringLiteral(", "))));
    }
    return {};
}

} // namespace quorate::metering::detail

namespace quorate::metering {

Result<Preview> previewTable(QIODevice& device, ReadOptions options)
{
    constexpr qint64 kRows = 200; ///< rows read for the preview
    constexpr std::size_t kSamples = 3;
    options.rowsMax = kRows;
    const auto head = detail::guessHead(device, options);
    auto rows = head ? detail::openRows(device, options, *head) : fail(head.error());
    if (!rows) {
        return fail(std::move(rows).error());
    }
    Preview preview{.columns = head->cells, .meanings = detail::meaningsOf(*head)};
    while (preview.samples.size() < kSamples && rows->nextRow()) {
        QStringList cells;
        for (const std::string_view cell : rows->cells()) {
            cells.append(decoded(cell).trimmed());
        }
        preview.samples.push_back(cells);
    }
    device.seek(0);
    auto reading = readUsage(device, options);
    if (reading) {
        preview.reading = *std::move(reading);
    } else {
        preview.error = std::move(reading).error();
    }
    return preview;
}

} // namespace quorate::metering
