// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/metering/Reading.h"
#include "core/metering/TextSource.h"

#include <QDate>
#include <QRegularExpression>

#include <algorithm>
#include <list>

// The debug log of a FlexNet licence server:
//   9:00:01 (mlm) OUT: "MATLAB" jdoe@ws12  (2 licenses)
//   9:40:00 (mlm) DENIED: "MATLAB" pete@ws13  (Licensed number of users already reached. (-4,342))
// Lines have no date, except for an occasional (lmgrd) TIMESTAMP 3/15/2024.

namespace quorate::metering::detail {
namespace {

constexpr int kLicencesMax = 10'000; ///< per line; more means that the line is corrupt

/// Daemons may write their lines slightly out of order. Our own limit.
constexpr qint64 kDisorderMs = 60'000;

/// Matches a check-in to its check-out.
using Key = std::array<quint32, 3>; // user, machine, product

/// Parses one log line by line. Times are local, and relative to the first day until the log gives
/// a date. Until `finish`, a session's start and end are indices into `m_times`.
class LogReader {
public:
    LogReader(const ReadOptions& options, Collector& into)
        : m_options(options)
        , m_into(into)
    {}

    void read(std::string_view raw, qint64 line)
    {
        static const QRegularExpression form(QStringLiteral(
            R"re(^\s*(\d{1,2}):(\d{2}):(\d{2}) \([^)]*\) (?:(OUT|IN|DENIED): "([^"]*)" (?:\([^)]*\) )?(.*)|(.*))$)re"));
        const QString text = decoded(raw);
        const auto match = form.match(text);
        if (!match.hasMatch()) {
            return; // banners and explanations
        }
        const qint64 clock = match.capturedView(1).toInt() * kHourMs
                             + match.capturedView(2).toInt() * qint64(60'000)
                             + match.capturedView(3).toInt() * qint64(1000);
        if (clock + kHourMs < m_clock) { // past midnight; a smaller jump is a clock change
            ++m_day;
        }
        if (m_clock < 0
            || clock - m_clock < kDayMs - kDisorderMs) { // else a late line from the previous day
            m_clock = clock;
        }
        if (match.capturedView(4).isEmpty()) {
            readDate(match.captured(7));
            return;
        }
        ++m_into.reading().rows;
        readUse(match, line);
    }

    [[nodiscard]] Result<void> finish()
    {
        if (m_into.reading().rows > 0 && !m_firstDay) {
            return fail(ErrorKind::Validation, QStringLiteral("no-date"),
                        QStringLiteral("The log names no date, only times of day"),
                        QStringLiteral("Give the date of its first line: --date 2024-03-15"));
        }
        const Zone& zone = m_options.zone;
        qint64 before = 0;
        for (qint64& time :
             m_times) { // in a repeated hour, line order decides which occurrence is meant
            const Zone::Utc utc = zone.toUtc(time + *m_firstDay * kDayMs);
            time = utc.seen == Zone::Seen::Twice && utc.time + kDisorderMs < before ? utc.second
                                                                                    : utc.time;
            before = time;
        }
        const auto toUtc = [this](qint64 place) { return m_times[std::size_t(place)]; };
        for (Session& stray : m_strays) {
            stray.start = stray.end = std::max<qint64>(toUtc(stray.start), 0);
            m_into.reading().returns.append(stray);
        }
        for (auto* list : {&m_ended, &m_denied}) {
            for (Session& session : *list) {
                session.start = toUtc(session.start);
                session.end = std::max(toUtc(session.end), session.start);
                list == &m_ended ? m_into.add(session) : m_into.addDenial(session);
            }
        }
        for (auto& [key, sessions] : m_open) {
            for (Session& session : sessions) {
                session.start = toUtc(session.start);
                m_into.add(session);
            }
        }
        if (!m_strays.empty()) {
            m_into.addNote(
                QStringLiteral(
                    "%1 licences were returned that were checked out before the log starts")
                    .arg(m_strays.size()));
        }
        if (m_cut > 0) {
            m_into.addNote(
                QStringLiteral(
                    "%1 sessions were cut off when the licence server restarted; they end there")
                    .arg(m_cut));
        }
        m_into.addNote(
            QStringLiteral("Times name no zone; they were read as %1 (--zone)").arg(zone.name()));
        return {};
    }

private:
    [[nodiscard]] qint64 now() const { return qint64(m_times.size()) - 1; }

    /// "TIMESTAMP 3/15/2024", "FlexNet Licensing (…) started on lic1 (linux) (3/15/2024)"
    void readDate(const QString& text)
    {
        static const QRegularExpression form(
            QStringLiteral(R"((?:TIMESTAMP |started on .*\()(\d{1,2})/(\d{1,2})/(\d{4}))"));
        const auto match = form.match(text);
        if (!match.hasMatch()) {
            return;
        }
        const QDate date(match.capturedView(3).toInt(), match.capturedView(1).toInt(),
                         match.capturedView(2).toInt());
        const qint64 day = QDate(1970, 1, 1).daysTo(date);
        if (!date.isValid()) {
            return;
        }
        if (!m_firstDay) {
            m_firstDay = day - m_day;
        }
        m_day = day - *m_firstDay; // days may have passed without a line
        if (text.contains(QLatin1String("started on"))) {
            cutAll();
        }
    }

    /// Ends all open sessions: a server that has just started has no licences checked out.
    void cutAll()
    {
        for (auto& [key, sessions] : m_open) {
            for (Session& session : sessions) {
                session.end = std::max(m_lastUse, session.start);
                m_ended.push_back(session);
                ++m_cut;
            }
        }
        m_open.clear();
    }

    void readUse(const QRegularExpressionMatch& match, qint64 line)
    {
        static const QRegularExpression who(QStringLiteral(
            R"(^(.*?)@(\S+)(?:\s+\[[^\]]*\])*\s*(?:\((\d+) licenses\))?\s*(?:\((.*)\))?\s*$)"));
        const auto by = who.match(match.captured(6));
        const int count = by.captured(3).isEmpty() ? 1 : by.capturedView(3).toInt();
        if (!by.hasMatch() || count < 1 || count > kLicencesMax) {
            m_into.addTrouble(line, QStringLiteral("It names no user@machine"));
            return;
        }
        m_times.push_back(m_day * kDayMs + m_clock);
        Session session{.start = now(), .end = now()};
        const auto put = [this, &session](int field, const QString& text) {
            session.names[std::size_t(field)] = m_into.idOf(field, text.toStdString());
        };
        put(field::User, by.captured(1));
        put(field::Machine, by.captured(2));
        put(field::Product, match.captured(5));
        m_lastUse = now();
        if (match.capturedView(4) == QLatin1String("DENIED")) {
            put(field::Reason, by.captured(4));
            m_denied.push_back(session);
            return;
        }
        auto& open = m_open[{session.names[field::User], session.names[field::Machine],
                             session.names[field::Product]}];
        for (int each = 0; each < count; ++each) {
            if (match.capturedView(4) == QLatin1String("IN")) {
                giveBack(open, session);
            } else {
                take(open, session);
            }
        }
    }

    /// Licences that one user takes in the same second are told apart by a number.
    void take(std::list<Session>& open, Session session)
    {
        session.end = kNever;
        const auto same = std::ranges::count(open, m_times.back(), [this](const Session& each) {
            return m_times[std::size_t(each.start)];
        });
        session.names[field::Nth] =
            same == 0 ? 0 : m_into.idOf(field::Nth, std::to_string(same + 1));
        open.push_back(session);
    }

    void giveBack(std::list<Session>& open, const Session& line)
    {
        if (open.empty()) {
            m_strays.push_back(line);
            return;
        }
        open.front().end = std::max(now(), open.front().start);
        m_ended.push_back(open.front());
        open.pop_front();
    }

    const ReadOptions& m_options;
    Collector& m_into;
    std::map<Key, std::list<Session>> m_open;
    std::vector<Session> m_ended;
    std::vector<Session> m_denied;
    std::optional<qint64> m_firstDay = m_options.firstDay;
    qint64 m_day = 0;            ///< days since the first line
    qint64 m_clock = -1;         ///< -1 before the first line
    std::vector<qint64> m_times; ///< timestamps of the usage lines
    qint64 m_lastUse = 0;
    std::vector<Session> m_strays;
    qint64 m_cut = 0;
};

} // namespace

Result<void> readLicenceLog(QIODevice& device, const ReadOptions& options, Collector& collector)
{
    auto source = TextSource::open(device, options.encoding);
    if (!source) {
        return fail(std::move(source).error());
    }
    RowReader lines(*std::move(source), '\0');
    LogReader log(options, collector);
    while (lines.nextLine()) {
        log.read(lines.cells().front(), lines.line());
    }
    return log.finish();
}

} // namespace quorate::metering::detail
