// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/runner/ClientWatch.h"

#include "core/platform/feature/ClientProbes.h"
#include "core/run/Queries.h"

#include <QPointer>

#include <algorithm>

namespace quorate::service {
namespace {

constexpr Millis kCollectInterval{500};
constexpr int kEmptyAnswersMax = 10;
/// Long, because results queue behind polls, which are slowest while the service hangs.
constexpr Millis kSourcePatience = Seconds(20);
constexpr Millis kJournalInterval = Seconds(10);
constexpr Millis kJournalIntervalPaused = Seconds(60);

} // namespace

void ClientWatch::follow()
{
    if (procedure::createsCluster(m_run.plan.purpose)) {
        return;
    }
    if (m_isTicking) {
        switchTo(bestSource());
    } else if (const auto probes = m_run.platform.offered<platform::ClientProbes>()) {
        m_isTicking = true;
        m_pending.title = (*probes)->title();
        tick();
    }
}

run::ProbeRecord ClientWatch::take()
{
    m_takenAt = m_run.clock.now();
    return std::exchange(m_pending, {.title = m_pending.title});
}

void ClientWatch::tick()
{
    if (!m_source.isEmpty()
        && (m_emptyAnswers >= kEmptyAnswersMax
            || m_run.clock.now() - m_heardAt > kSourcePatience)) {
        m_givenUpAt[m_source] = m_run.clock.now();
        switchTo({});
    }
    switchTo(bestSource());
    collect(m_source, false);
    m_run.scheduler(kCollectInterval, [self = QPointer(this)] {
        if (self && !run::isEnded(self->m_run.state.phase)) {
            self->tick();
            if (self->isDue()) {
                const auto onDue = self->m_run.onDue;
                onDue();
            }
        }
    });
}

void ClientWatch::switchTo(const NodeId& source)
{
    if (source != m_source) {
        collect(std::exchange(m_source, source), true);
        m_heardAt = m_run.clock.now();
        m_emptyAnswers = 0;
        collect(source, false);
    }
}

void ClientWatch::collect(const NodeId& source, bool isLast)
{
    if (source.isEmpty() || (!isLast && !m_asking.insert(source).second)) {
        return;
    }
    using Attempts = std::vector<platform::ClientAttempt>;
    deliver(platform::askOffered<platform::ClientProbes>(
                m_run.platform, [&](auto& probes) { return probes.collect(source, isLast); }),
            this, [this, source](const Result<Attempts>& attempts) {
                m_asking.erase(source);
                ++m_emptyAnswers;
                for (const platform::ClientAttempt& one : attempts.value_or(Attempts{})) {
                    if (!one.hasData) {
                        m_pending.noDataReason = one.reason;
                        continue;
                    }
                    m_pending.add({m_pending.title,
                                   {{one.from, one.until, one.isServed, one.source, one.reason}}});
                    m_heardAt = m_run.clock.now();
                    m_emptyAnswers = 0;
                }
            });
}

NodeId ClientWatch::bestSource() const
{
    const run::RunState& state = m_run.state;
    if (run::isEnded(state.phase) || state.live.overlay
        || m_run.clock.now() < m_run.plan.window.earliestStart) {
        return {};
    }
    if (state.live.snapshot == nullptr) { // waiting for the first polls would leave a gap
        const std::vector<NodeId>& order = m_run.plan.order;
        return order.empty() || state.nodeOut == order.back() ? NodeId() : order.back();
    }
    std::optional<NodeId> next;
    if (state.current >= 0 && state.current < std::ssize(m_run.plan.steps)) {
        next = m_run.plan.steps[static_cast<std::size_t>(state.current)].node;
    }
    const auto rank = [&](const NodeRecord& node) {
        const auto givenUp = m_givenUpAt.find(node.id);
        // In a planned outage every host is worked on, and any of them can tell.
        return std::tuple(state.nodesDown.empty()
                              && (node.id == state.nodeOut || node.id == next
                                  || run::turnOfNode(state, node.id).batchNode == node.id),
                          node.id != m_source, !node.isReachable(),
                          givenUp == m_givenUpAt.end() ? TimePoint() : givenUp->second,
                          !node.last || !node.last->self.service.serving.value_or(false));
    };
    const std::vector<NodeRecord>& nodes = state.live.snapshot->nodes;
    return nodes.empty() ? NodeId() : std::ranges::min_element(nodes, {}, rank)->id;
}

bool ClientWatch::isDue() const
{
    const run::RunState& state = m_run.state;
    if (state.live.overlay) {
        return false;
    }
    if (m_pending.spans.empty()) {
        return state.probe.title.isEmpty()
               || (state.probe.noDataReason.isEmpty() && !m_pending.noDataReason.isEmpty());
    }
    const bool isPaused = state.phase == run::RunPhase::Paused;
    const bool hasFailures = m_pending.longestInterruption() > Millis(0);
    const bool mayStopRun = m_run.plan.interruptionMax > Millis(0) && !isPaused
                            && state.nodesDown.empty() && state.watch.interruption == Millis(0)
                            && hasFailures;
    // Other processes learn from the journal that the service is back.
    const bool wasFailing = !state.probe.spans.empty() && !state.probe.spans.back().isServed;
    return mayStopRun
           || m_run.clock.now() - m_takenAt >= (isPaused && !hasFailures && !wasFailing
                                                    ? kJournalIntervalPaused
                                                    : kJournalInterval);
}

} // namespace quorate::service
