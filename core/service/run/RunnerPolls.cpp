// SPDX-License-Identifier: GPL-3.0-or-later
// How a run polls its nodes.
#include "core/run/detail/StepStart.h"
#include "core/service/run/Pace.h"
#include "core/service/run/Runner.h"

#include <algorithm>

namespace quorate::service {

SnapshotPtr Runner::snapshot() const
{
    auto made = std::make_shared<ClusterSnapshot>();
    made->identity = m_plan.cluster;
    made->takenAt = m_clock.now();
    for (const NodePoll& poll : m_polls) {
        made->nodes.push_back(poll.record);
    }
    return made;
}

void Runner::start(const run::effect::LookNow&)
{
    const bool sharesPoll = run::detail::sharesPoll(m_state);
    if (sharesPoll) {
        later(Millis(0), [this] { feed(run::event::Observed{snapshot()}); });
    }
    for (std::size_t index = 0; index < m_polls.size(); ++index) {
        if (const NodePoll& poll = m_polls[index];
            poll.askedAt
            && ((sharesPoll && *poll.askedAt >= m_state.stageSince)
                || !needsFreshPoll(m_plan, m_state, poll.record.id))) {
            continue;
        }
        if (m_polls[index].asking) {
            m_polls[index].askAgain = true; // the request in flight is too old for this effect
        } else {
            ask(index);
        }
    }
}

void Runner::schedulePolls()
{
    for (std::size_t index = 0; index < m_polls.size(); ++index) {
        NodePoll& poll = m_polls[index];
        if (!poll.answeredAt) {
            continue;
        }
        const TimePoint due = nextPollAt(m_plan, m_state, poll.record, *poll.answeredAt);
        if (std::exchange(poll.dueAt, due) == due) {
            continue;
        }
        later(std::max(Millis(0), due - m_clock.now()), [this, index, round = ++poll.round] {
            if (m_polls[index].round == round && !run::isEnded(m_state.phase)) {
                ask(index);
            }
        });
    }
}

void Runner::ask(std::size_t index)
{
    NodePoll& poll = m_polls[index];
    ++poll.round;
    poll.answeredAt = poll.dueAt = std::nullopt;
    poll.askedAt = m_clock.now();
    poll.asking = true;
    poll.askAgain = false;
    whenAnswered(m_platform.observe(poll.record.id, m_stop.get_token()),
                 [this, index, askedAt = m_clock.now()](Result<Observation> answer) {
                     answered(index, askedAt, std::move(answer));
                 });
}

void Runner::answered(std::size_t index, TimePoint askedAt, Result<Observation> answer)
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
    if (run::isEnded(m_state.phase)) {
        return;
    }
    if (poll.askAgain) {
        ask(index);
    } else {
        poll.answeredAt = m_clock.now();
        schedulePolls();
    }
    feed(run::event::Observed{snapshot()});
}

} // namespace quorate::service
