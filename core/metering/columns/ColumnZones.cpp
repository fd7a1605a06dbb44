// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/metering/columns/ColumnZones.h"

#include <QRegularExpression>
#include <QTimeZone>

#include <algorithm>

namespace quorate::metering::detail {
namespace {

constexpr std::size_t kTableZonesMax = 500; ///< spellings; rows with further ones are rejected
constexpr qsizetype kZoneTextMax = 200;

/// People write "CET" all year, so the names of standard times stand for their regions.
struct Abbreviation {
    const char* names;
    const char* zones; ///< the first applies, unless the zone of the import agrees with another
    bool isAmbiguous = false;
};
constexpr Abbreviation kAbbreviations[] = {
    {"WET", "Europe/Lisbon"},
    {"BST,WEST", "Europe/London,UTC+01:00"},
    {"CET,MEZ", "Europe/Berlin,UTC+01:00"},
    {"CEST,MESZ", "UTC+02:00,Europe/Berlin"},
    {"EET", "Europe/Athens,UTC+02:00"},
    {"EEST", "UTC+03:00,Europe/Athens"},
    {"MSK", "Europe/Moscow"},
    {"SAST", "UTC+02:00"},
    {"IST", "Asia/Kolkata,Europe/Dublin,Asia/Jerusalem", true},
    {"SGT,HKT,AWST", "UTC+08:00"},
    {"JST,KST", "UTC+09:00"},
    {"AEST", "Australia/Sydney,Australia/Brisbane", true},
    {"AEDT", "UTC+11:00,Australia/Sydney"},
    {"NZST,NZDT,NZT", "Pacific/Auckland"},
    {"BRT", "America/Sao_Paulo"},
    {"EST,ET", "America/New_York,UTC-05:00"},
    {"EDT", "UTC-04:00,America/New_York"},
    {"CST", "America/Chicago,Asia/Shanghai,UTC-06:00", true},
    {"CDT,CT", "America/Chicago,UTC-05:00"},
    {"MST", "America/Denver,America/Phoenix", true},
    {"MDT,MT", "America/Denver,UTC-06:00"},
    {"PST,PT", "America/Los_Angeles,UTC-08:00"},
    {"PDT", "UTC-07:00,America/Los_Angeles"},
};

const Abbreviation* abbreviationCalled(const QString& word)
{
    const auto* found = std::ranges::find_if(kAbbreviations, [&word](const Abbreviation& each) {
        return QString::fromLatin1(each.names).split(u',').contains(word);
    });
    return found == std::end(kAbbreviations) ? nullptr : found;
}

/// Captures a region; a sign, hours and minutes; UTC; "local"; or a possible abbreviation.
const QRegularExpression& zoneMention()
{
    static const QRegularExpression mention(QStringLiteral(
        R"((?<region>(?:A[a-z]{3,9}|Europe|Indian|Pacific|Etc|US|Canada)(?:/[A-Z][\w+-]+)+)|)"
        R"((?:(?i:utc|gmt)\s*|(?<!\w)(?=.\d\d:?\d\d))(?<sign>[+\x{2212}\x{2013}-])\s*)"
        R"((?<hours>\d\d?)(?::?(?<minutes>\d\d)|(?<half>[.,]5))?(?![\d.,]?\d)|)"
        R"((?<utc>(?<![A-Za-z])(?:(?i:utc|gmt|zulu|universal|greenwich)|Z(?!\w))|Utc|(?i:utc)$|(?<=[a-z])(?:UTC|GMT))|)"
        R"((?<local>(?i:lo[ck]ale?|ortszeit))|)"
        R"((?<short>(?<![A-Z])[A-Z]{2,4}(?![A-Za-z])|(?<=_)[a-z]{3,4}$))"));
    return mention;
}

/// "Pacific Time", "W. Europe Standard Time", "New York".
QString zoneOfPlace(QString place)
{
    static const QRegularExpression ending(
        QStringLiteral(R"((?i)(\s+(standard|daylight|summer))?\s+time$)"));
    const bool isCalledTime = place.contains(ending);
    place.remove(ending);
    const QByteArray windows = QTimeZone::windowsIdToDefaultIanaId(
        QByteArrayList{place.toUtf8(), "Standard", "Time"}.join(' '));
    if (!windows.isEmpty() && (isCalledTime || place != QLatin1String("GMT"))) {
        return QString::fromUtf8(windows);
    }
    static const QByteArrayList all = QTimeZone::availableTimeZoneIds();
    const QByteArray city = '/' + place.replace(u' ', u'_').toUtf8();
    const auto found = std::ranges::find_if(
        all, [&city](const QByteArray& id) { return id.endsWith(city) && !id.startsWith("Etc/"); });
    return found == all.end() ? QString() : QString::fromUtf8(*found);
}

bool keepSameTime(const Zone& one, const Zone& other)
{
    constexpr qint64 kJanuary = 20'100 * kDayMs; // 2025
    constexpr qint64 kJuly = kJanuary + 182 * kDayMs;
    return one.toLocal(kJanuary) == other.toLocal(kJanuary)
           && one.toLocal(kJuly) == other.toLocal(kJuly);
}

/// The zones that a word of zoneWordIn can mean; none if it is unknown.
QStringList zonesMeant(const QString& word, const Zone& own)
{
    const Abbreviation* known = abbreviationCalled(word);
    if (known == nullptr) {
        return !word.isEmpty() && Zone::called(word) ? QStringList(word) : QStringList();
    }
    const QStringList names = QString::fromLatin1(known->zones).split(u',');
    const bool isOwn = std::ranges::any_of(names, [&own](const QString& name) {
        const auto zone = Zone::called(name);
        return zone && keepSameTime(*zone, own);
    });
    return isOwn ? QStringList(own.name()) : known->isAmbiguous ? names : names.first(1);
}

/// What the header says about the start or the end.
struct ZoneClaim {
    QString column{};
    QString word{};
    bool isLocal = false;
    bool needsZone = false; ///< some of its times have none of their own
    QStringList zones{};
};

ZoneClaim claimOf(const TableHead& head, int date, int clock, const Zone& own)
{
    static const QRegularExpression title(QStringLiteral(
        R"((?i)(?:time\s?zone|zeitzone|)"
        R"(\b(?:times|timestamps|zeiten)(?:\s(?:are|in|sind)\b|\s?[:(]))[:\s]*([^,;\n]*))"));
    if (date < 0) {
        return {};
    }
    const int column = clock >= 0 ? clock : date;
    ZoneClaim claim{.column = head.cells.at(column)};
    for (const QString& text :
         {claim.column, head.cells.at(date), title.match(head.title).captured(1)}) {
        if (claim.word.isEmpty() && !claim.isLocal) {
            claim.word = zoneWordIn(text);
            for (const auto& match : zoneMention().globalMatch(text.left(kZoneTextMax))) {
                claim.isLocal = claim.isLocal || match.hasCaptured(u"local");
            }
        }
    }
    claim.needsZone = std::ranges::any_of(head.samples, [date](const QStringList& row) {
        const auto time = parseTime(row.value(date).toStdString());
        return time && !time->offset && !time->utc;
    });
    claim.zones = zonesMeant(claim.word, own);
    return claim;
}

/// How many of the first sessions would end before they begin.
qint64 reversedSessions(const TableHead& head, quint8 order, const Zone& start, const Zone& end)
{
    TimeReader starts(start, order);
    TimeReader ends(end, order);
    return std::ranges::count_if(head.samples, [&](const QStringList& row) {
        const auto from = starts.read(row.value(head.start).toStdString());
        const auto until = ends.read(row.value(head.end).toStdString());
        return head.endClock < 0 && from && until && *until < *from;
    });
}

/// The zones that a column without one can have, if the other column is in `stated`.
QStringList zonesBeside(const QString& stated, ColumnZones::Side side, const TableHead& head,
                        quint8 order, const Zone& own)
{
    const Zone other = Zone::called(stated).value_or(own);
    const qint64 ifSame = reversedSessions(head, order, other, other);
    const qint64 ifOwn = side == ColumnZones::End ? reversedSessions(head, order, other, own)
                                                  : reversedSessions(head, order, own, other);
    if (keepSameTime(other, own) || (ifSame == 0 && ifOwn > 0)) {
        return {stated};
    }
    // One reversed session may be a typing error.
    return ifOwn == 0 && ifSame * 2 > std::ssize(head.samples) ? QStringList()
                                                               : QStringList{stated, own.name()};
}

Result<QString> askForZone(const ZoneClaim& claim, const ReadOptions& options, Collector& into)
{
    Question question{QStringLiteral("column-zone"), Text::tr("Time zone of %1").arg(claim.column)};
    QStringList names = claim.zones + QStringList(options.zone.name());
    names.removeDuplicates();
    for (const QString& name : std::as_const(names)) {
        question.choices.emplace_back(name, name);
    }
    const Text doubt = claim.word.isEmpty()
                           ? Text::tr("The %1 column names no time zone, but another column does")
                                 .arg(claim.column)
                           : Text::tr("The time zone %1 of the %2 column is ambiguous or unknown")
                                 .arg(claim.word, claim.column);
    return into.ask(
        question, options, doubt,
        Text::tr("Specify the time zone of this column, such as %1").arg(names.front()));
}

} // namespace

QString zoneWordIn(const QString& text)
{
    static const QRegularExpression place(
        QStringLiteral(R"((?:^|[(\[,]|\bin\s)\s*([A-Z][A-Za-z.\s]{3,40}?)\s*(?:$|[()\]]))"));
    static const QRegularExpression unknown(QStringLiteral(
        R"([(\[](?!TEXT|INT|OUT|LAST|DST)([A-Z]{2,3}T|[\w\s]+\s(?:Standard|Daylight|Summer)\sTime)[)\]])"));
    const QString start = text.left(kZoneTextMax);
    QString word = unknown.match(start).captured(1);
    QString abbreviation;
    QString offset;
    for (const auto& match : zoneMention().globalMatch(start)) {
        if (match.hasCaptured(u"region")) {
            return match.captured(u"region");
        }
        if (match.hasCaptured(u"sign") && offset.isEmpty()) {
            const QString minutes =
                match.hasCaptured(u"half") ? QStringLiteral("30") : match.captured(u"minutes");
            offset = QStringLiteral("UTC%1%2:%3")
                         .arg(QChar(match.captured(u"sign") == u'+' ? u'+' : u'-'),
                              match.captured(u"hours").rightJustified(2, u'0'),
                              minutes.rightJustified(2, u'0'));
        } else if (match.hasCaptured(u"utc")) {
            word = QStringLiteral("UTC");
        } else if (const QString name = match.captured(u"short").toUpper();
                   abbreviation.isEmpty() && abbreviationCalled(name) != nullptr) {
            abbreviation = name;
        }
    }
    if (!offset.isEmpty() || !abbreviation.isEmpty()) {
        return offset.isEmpty() ? abbreviation : offset;
    }
    for (auto match = place.match(start); match.hasMatch();
         match = place.match(start, match.capturedEnd(1))) {
        if (QString zone = zoneOfPlace(match.captured(1)); !zone.isEmpty()) {
            return zone;
        }
    }
    return word;
}

QString withoutZone(QString header)
{
    for (const auto& match : zoneMention().globalMatch(header.left(kZoneTextMax))) {
        if (!match.hasCaptured(u"short")
            || abbreviationCalled(match.captured().toUpper()) != nullptr) {
            return header.remove(match.capturedStart(), match.capturedLength());
        }
    }
    return header;
}

std::pair<std::string_view, std::string_view> splitZone(std::string_view cell)
{
    const std::size_t space = cell.rfind(' ');
    const std::string_view word = space == std::string_view::npos ? "" : cell.substr(space + 1);
    const bool isZone = !word.empty() && word.front() >= 'A' && word.front() <= 'Z';
    return isZone ? std::pair(cell.substr(0, space), word) : std::pair(cell, std::string_view());
}

Result<void> ColumnZones::settle(const TableHead& head, Collector& into)
{
    const Zone& own = m_options.zone;
    const std::array claims{claimOf(head, head.startColumn(), head.startClock, own),
                            claimOf(head, head.isOfSessions() ? head.end : -1, head.endClock, own)};
    const auto given = m_options.answers.find(QStringLiteral("column-zone"));
    const QString answer = given == m_options.answers.end() ? QString() : given->second;
    for (const Side side : {Start, End}) {
        ZoneClaim claim = claims[side];
        const ZoneClaim& other = claims[side == Start ? End : Start];
        const bool isLeftOut = claim.word.isEmpty() && !claim.isLocal && claim.needsZone
                               && !other.word.isEmpty() && head.zone < 0;
        if (isLeftOut) {
            claim.zones = other.zones.size() == 1
                              ? zonesBeside(other.zones.front(), side, head, m_order, own)
                              : other.zones;
        }
        // The answer may be meant for another column, so it only picks what this one can mean.
        const Abbreviation* known = abbreviationCalled(claim.word);
        const QStringList readings = known != nullptr
                                         ? QString::fromLatin1(known->zones).split(u',')
                                     : isLeftOut ? other.zones + QStringList(own.name())
                                                 : QStringList();
        const bool isOpen = claim.zones.size() > 1
                            || (claim.zones.isEmpty() && !claim.word.isEmpty())
                            || readings.contains(answer);
        if (!isOpen && claim.zones.isEmpty()) {
            continue;
        }
        const auto zone = (isOpen ? askForZone(claim, m_options, into) : claim.zones.front())
                              .and_then(Zone::called);
        if (!zone) {
            return fail(zone.error());
        }
        const auto entry = m_clocks.emplace(zone->name().toStdString(),
                                            std::make_unique<ZoneClock>(*zone, m_order));
        m_sides[side] = entry.first->second.get();
        if (claim.needsZone) {
            into.addNote(Text::tr("The %1 column was read in the time zone %2")
                             .arg(claim.column, zone->name()));
        }
    }
    return {};
}

ColumnZones::ZoneClock* ColumnZones::clockCalled(std::string_view words)
{
    auto known = m_clocks.find(words);
    if (known == m_clocks.end() && m_clocks.size() < kTableZonesMax) {
        const QStringList names = zonesMeant(zoneWordIn(decoded(words)), m_options.zone);
        known = m_clocks.emplace(words, nullptr).first;
        if (const auto zone = Zone::called(names.value(0)); zone && names.size() == 1) {
            known->second = std::make_unique<ZoneClock>(*zone, m_order);
        }
    }
    return known == m_clocks.end() ? nullptr : known->second.get();
}

std::optional<qint64> ColumnZones::read(Side side, std::string_view cell, std::string_view rowZone,
                                        qint64 notBefore)
{
    m_last = m_sides[side] != &m_default || rowZone.empty() ? m_sides[side] : clockCalled(rowZone);
    if (m_last == nullptr) { // an unknown zone does not matter to a time that has its own
        const auto written = parseTime(cell);
        m_last = written && (written->offset || written->utc) ? &m_default : nullptr;
    }
    if (const auto time = m_last == nullptr ? std::nullopt : m_last->times.read(cell, notBefore)) {
        return time;
    }
    const auto [time, zone] = splitZone(cell);
    m_last = zone.empty() || !parseTime(time) ? nullptr : clockCalled(zone);
    return m_last == nullptr ? std::nullopt : m_last->times.read(time, notBefore);
}

void ColumnZones::addNotes(Collector& into) const
{
    for (const auto& [name, clock] : m_clocks) {
        if (clock && clock->times.zoneless() > 0) {
            into.noteTimes(clock->times, clock->zone, true);
            if (into.reading().zone != m_options.zone.name()) { // reading again needs that one
                into.reading().zone = clock->zone.name();
            }
        }
    }
    const bool isPartlyStated =
        m_default.times.zoneless() > 0 && !into.reading().zone.isEmpty() && !m_clocks.empty();
    into.noteTimes(m_default.times, m_default.zone, isPartlyStated);
    if (isPartlyStated) {
        into.reading().zone = m_default.zone.name();
        into.addNote(
            Text::tr("Times without a time zone were read as %1").arg(m_default.zone.name()));
    }
}

} // namespace quorate::metering::detail
