// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/metering/Reading.h"
#include "core/metering/TextSource.h"

#include <QDate>
#include <QRegularExpression>

// The current status as printed by `lmstat -a`:
//   Flexible License Manager status on Fri 3/15/2024 10:33
//   Users of MATLAB:  (Total of 100 licenses issued;  Total of 2 licenses in use)
//       jdoe ws12 /dev/pts/3 (v39) (lic1/27000 1101), start Fri 3/15 9:12, 2 licenses

namespace quorate::metering::detail {
namespace {

constexpr int kLicencesOfOneMax = 10'000;
constexpr qint64 kMinute = 60'000;

class StatusReader {
public:
    StatusReader(const Zone& zone, Collector& into)
        : m_zone(zone)
        , m_into(into)
    {}

    void read(const QString& text, qint64 line)
    {
        static const QRegularExpression moment(
            QStringLiteral(R"(status on \w+ (\d+)/(\d+)/(\d{4}) (\d+):(\d+))"));
        static const QRegularExpression pool(
            QStringLiteral(R"(^Users of (.+?):\s+\(Total of (\d+) licenses? issued)"));
        static const QRegularExpression use(QStringLiteral(
            R"(^\s+(\S.*?) (\S+) \S+ \(v([^)]*)\) \(\S+ \d+\), start \w+ (\d+)/(\d+) (\d+):(\d+)(?:, (\d+) licenses)?)"));
        if (const auto match = moment.match(text); match.hasMatch()) {
            const auto number = [&match](int at) { return match.capturedView(at).toInt(); };
            m_today = QDate(number(3), number(1), number(2));
            m_into.reading().seenAt = utc(m_today, number(4), number(5));
        } else if (text.startsWith(QLatin1String("License server status:"))) {
            m_server = text.section(u':', 1).trimmed();
            m_into.reading().server += m_server;
            static_cast<void>(m_into.idOf(field::Host, m_server.toStdString()));
        } else if (const auto found = pool.match(text); found.hasMatch()) {
            m_product = found.captured(1);
            // Register the product even if it is unused, so that its open sessions get closed.
            static_cast<void>(m_into.idOf(field::Product, m_product.toStdString()));
            m_into.reading().pools.push_back(
                {m_product, m_into.reading().seenAt.value_or(0), found.capturedView(2).toInt()});
        } else if (const auto session = use.match(text); session.hasMatch()) {
            ++m_into.reading().rows;
            add(session, line);
        } else if (text.contains(QLatin1String(", start "))) {
            ++m_into.reading().rows;
            m_into.addTrouble(line, QStringLiteral("It is not a readable lmstat line"));
        }
    }

private:
    [[nodiscard]] qint64 utc(const QDate& date, int hour, int minute) const
    {
        return m_zone
            .toUtc(QDate(1970, 1, 1).daysTo(date) * kDayMs + hour * kHourMs + minute * kMinute)
            .time;
    }

    void add(const QRegularExpressionMatch& match, qint64 line)
    {
        const auto number = [&match](int at) { return match.capturedView(at).toInt(); };
        // No year is given, so use the most recent occurrence of this date.
        QDate day(m_today.year(), number(4), number(5));
        if (!day.isValid() || day > m_today) {
            day = QDate(m_today.year() - 1, number(4), number(5));
        }
        const int count = match.captured(8).isEmpty() ? 1 : number(8);
        if (!day.isValid() || m_product.isEmpty() || count < 1 || count > kLicencesOfOneMax) {
            m_into.addTrouble(line, QStringLiteral("Its date or its number of licences is wrong"));
            return;
        }
        Session session{.start = utc(day, number(6), number(7))};
        const auto put = [this, &session](int field, const QString& text) {
            session.names[std::size_t(field)] = m_into.idOf(field, text.toStdString());
        };
        put(field::User, match.captured(1));
        put(field::Machine, match.captured(2));
        put(field::Product, m_product);
        put(field::Host, m_server);
        put(field::Version, match.captured(3));
        int& same = m_same[{session.start, session.names[field::User],
                            session.names[field::Machine], session.names[field::Product]}];
        for (int each = 0; each < count; ++each) {
            if (++same > 1) { // taken in the same minute
                put(field::Nth, QString::number(same));
            }
            m_into.add(session);
        }
    }

    const Zone& m_zone;
    Collector& m_into;
    QDate m_today;
    QString m_product;
    QString m_server;
    std::map<std::array<qint64, 4>, int> m_same;
};

} // namespace

Result<void> readLmstat(QIODevice& device, const ReadOptions& options, Collector& collector)
{
    auto source = TextSource::open(device, options.encoding);
    if (!source) {
        return fail(std::move(source).error());
    }
    RowReader lines(*std::move(source), '\0');
    StatusReader status(options.zone, collector);
    while (lines.nextLine()) {
        status.read(decoded(lines.cells().front()), lines.line());
    }
    if (!collector.reading().seenAt) {
        return fail(ErrorKind::Validation, QStringLiteral("no-date"),
                    QStringLiteral("The output of lmstat has no line \"status on\" with its date"),
                    QStringLiteral("Keep all that lmstat -a prints, from its first line on"));
    }
    collector.addNote(QStringLiteral("Times name no zone; they were read as %1 (--zone)")
                          .arg(options.zone.name()));
    return {};
}

} // namespace quorate::metering::detail
