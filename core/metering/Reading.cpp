// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/metering/Reading.h"

#include "core/metering/TextSource.h"

#include <QRegularExpression>

namespace quorate::metering {
namespace {

constexpr qint64 kSniffBytes = 64 * 1024;

/// Picks the reader by looking for lines unique to each format.
auto readerFor(const QString& head, QString& kind)
{
    static const QRegularExpression log(QStringLiteral(
        R"((?m)^\s*\d{1,2}:\d{2}:\d{2} \([\w.-]+\) ((OUT|IN|DENIED): "|TIMESTAMP |\(@|.*\(\d+/\d+/\d{4}\)))"));
    static const QRegularExpression status(
        QStringLiteral(R"((?m)^Users of \S+:\s+\(|^Flexible License Manager status on )"));
    if (log.match(head).hasMatch()) {
        kind = QStringLiteral("licence log");
        return &detail::readLicenceLog;
    }
    if (status.match(head).hasMatch()) {
        kind = QStringLiteral("lmstat");
        return &detail::readLmstat;
    }
    kind = QStringLiteral("table");
    return &detail::readTable;
}

} // namespace

Result<Reading> readUsage(QIODevice& device, const ReadOptions& options)
{
    auto source = TextSource::open(device, options.encoding);
    if (!source) {
        return fail(std::move(source).error());
    }
    std::string head;
    source->read(head);
    device.seek(0);
    if (head.find_first_not_of(" \t\r\n") == std::string::npos) {
        return fail(ErrorKind::Validation, QStringLiteral("empty-file"),
                    QStringLiteral("The file is empty"),
                    QStringLiteral("Export it again; the last export may have failed"));
    }
    Reading reading;
    detail::Collector collector(reading);
    const auto read = readerFor(decoded(std::string_view(head).substr(0, std::size_t(kSniffBytes))),
                                reading.kind);
    if (auto done = read(device, options, collector); !done) {
        return fail(std::move(done).error());
    }
    return reading;
}

namespace detail {

Collector::Collector(Reading& reading)
    : m_reading(reading)
{
    m_finders.reserve(kFieldsMax);
    for (NameTable& table : reading.names.tables) {
        m_finders.emplace_back(table);
    }
}

void Collector::addTo(Days& days, Session& session)
{
    if (session.names[field::Pool] == 0) {
        const quint32 product = session.names[field::Product];
        if (product >= m_poolOfProduct.size()) {
            m_poolOfProduct.resize(product + 1);
        }
        quint32& pool = m_poolOfProduct[product];
        if (pool == 0 && product != 0) {
            pool = idOf(field::Pool,
                        std::string(m_reading.names.tables[field::Product].utf8(product)));
        }
        session.names[field::Pool] = pool;
    }
    const qint64 day =
        std::chrono::floor<std::chrono::days>(std::chrono::milliseconds(session.start)).count();
    days.try_emplace(day, Sessions(day * kDayMs)).first->second.append(session);
}

void Collector::add(Session session) { addTo(m_reading.sessions, session); }

void Collector::addDenial(Session denial)
{
    denial.end = denial.start;
    addTo(m_reading.denials, denial);
}

void Collector::addTrouble(qint64 line, const QString& text)
{
    ++m_reading.unreadable;
    if (m_reading.troubles.size() < Reading::kTroublesKept) {
        m_reading.troubles.push_back({line, text});
    }
}

void Collector::noteTimes(const TimeReader& times, const Zone& zone)
{
    if (times.zoneless() > 0) {
        addNote(
            QStringLiteral("Times name no zone; they were read as %1 (--zone)").arg(zone.name()));
    }
    if (times.twice() > 0) {
        addNote(QStringLiteral("%1 times fall in the hour that repeats when clocks go back in %2; "
                               "the first was used")
                    .arg(times.twice())
                    .arg(zone.name()));
    }
    if (times.clockless() > 0) {
        addNote(QStringLiteral("%1 dates have no time of day; they were read as midnight")
                    .arg(times.clockless()));
    }
    int strays = 0;
    for (const NameFinder& finder : m_finders) {
        strays += finder.strayCount();
    }
    if (strays > 0) {
        addNote(
            QStringLiteral("%1 names are not in UTF-8; they were read as Windows-1252 (--encoding)")
                .arg(strays));
    }
}

} // namespace detail
} // namespace quorate::metering
