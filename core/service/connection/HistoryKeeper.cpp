// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/connection/HistoryKeeper.h"

#include "core/base/Log.h"
#include "core/quorum/Service.h"

#include <utility>

namespace quorate::service {

using store::HistoryPoint;

namespace {

constexpr Millis kHistoryShown = std::chrono::hours(24);
constexpr QLatin1String kUnmonitored("unmonitored");

HistoryPoint repeatedAt(TimePoint at, HistoryPoint point)
{
    point.at = at;
    return point;
}

} // namespace

HistoryPoint gapAfter(TimePoint observedAt)
{
    return {.at = observedAt + Millis(1), .state = kUnmonitored};
}

bool isMonitored(const HistoryPoint& point) { return point.state != kUnmonitored; }

bool hasKnownVoters(const HistoryPoint& point)
{
    return isMonitored(point) && point.state != quorum::toString(quorum::ClusterState::Unknown);
}

HistoryKeeper::HistoryKeeper(store::Activity& store, ClusterId cluster, TimePoint now)
    : m_store(store)
    , m_cluster(std::move(cluster))
{
    // An unreadable history must not stop monitoring.
    const auto stored =
        store.history(m_cluster, now - kHistoryShown).value_or(std::vector<HistoryPoint>());
    // Neither a program that crashed nor version 0.3 has marked where it stopped.
    const auto isOpen = [this] { return !m_points.empty() && isMonitored(m_points.back()); };
    for (const HistoryPoint& point : stored) {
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

void HistoryKeeper::observe(const HistoryPoint& point, std::optional<TimePoint> polledAt,
                            TimePoint awakeSince)
{
    if (m_observedAt && point.at - *m_observedAt > kUnobservedMax) {
        add(gapAfter(*m_observedAt));
        m_observedAt.reset();
    }
    if (!polledAt) {
        return;
    }
    if (!m_observedAt && *polledAt < awakeSince && point.at - awakeSince < kUnobservedMax) {
        return; // responses from before the sleep say nothing about the cluster
    }
    if (m_points.empty() || point.at - m_points.back().at >= kHistoryInterval
        || point != repeatedAt(point.at, m_points.back())) {
        add(point);
    }
    m_observedAt = point.at;
}

void HistoryKeeper::add(const HistoryPoint& point)
{
    if (m_observedAt) { // another program's gap is none while this one was monitoring
        log::warnIfFailed(m_store.fillHistory(m_cluster, m_points.back(), point.at, kUnmonitored));
    }
    std::erase_if(m_points,
                  [&](const HistoryPoint& old) { return old.at < point.at - kHistoryShown; });
    m_points.push_back(point);
    log::warnIfFailed(m_store.addHistory(m_cluster, point));
}

} // namespace quorate::service
