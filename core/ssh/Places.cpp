// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/ssh/Places.h"

#include <algorithm>

namespace quorate::ssh {
namespace {

/// A run renews its lease more often than this.
constexpr Millis kPreferredFor = std::chrono::minutes(3);
constexpr Millis kLookForPlaceEvery{100};

} // namespace

Places::Places(std::size_t count, std::shared_ptr<const Clock> clock)
    : m_count(count)
    , m_clock(std::move(clock))
{
    m_next.setSingleShot(true);
    connect(&m_next, &QTimer::timeout, this, &Places::admit);
}

void Places::take(QObject* ticket, const QString& cluster, std::function<void()> enter)
{
    connect(ticket, &QObject::destroyed, this, &Places::leave);
    m_waiting.insert(
        isPreferred(cluster) ? std::ranges::find_if(
            m_waiting, [this](const Waiting& each) { return !isPreferred(each.cluster); })
                             : m_waiting.end(),
        {ticket, cluster, std::move(enter)});
    admit();
}

void Places::prefer(const QString& cluster)
{
    const bool isNew = !isPreferred(cluster);
    m_preferredUntil[cluster] = m_clock->now() + kPreferredFor;
    if (isNew && !m_waiting.empty()) {
        std::ranges::stable_partition(
            m_waiting, [this](const Waiting& each) { return isPreferred(each.cluster); });
        m_next.start(0);
    }
}

bool Places::isPreferred(const QString& cluster) const
{
    const auto found = m_preferredUntil.find(cluster);
    return found != m_preferredUntil.end() && m_clock->now() < found->second;
}

void Places::admit()
{
    const TimePoint now = m_clock->now();
    if (m_takenAt.size() >= m_count && !m_clock->isOverloaded()) {
        std::erase_if(m_takenAt, [now](const auto& each) { return now - each.second >= kKeptMax; });
    }
    while (!m_waiting.empty()
           && m_takenAt.size() < (isPreferred(m_waiting.front().cluster) ? 2 : 1) * m_count) {
        const Waiting next = std::move(m_waiting.front());
        m_waiting.pop_front();
        m_takenAt[next.ticket] = now;
        next.enter();
    }
    if (!m_waiting.empty() && !m_next.isActive()) {
        m_next.start(kLookForPlaceEvery);
    }
}

void Places::leave(const QObject* ticket)
{
    if (m_takenAt.erase(ticket) > 0) {
        if (!m_waiting.empty()) {
            m_next.start(0); // not from within a destructor
        }
    } else if (const auto found = std::ranges::find(m_waiting, ticket, &Waiting::ticket);
               found != m_waiting.end()) {
        const Waiting gone = std::move(*found); // its end may cancel others who wait
        m_waiting.erase(found);
    }
}

} // namespace quorate::ssh
