// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/runner/RunPolls.h"

#include "core/domain/ClusterSize.h"
#include "core/run/Queries.h"
#include "core/service/runner/Pace.h"

namespace quorate::service {

RunPolls::RunPolls(Options options, const std::vector<NodeRecord>& nodes)
    : m_run(std::move(options))
{
    for (const NodeRecord& node : nodes) {
        m_polls.push_back({.record = node});
    }
}

void RunPolls::forget()
{
    m_hasNews = false;
    for (NodePoll& poll : m_polls) {
        const NodeRecord& known = poll.record;
        poll = {.record = {.id = known.id, .name = known.name, .address = known.address}};
    }
}

SnapshotPtr RunPolls::snapshot() const
{
    auto made = std::make_shared<ClusterSnapshot>();
    made->identity = m_run.plan.cluster;
    made->takenAt = m_run.clock.now();
    for (const NodePoll& poll : m_polls) {
        made->nodes.push_back(poll.record);
    }
    return made;
}

void RunPolls::pollNow()
{
    const bool sharesPoll = run::sharesPoll(m_run.state);
    if (sharesPoll) {
        m_run.scheduler(Millis(0), [this] { m_run.onObserved(snapshot()); });
    }
    for (std::size_t index = 0; index < m_polls.size(); ++index) {
        if (const NodePoll& poll = m_polls[index];
            poll.askedAt
            && ((sharesPoll && *poll.askedAt >= m_run.state.stageSince)
                || !needsFreshPoll(m_run.plan, m_run.state, poll.record.id, *poll.askedAt))) {
            continue;
        }
        m_polls[index].isAwaited = true;
        if (m_polls[index].asking) {
            m_polls[index].askAgain = true; // the request in flight is too old for this effect
        } else {
            ask(index);
        }
    }
}

void RunPolls::schedule()
{
    const Bystanders bystanders(m_run.plan, m_run.state);
    for (std::size_t index = 0; index < m_polls.size(); ++index) {
        NodePoll& poll = m_polls[index];
        if (!poll.answeredAt) {
            continue;
        }
        const TimePoint due =
            std::max(nextPollAt(m_run.plan, m_run.state, poll.record, *poll.answeredAt),
                     bystanders.restsUntil(poll.record));
        if (std::exchange(poll.dueAt, due) == due) {
            continue;
        }
        m_run.scheduler(std::max(Millis(0), due - m_run.clock.now()),
                        [this, index, round = ++poll.round] {
                            if (m_polls[index].round == round && !run::isEnded(m_run.state.phase)) {
                                ask(index);
                            }
                        });
    }
}

void RunPolls::ask(std::size_t index)
{
    NodePoll& poll = m_polls[index];
    ++poll.round;
    poll.answeredAt = poll.dueAt = std::nullopt;
    poll.askedAt = m_run.clock.now();
    poll.asking = true;
    poll.askAgain = false;
    m_run.observe(poll.record.id,
                  [this, index, askedAt = m_run.clock.now()](Result<Observation> answer) {
                      answered(index, askedAt, std::move(answer));
                  });
}

void RunPolls::answered(std::size_t index, TimePoint askedAt, Result<Observation> answer)
{
    NodePoll& poll = m_polls[index];
    poll.asking = false;
    poll.record.attemptedAt = askedAt;
    if (answer) {
        poll.record.last = *std::move(answer);
        poll.record.error.reset();
        poll.record.failingSince.reset();
    } else {
        poll.record.error = std::move(answer).error();
        poll.record.failingSince = poll.record.failingSince.value_or(askedAt);
    }
    if (run::isEnded(m_run.state.phase)) {
        return;
    }
    if (poll.askAgain) {
        ask(index);
    } else {
        poll.answeredAt = m_run.clock.now();
    }
    const bool endsWait = !poll.asking && std::exchange(poll.isAwaited, false)
                          && std::ranges::none_of(m_polls, &NodePoll::isAwaited);
    if (endsWait || !isLargeCluster(m_polls.size())) {
        report();
    } else {
        reportSoon();
    }
}

void RunPolls::report()
{
    m_hasNews = false;
    schedule();
    m_run.onObserved(snapshot());
}

void RunPolls::reportSoon()
{
    if (std::exchange(m_hasNews, true)) {
        return;
    }
    m_run.scheduler(collectingTime(m_polls.size()), [this] {
        if (m_hasNews && !run::isEnded(m_run.state.phase)) {
            report();
        }
    });
}

} // namespace quorate::service
