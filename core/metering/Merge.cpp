// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/metering/Merge.h"

#include <algorithm>
#include <numeric>
#include <set>

namespace quorate::metering {
namespace {

std::strong_ordering byIdentity(const Session& a, const Session& b)
{
    const auto order = a.start <=> b.start;
    return order != 0 ? order : a.names <=> b.names;
}

bool isBefore(const Session& a, const Session& b)
{
    const auto order = byIdentity(a, b);
    return order != 0 ? order < 0 : a.end < b.end;
}

using Identity = std::array<quint32, kFieldsMax + 2>; ///< with the start in two halves

Identity identityOf(const Session& session)
{
    Identity key{quint32(session.start >> 32), quint32(session.start)};
    std::ranges::copy(session.names, key.begin() + 2);
    return key;
}

std::set<Identity> identitiesOf(const Sessions& sessions)
{
    std::set<Identity> all;
    for (std::size_t at = 0; at < sessions.size(); ++at) {
        all.insert(identityOf(sessions.at(at)));
    }
    return all;
}

/// Iterates over sorted sessions in groups that differ only in their end.
class EndGroups {
public:
    explicit EndGroups(const Sessions& sessions)
        : m_sessions(sessions)
    {
        next();
    }
    [[nodiscard]] bool atEnd() const { return m_ends.empty(); }
    [[nodiscard]] const Session& first() const { return m_first; }
    [[nodiscard]] std::vector<qint64>& ends() { return m_ends; } ///< sorted
    void next()
    {
        m_ends.clear();
        while (m_at < m_sessions.size()) {
            const Session session = m_sessions.at(m_at);
            if (m_ends.empty()) {
                m_first = session;
            } else if (byIdentity(m_first, session) != 0) {
                break;
            }
            m_ends.push_back(session.end);
            ++m_at;
        }
    }

private:
    const Sessions& m_sessions;
    std::size_t m_at = 0;
    Session m_first{};
    std::vector<qint64> m_ends;
};

bool hasTwins(const Sessions& sorted)
{
    for (std::size_t at = 1; at < sorted.size(); ++at) {
        if (sorted.start(at) == sorted.start(at - 1)
            && byIdentity(sorted.at(at), sorted.at(at - 1)) == 0) {
            return true;
        }
    }
    return false;
}

/// The ends of one session, or of several that began in the same moment.
std::vector<qint64> mergedEnds(const std::vector<qint64>& stored, std::vector<qint64> incoming,
                               MergeCounts& counts)
{
    const auto given = qint64(incoming.size());
    incoming.erase(std::unique(incoming.begin(), incoming.end()), incoming.end());
    std::vector<qint64> news;
    std::ranges::set_difference(incoming, stored, std::back_inserter(news));
    std::vector<qint64> before; // stored ends that are not in the file
    std::ranges::set_difference(stored, incoming, std::back_inserter(before));
    std::vector<qint64> ends = stored;
    const bool opensAgain = !news.empty() && news.back() == kNever && !before.empty();
    if (opensAgain) { // an older file: the session has ended since
        news.pop_back();
    }
    if (!news.empty() && !before.empty() && before.back() == kNever) {
        ends.pop_back();
        ++counts.ended;
        --counts.added;
    }
    counts.added += qint64(news.size());
    counts.known += given - qint64(news.size());
    ends.insert(ends.end(), news.begin(), news.end());
    std::ranges::sort(ends);
    return ends;
}

} // namespace

MergeCounts& MergeCounts::operator+=(const MergeCounts& other)
{
    added += other.added;
    known += other.known;
    ended += other.ended;
    return *this;
}

Sessions sorted(const Sessions& sessions)
{
    std::vector<quint32> order(sessions.size());
    std::iota(order.begin(), order.end(), 0);
    const auto isEarlier = [&sessions](quint32 a, quint32 b) {
        const qint64 startA = sessions.start(a);
        const qint64 startB = sessions.start(b);
        return startA != startB ? startA < startB : isBefore(sessions.at(a), sessions.at(b));
    };
    if (std::ranges::is_sorted(order, isEarlier)) {
        return sessions;
    }
    std::ranges::sort(order, isEarlier);
    Sessions result(sessions.base());
    for (const quint32 at : order) {
        result.append(sessions.at(at));
    }
    return result;
}

Sessions endingAfter(const Sessions& sessions, qint64 time)
{
    Sessions result(sessions.base());
    for (std::size_t at = 0; at < sessions.size(); ++at) {
        if (sessions.end(at) > time) {
            result.append(sessions.at(at));
        }
    }
    return result;
}

Sessions merged(const Sessions& stored, const Sessions& incoming, MergeCounts& counts)
{
    Sessions fresh = sorted(incoming);
    if (stored.size() == 0 && !hasTwins(fresh)) {
        counts.added += qint64(fresh.size());
        return fresh;
    }
    Sessions result(stored.base());
    const auto put = [&result](Session session, const std::vector<qint64>& ends) {
        for (const qint64 end : ends) {
            session.end = end;
            result.append(session);
        }
    };
    EndGroups old(stored);
    EndGroups now(fresh);
    while (!old.atEnd() || !now.atEnd()) {
        const auto order = old.atEnd()   ? std::strong_ordering::greater
                           : now.atEnd() ? std::strong_ordering::less
                                         : byIdentity(old.first(), now.first());
        if (order < 0) {
            put(old.first(), old.ends());
            old.next();
            continue;
        }
        const bool isKnown = order == 0;
        put(now.first(),
            mergedEnds(isKnown ? old.ends() : std::vector<qint64>(), now.ends(), counts));
        now.next();
        if (isKnown) {
            old.next();
        }
    }
    return result;
}

std::optional<Sessions> moved(const Sessions& stored, const Sessions& incoming,
                              const std::map<quint32, quint32>& pools)
{
    if (pools.empty()) {
        return std::nullopt;
    }
    const std::set<Identity> again = identitiesOf(incoming);
    Sessions result(stored.base());
    bool isAny = false;
    for (std::size_t at = 0; at < stored.size(); ++at) {
        Session session = stored.at(at);
        const auto found = pools.find(session.names[field::Pool]);
        if (found != pools.end()) {
            Session now = session;
            now.names[field::Pool] = found->second;
            if (again.contains(identityOf(now))) {
                session = now;
                isAny = true;
            }
        }
        result.append(session);
    }
    return isAny ? std::optional(sorted(result)) : std::nullopt;
}

std::map<qint64, Sessions> returned(const std::map<qint64, Sessions>& days, const Sessions& returns,
                                    MergeCounts& counts)
{
    const auto holderOf = [](const Sessions& of, std::size_t at) {
        return std::array{of.name(field::User, at), of.name(field::Machine, at),
                          of.name(field::Product, at)};
    };
    std::map<std::array<quint32, 3>, std::multiset<qint64>> left;
    for (std::size_t at = 0; at < returns.size(); ++at) {
        left[holderOf(returns, at)].insert(returns.start(at));
    }
    for (const auto& [number, day] : days) {
        for (std::size_t at = 0; at < day.size(); ++at) {
            left[holderOf(day, at)].extract(day.end(at));
        }
    }
    std::map<qint64, Sessions> changed;
    for (const auto& [number, day] : days) {
        const qint64 before = counts.ended;
        Sessions result(day.base());
        for (std::size_t at = 0; at < day.size(); ++at) {
            Session session = day.at(at);
            auto& times = left[holderOf(day, at)];
            if (const auto next = times.upper_bound(session.start);
                session.end == kNever && next != times.end()) {
                session.end = times.extract(next).value();
                ++counts.ended;
            }
            result.append(session);
        }
        if (counts.ended > before) {
            changed.emplace(number, sorted(result));
        }
    }
    return changed;
}

Sessions closed(const Sessions& stored, const Sessions& incoming, const UseList& list,
                MergeCounts& counts)
{
    const std::set<Identity> open = identitiesOf(incoming);
    Sessions result(stored.base());
    for (std::size_t at = 0; at < stored.size(); ++at) {
        Session session = stored.at(at);
        const quint32 name = session.names[std::size_t(list.field)];
        const bool isListed =
            list.hosts.empty() || std::ranges::count(list.hosts, session.names[field::Host]) > 0;
        if (isListed && session.end == kNever && session.start <= list.seenAt
            && name < list.names.size() && list.names[name]
            && !open.contains(identityOf(session))) {
            session.end = list.seenAt;
            ++counts.ended;
            if (result.size() > 0 && byIdentity(result.at(result.size() - 1), session) == 0) {
                continue; // its end is known
            }
        }
        result.append(session);
    }
    return result;
}

} // namespace quorate::metering
