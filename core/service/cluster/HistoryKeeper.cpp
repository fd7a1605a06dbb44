// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/cluster/HistoryKeeper.h"

#include "core/quorum/Service.h"

#include <utility>

namespace quorate::service {

using store::HistoryPoint;

namespace {

constexpr Millis kHistoryShown = std::chrono::hours(24);
constexpr Millis kHistoryInterval = std::chrono::minutes(5); ///< between points without a change
constexpr QLatin1String kUnmonitored("unmonitored");

HistoryPoint gapAfter(TimePoint observedAt)
{
    return {.at = observedAt + Millis(1), .state = kUnmonitored};
}

HistoryPoint repeatedAt(TimePoint at, HistoryPoint point)
{
    point.at = at;
    return point;
}

} // namespace

bool isMonitored(const HistoryPoint& point) { return point.state != kUnmonitored; }

bool hasKnownVoters(const HistoryPoint& point)
{
    return isMonitored(point) && point.state != quorum::toString(quorum::ClusterState::Unknown);
}

HistoryKeeper::HistoryKeeper(store::Activity& store, ClusterId cluster, TimePoint now)
    : m_store(store)
    , m_cluster(std::move(cluster))
{
    // Neither a program that crashed nor version 0.3 has marked where it stopped.
    const auto isOpen = [this] { return !m_points.empty() && isMonitored(m_points.back()); };
    for (const HistoryPoint& point : storedSince(now - kHistoryShown)) {
        if (isOpen() && point.at - m_points.back().at > kHistoryInterval + kUnobservedMax) {
            m_points.push_back(gapAfter(m_points.back().at));
        }
        m_points.push_back(point);
    }
    if (isOpen()) {
        add(gapAfter(m_points.back().at));
    }
}

HistoryKeeper::~HistoryKeeper()
{
    if (m_observedAt) {
        add(gapAfter(*m_observedAt));
    }
}

void HistoryKeeper::observe(const HistoryPoint& point, TimePoint polledAt)
{
    if (m_observedAt && point.at - *m_observedAt > kUnobservedMax) {
        add(gapAfter(*m_observedAt));
        m_observedAt.reset();
        m_wokeAt = point.at;
    }
    if (!m_observedAt && polledAt < m_wokeAt && point.at - m_wokeAt < kUnobservedMax) {
        return; // responses from before the sleep say nothing about the cluster
    }
    if (m_points.empty() || point.at - m_points.back().at >= kHistoryInterval
        || point != repeatedAt(point.at, m_points.back())) {
        add(point);
    }
    m_observedAt = point.at;
}

/// An unreadable history must not stop monitoring; failed writes are reported.
std::vector<HistoryPoint> HistoryKeeper::storedSince(TimePoint since) const
{
    return m_store.history(m_cluster, since).value_or(std::vector<HistoryPoint>());
}

void HistoryKeeper::add(const HistoryPoint& point)
{
    if (m_observedAt) { // another program's gap is none while this one was monitoring
        for (const HistoryPoint& other : storedSince(m_points.back().at)) {
            if (!isMonitored(other) && other.at < point.at) {
                save(repeatedAt(other.at, m_points.back()));
            }
        }
    }
    std::erase_if(m_points,
                  [&](const HistoryPoint& old) { return old.at < point.at - kHistoryShown; });
    m_points.push_back(point);
    save(point);
}

void HistoryKeeper::save(const HistoryPoint& point)
{
    if (const auto kept = m_store.addHistory(m_cluster, point); !kept) {
        qWarning("%s", qUtf8Printable(describe(kept.error()).english()));
    }
}

} // namespace quorate::service
