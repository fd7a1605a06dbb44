// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/store/UsageImport.h"

namespace quorate::store {

using metering::kDayMs;
using metering::kNever;
using metering::Names;
using metering::Sessions;
using metering::Span;

namespace {

/// Maps a reading's name ids to the store's ids. New names are appended to `table`.
std::vector<quint32> numbersIn(metering::NameTable& table, const metering::NameTable& from,
                               const QString& cluster)
{
    metering::NameFinder finder(table);
    std::vector<quint32> numbers(from.size());
    for (quint32 id = 0; id < from.size(); ++id) {
        const bool isOfCluster = !cluster.isEmpty() && id != 0;
        numbers[id] =
            isOfCluster
                ? finder.idOf(metering::PoolKey{from.text(id), cluster}.text().toStdString())
                : finder.idOf(from.utf8(id));
    }
    return numbers;
}

} // namespace

/// A reading, and the mapping from its ids to the store's.
struct UsageImport::Import {
    const metering::Reading& reading;
    Names names;
    std::array<int, metering::kFieldsMax> fields{};
    std::array<std::vector<quint32>, metering::kFieldsMax> numbers{};
    bool isSame = true;                       ///< the ids need no translation
    qint64 sumsUntil = 0;                     ///< sessions that ended earlier are skipped
    bool isMixed = false;                     ///< its pools may be merged with other clusters'
    std::map<quint32, quint32> formerPools{}; ///< if so: merged pool id → new pool id

    [[nodiscard]] Sessions translated(const Sessions& sessions) const
    {
        if (isSame) {
            return sessions;
        }
        Sessions result(sessions.base());
        for (std::size_t at = 0; at < sessions.size(); ++at) {
            const metering::Session from = sessions.at(at);
            metering::Session to{.start = from.start, .end = from.end};
            for (std::size_t field = 0; field < fields.size(); ++field) {
                if (from.names[field] != 0) {
                    to.names[std::size_t(fields[field])] = numbers[field][from.names[field]];
                }
            }
            result.append(to);
        }
        return result;
    }

    /// False when there are too many attributes.
    [[nodiscard]] bool learn()
    {
        const Names& from = reading.names;
        for (int field = 0; field < from.fieldCount(); ++field) {
            int own = field < metering::field::Own ? field : names.fieldCalled(from.nameOf(field));
            if (own < 0) {
                names.attributes.append(from.nameOf(field));
                own = names.fieldCount() - 1;
            }
            if (own >= metering::kFieldsMax) {
                return false;
            }
            fields[std::size_t(field)] = own;
            auto& known = numbers[std::size_t(field)];
            known = numbersIn(names.tables[std::size_t(own)], from.tables[std::size_t(field)],
                              field == metering::field::Pool ? reading.cluster : QString());
            isSame = isSame && own == field;
            for (quint32 id = 0; isSame && id < known.size(); ++id) {
                isSame = known[id] == id;
            }
        }
        if (isMixed) {
            findFormerPools();
        }
        return true;
    }

    void findFormerPools()
    {
        const metering::NameTable& pools = names.tables[metering::field::Pool];
        for (const quint32 now : numbers[metering::field::Pool]) {
            const QString name = metering::PoolKey::from(pools.text(now)).name;
            for (quint32 id = 1; now != 0 && id < pools.size(); ++id) {
                if (id != now && metering::PoolKey::from(pools.text(id)).name == name) {
                    formerPools[id] = now;
                }
            }
        }
    }
};

Result<UsageAdded> UsageImport::add(const metering::Reading& reading)
{
    UsageAdded added;
    auto done = m_database.inTransaction([&]() -> Result<void> {
        if (const auto admitted = m_sources.admit(reading); !admitted || !*admitted) {
            return admitted.map([](bool) {});
        }
        const auto openBefore =
            reading.seenAt ? m_days.daysInUse(kNever, kNever) : metering::Days();
        auto known = openBefore ? m_names.names() : fail(openBefore.error());
        if (!known) {
            return fail(std::move(known).error());
        }
        std::vector<quint32> before;
        for (const metering::NameTable& table : known->tables) {
            before.push_back(table.size());
        }
        before.push_back(quint32(known->attributes.size()));
        const auto until = m_sums.sumsUntil();
        const auto mixed =
            until ? m_sources.isMixed(reading.cluster) : Result<bool>(fail(until.error()));
        auto written =
            mixed ? m_sources.keepCluster(*known, reading) : Result<void>(fail(mixed.error()));
        if (!written) {
            return written;
        }
        Import import{.reading = reading,
                      .names = *std::move(known),
                      .sumsUntil = *until,
                      .isMixed = *mixed && !reading.cluster.isEmpty()};
        if (!import.learn()) {
            return fail(ErrorKind::Validation, QStringLiteral("too-many-attributes"),
                        QStringLiteral("Sessions have at most %1 attributes")
                            .arg(metering::kFieldsMax - metering::field::Own),
                        QStringLiteral("Leave a --column out"));
        }
        written = m_names.addNames(import.names, before);
        written =
            written ? takeReturns(import.translated(reading.returns), added.sessions) : written;
        written = written ? addDays(import, UsageKind::Sessions, added) : written;
        written = written && (reading.seenAt || reading.isPoolList)
                      ? closeGone(import, *openBefore, added.sessions)
                      : written;
        written = written ? addDays(import, UsageKind::Denials, added) : written;
        for (metering::PoolSize size : reading.pools) {
            size.pool = metering::PoolKey{size.pool, reading.cluster}.text();
            written = written ? m_pools.setPool(size) : written;
        }
        for (metering::PoolTerms terms : reading.terms) {
            terms.pool = metering::PoolKey{terms.pool, reading.cluster}.text();
            written = written && !terms.isEmpty() ? m_pools.setTerms(terms) : written;
        }
        written = written ? m_sources.addSpan(reading) : written;
        written = written ? m_sources.keepColumns(reading) : written;
        return written && added.late > 0 ? m_names.forgetNames() : written;
    });
    return done ? Result<UsageAdded>(added) : fail(std::move(done).error());
}

/// After log rotation, a log may return licences that were checked out in the previous one.
Result<void> UsageImport::takeReturns(const Sessions& returns, metering::MergeCounts& counts)
{
    if (returns.size() == 0) {
        return {};
    }
    Span all{kNever, 0};
    for (std::size_t at = 0; at < returns.size(); ++at) {
        all = {std::min(all.from, returns.start(at)), std::max(all.until, returns.start(at))};
    }
    const auto days = m_days.daysInUse(all.from, all.until);
    if (!days) {
        return fail(days.error());
    }
    Result<void> written;
    for (const auto& [number, sessions] : metering::returned(*days, returns, counts)) {
        written = written ? m_days.writeDay(UsageKind::Sessions, number, sessions) : written;
    }
    return written;
}

Result<void> UsageImport::addDays(const Import& import, UsageKind kind, UsageAdded& added)
{
    const bool isOfSessions = kind == UsageKind::Sessions;
    const auto& days = isOfSessions ? import.reading.sessions : import.reading.denials;
    metering::MergeCounts& counts = isOfSessions ? added.sessions : added.denials;
    for (const auto& [dayNumber, incoming] : days) {
        const auto stored = m_days.day(kind, dayNumber);
        if (!stored) {
            return fail(stored.error());
        }
        metering::MergeCounts of;
        const bool isReduced = dayNumber * kDayMs < import.sumsUntil;
        const Sessions fresh =
            isReduced ? metering::endingAfter(incoming, import.sumsUntil) : incoming;
        const Sessions news = import.translated(fresh);
        const auto moved = metering::moved(*stored, news, import.formerPools);
        Sessions all = metering::merged(moved ? *moved : *stored, news, of);
        if (isReduced) { // a session kept only because it was open is dropped once it ends
            metering::MergeCounts old;
            all = metering::endingAfter(metering::merged(all, import.translated(incoming), old),
                                        import.sumsUntil);
            of.ended += old.ended;
        }
        added.late += qint64(incoming.size() - fresh.size());
        counts += of;
        if (!moved && of.added == 0 && of.ended == 0) {
            continue;
        }
        if (auto written = m_days.writeDay(kind, dayNumber, all); !written) {
            return written;
        }
    }
    return {};
}

/// Ends the open sessions that are missing from a complete list of current use.
Result<void> UsageImport::closeGone(const Import& import, const metering::Days& openBefore,
                                    metering::MergeCounts& counts)
{
    // A cluster is not always watched, so missing sessions end at the cluster's last report.
    const bool isOfPools = import.reading.isPoolList;
    const int field = isOfPools ? metering::field::Pool : metering::field::Product;
    const auto seenAt = isOfPools ? m_sources.toldUntil(import.reading.cluster)
                                  : m_sources.newestList(import.reading);
    if (!seenAt) {
        return fail(seenAt.error());
    }
    const std::vector<quint32>& numbers = import.numbers[std::size_t(field)];
    std::vector<bool> listed(import.names.tables[std::size_t(field)].size());
    for (std::size_t id = 1; id < numbers.size(); ++id) {
        listed[numbers[id]] = true;
    }
    const auto open = m_days.daysInUse(kNever, kNever);
    if (!open) {
        return fail(open.error());
    }
    // An out-of-order list ends no stored session. Sessions that only it has end at the time of the
    // newer list.
    const bool isLate = !isOfPools && *seenAt > *import.reading.seenAt;
    const metering::Days& staying = isLate ? openBefore : import.reading.sessions;
    const metering::UseList list{*seenAt, field, listed,
                                 import.reading.server.isEmpty()
                                     ? std::vector<quint32>()
                                     : import.numbers[metering::field::Host]};
    for (const auto& [dayNumber, stored] : *open) {
        const auto now = staying.find(dayNumber);
        metering::MergeCounts of;
        const Sessions left = metering::closed(stored,
                                               now == staying.end() ? Sessions(dayNumber * kDayMs)
                                               : isLate             ? now->second
                                                        : import.translated(now->second),
                                               list, of);
        counts += of;
        auto written =
            of.ended > 0 ? m_days.writeDay(UsageKind::Sessions, dayNumber, left) : Result<void>();
        if (!written) {
            return written;
        }
    }
    return {};
}

} // namespace quorate::store
