// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/connection/NodePolls.h"

#include "core/base/Log.h"
#include "core/domain/ClusterSize.h"
#include "core/platform/PollRest.h"
#include "core/quorum/Quorum.h"

#include <algorithm>

namespace quorate::service {
namespace {

/// A response is imminent if a poll is due, or has started, within this time. Our own choice.
constexpr Millis kSoon{500};
/// Timers with at least this interval fire together, on whole seconds (ADR 11).
constexpr Millis kWakeTogether = Seconds(1);
/// A request this recent is not repeated: callers of pollAll share it. Our own choice.
constexpr Millis kJoinMax{100};
/// The response timeout is split into this many parts, to detect a stall of this process: the
/// response may have arrived but not been read. Our own choice.
constexpr int kLimitParts = 5;
/// A poll's commands get 0.4% of a core. The rest of 1% is for sshd, the service and the pulses.
constexpr int kIntervalPerCost = 250;
/// An outage that no pulse notices, such as a partition, must still show within 30 s.
constexpr Millis kCalmIntervalMax = Seconds(20);
/// While another node is in trouble. A pulse does not notice that a node takes over a role.
constexpr Millis kBesideTroubleMax = Seconds(10);
/// For a node in trouble, or if a pulse would miss a stopped service. Two polls fit into 10 s.
constexpr Millis kWaryIntervalMax = Seconds(6);

bool isTroubled(const NodeSelf& self)
{
    return self.state != NodeState::Ready || !self.service.serving.value_or(true)
           || std::ranges::any_of(self.service.problems, &ReportedProblem::isOutage);
}

/// Leaves out figures and texts, which change all the time on a busy node.
auto standingOf(const NodeSelf& self)
{
    return std::tuple(self.state, self.leader, self.bootId, self.roles, self.owns, self.services,
                      self.service.serving, self.service.canTakeOver, self.service.peers,
                      self.service.problems.size());
}

Error noAnswerError(const NodeRecord& record, Millis limit)
{
    Error error = makeError(ErrorKind::Timeout, QStringLiteral("no-answer"),
                            Text::tr("%1 did not respond within %2 s")
                                .arg(record.name)
                                .arg(QString::number(double(limit.count()) / 1000.0)),
                            Text::tr("Check the node and the network connection to it"));
    error.endpoint = record.address;
    return error;
}

} // namespace

NodePolls::NodePolls(platform::Platform& platform, const Clock& clock,
                     const std::vector<ClusterFileNode>& nodes, Limits limits, QObject* parent)
    : QObject(parent)
    , m_platform(platform)
    , m_clock(clock)
    , m_limits(std::move(limits))
    , m_awakeSince(clock.awakeSince())
    , m_createdAt(clock.now())
    , m_polls(nodes.size())
{
    for (std::size_t index = 0; index < nodes.size(); ++index) {
        NodeRecord record;
        record.id = nodes[index].id;
        record.name = nodes[index].name;
        record.address = addressText(nodes[index].address);
        m_records.push_back(std::move(record));

        Poll& poll = m_polls[index];
        poll.next = new QTimer(this);
        poll.next->setSingleShot(true);
        connect(poll.next, &QTimer::timeout, this, [this, index] {
            if (!noticeGap()) {
                ask(index);
            }
        });
        poll.limit = new QTimer(this);
        poll.limit->setSingleShot(true);
        connect(poll.limit, &QTimer::timeout, this, [this, index] { onPartOver(index); });
    }
    joinCrowd(true);
    m_beat.setInterval(std::max(m_limits.foreground, routinePollInterval(nodes.size()) / 2));
    m_beat.setTimerType(interval() >= kWakeTogether ? Qt::VeryCoarseTimer : Qt::PreciseTimer);
    connect(&m_beat, &QTimer::timeout, this, &NodePolls::beat);
    if (m_limits.first > m_limits.answer) {
        QTimer::singleShot(m_limits.namedAfter, this, &NodePolls::sayWaiting);
    }
}

NodePolls::~NodePolls()
{
    if (m_foreground) {
        joinCrowd(false);
    }
    for (Poll& poll : m_polls) {
        poll.stop.request_stop();
    }
    if (m_isWaitNamed) {
        Q_EMIT waiting({});
    }
    for (const Waiter& waiter : m_waiters) {
        waiter.resolver.resolve(fail(cancelledError()));
    }
}

void NodePolls::start()
{
    m_started = true;
    for (std::size_t index = 0; index < m_polls.size(); ++index) {
        ask(index);
    }
}

void NodePolls::setForeground(bool foreground)
{
    if (m_foreground == foreground) {
        return;
    }
    m_foreground = foreground;
    joinCrowd(foreground);
    if (!m_started) {
        return;
    }
    for (std::size_t index = 0; index < m_polls.size(); ++index) {
        if (!m_polls[index].isUnderWay() && !m_polls[index].resting) {
            scheduleNext(index);
        }
    }
}

void NodePolls::joinCrowd(bool joins)
{
    if (std::size_t* crowd = m_limits.crowd) {
        *crowd = joins ? *crowd + m_polls.size() : *crowd - m_polls.size();
    }
}

std::vector<NodeRecord> NodePolls::shownRecords() const
{
    std::vector<NodeRecord> shown = m_records;
    if (!m_clock.isOverloaded()) {
        return shown;
    }
    const Millis freshFor = quorum::Policy{}.freshnessMax;
    for (NodeRecord& record : shown) {
        const TimePoint staleAt = (record.last ? record.heardAt() : m_createdAt) + freshFor;
        if (!record.error && m_clock.now() > staleAt) {
            record.error = overloadError();
            record.failingSince = staleAt;
        }
    }
    return shown;
}

bool NodePolls::isEveryNodeTried() const
{
    return std::ranges::all_of(
        m_records, [](const NodeRecord& record) { return record.attemptedAt.has_value(); });
}

bool NodePolls::isAnyReachable() const
{
    return std::ranges::any_of(m_records, &NodeRecord::isReachable);
}

bool NodePolls::isAnyUnderWay() const { return std::ranges::any_of(m_polls, &Poll::isUnderWay); }

bool NodePolls::isAnswerNear() const
{
    const TimePoint now = m_clock.now();
    return std::ranges::any_of(m_polls, [now](const Poll& poll) {
        return poll.isUnderWay() ? now - poll.startedAt < kSoon
                                 : poll.next->isActive() && poll.dueAt - now < kSoon;
    });
}

/// After a gap, polls every node again, moves the waiters to the new polls, and returns true.
bool NodePolls::noticeGap()
{
    const TimePoint awakeSince = m_clock.awakeSince();
    if (awakeSince == m_awakeSince) {
        return false;
    }
    m_awakeSince = awakeSince;
    for (std::size_t index = 0; index < m_polls.size(); ++index) {
        ask(index);
        for (Waiter& waiter : m_waiters) {
            waiter.generations[index] = m_polls[index].generation;
        }
    }
    return true;
}

Async<bool> NodePolls::pollAll()
{
    noticeGap();
    Waiter waiter;
    const TimePoint now = m_clock.now();
    for (std::size_t index = 0; index < m_polls.size(); ++index) {
        const Poll& poll = m_polls[index];
        // A first poll of a host spends its time signing in, and nothing can have been done since.
        const bool isFirstOfHost = m_limits.rests && poll.answered == 0;
        if (!poll.isUnderWay() || (now - poll.startedAt > kJoinMax && !isFirstOfHost)) {
            ask(index);
        }
        waiter.generations.push_back(poll.generation);
    }
    Async<bool> future = waiter.resolver.future();
    m_waiters.push_back(std::move(waiter));
    answerWaiters();
    return future;
}

void NodePolls::adopt(const Observation& seen, TimePoint askedAt)
{
    const auto index =
        std::size_t(std::ranges::find(m_records, seen.node, &NodeRecord::id) - m_records.begin());
    if (!m_started || index == m_polls.size() || noticeGap()) {
        return;
    }
    if (Poll& poll = m_polls[index]; !poll.isUnderWay() && askedAt >= poll.startedAt) {
        poll.startedAt = askedAt;
        poll.isAdopted = true;
        apply(index, seen);
    }
}

Millis NodePolls::interval() const
{
    return m_foreground ? m_limits.foreground : m_limits.background;
}

Millis NodePolls::intervalInCrowd() const
{
    const bool hasCompany = m_limits.crowd != nullptr && *m_limits.crowd > m_polls.size();
    return hasCompany ? std::max(interval(), routinePollInterval(*m_limits.crowd)) : interval();
}

void NodePolls::ask(std::size_t index)
{
    Poll& poll = m_polls[index];
    poll.stop.request_stop(); // an older request's response is no longer useful
    poll.stop = std::stop_source();
    const int generation = ++poll.generation;
    poll.startedAt = m_clock.now();
    poll.next->stop();
    poll.signedInLate = false;
    poll.isAdopted = false;
    poll.resting.reset();
    poll.fairness.start(m_clock);
    startLimit(poll);
    deliver(m_platform.observe(m_records[index].id, poll.stop.get_token()), this,
            [this, index, generation](Result<Observation> answer) {
                onAnswer(index, generation, std::move(answer));
            });
}

void NodePolls::onAnswer(std::size_t index, int generation, Result<Observation> answer)
{
    const Poll& poll = m_polls[index];
    if (noticeGap() || generation != poll.generation || !poll.isUnderWay()) {
        return;
    }
    apply(index, std::move(answer));
}

Millis NodePolls::limitOf(const Poll& poll) const
{
    return poll.answered == 0 ? std::max(m_limits.first, m_limits.answer) : m_limits.answer;
}

void NodePolls::sayWaiting()
{
    QStringList names;
    for (std::size_t index = 0; index < m_polls.size(); ++index) {
        if (m_polls[index].answered == 0 && m_polls[index].isUnderWay()) {
            names.append(m_records[index].name);
        }
    }
    if (std::exchange(m_isWaitNamed, !names.isEmpty()) != !names.isEmpty()) {
        Q_EMIT waiting(
            names.isEmpty()
                ? Text()
                : Text::tr("Waiting for the first response from %1…").arg(nodeList(names)));
    }
}

void NodePolls::startLimit(Poll& poll)
{
    poll.partsLeft = kLimitParts;
    startPart(poll);
}

void NodePolls::startPart(Poll& poll)
{
    poll.partSince = m_clock.now();
    poll.limit->start(limitOf(poll) / kLimitParts);
}

/// Our own delays do not count against the node. Its timeout starts once we can send the request,
/// and excludes time in which this process was stalled, or the poll waited for its turn.
void NodePolls::onPartOver(std::size_t index)
{
    Poll& poll = m_polls[index];
    if (noticeGap() || !poll.isUnderWay()) {
        return;
    }
    const Millis part = limitOf(poll) / kLimitParts;
    const bool stoodStill = m_clock.now() - poll.partSince > part + part / 2;
    const bool isDelayed = stoodStill || m_platform.isQueued(m_records[index].id);
    if (isDelayed) {
        m_delayedAt = m_clock.now();
    }
    if (isDelayed || --poll.partsLeft > 0) {
        startPart(poll);
        return;
    }
    const bool signsIn = m_platform.isSigningIn();
    if (std::exchange(poll.signedInLate, signsIn) || signsIn) {
        startLimit(poll);
        return;
    }
    const FairTimeout::Outcome outcome = poll.fairness.judge(m_clock);
    if (outcome == FairTimeout::Outcome::WaitAgain) {
        startLimit(poll);
        return;
    }
    std::stop_source stop = poll.stop;
    apply(index, fail(outcome == FairTimeout::Outcome::Overloaded
                          ? overloadError()
                          : noAnswerError(m_records[index], limitOf(poll))));
    stop.request_stop();
}

void NodePolls::apply(std::size_t index, Result<Observation> answer)
{
    Poll& poll = m_polls[index];
    poll.answered = poll.generation;
    poll.limit->stop();
    NodeRecord& record = m_records[index];
    record.attemptedAt = poll.startedAt;
    const bool hasChanged =
        record.last
        && (record.isReachable() != answer.has_value()
            || (answer && standingOf(answer->self) != standingOf(record.last->self)));
    poll.resting.reset();
    if (answer) {
        record.unchangedAt.reset();
        record.last = *std::move(answer);
        record.error.reset();
        record.failingSince.reset();
    } else {
        // The clock has logged an overload once, for all nodes.
        if ((!record.error || record.error->code != answer.error().code)
            && answer.error() != overloadError()) {
            log::failure(answer.error().withContext(record.name));
        }
        record.error = std::move(answer).error();
        if (!record.failingSince) {
            record.failingSince = m_clock.now();
        }
    }
    scheduleNext(index);
    if (hasChanged) {
        hurry();
    }
    if (m_isWaitNamed) {
        sayWaiting();
    }
    Q_EMIT changed();
    answerWaiters();
}

void NodePolls::scheduleNext(std::size_t index)
{
    if (!m_started) {
        return;
    }
    // Measured from start to start, so a slow node is polled as often as the others.
    Poll& poll = m_polls[index];
    const TimePoint now = m_clock.now();
    const Millis since = now - poll.startedAt;
    if (const auto pulses = m_platform.offered<platform::Pulses>();
        pulses && m_records[index].isReachable() && !poll.isAdopted) {
        poll.resting = (*pulses)->baseline(m_records[index].id);
        poll.dueAt = now + platform::restAfterPoll(since);
        if (!m_beat.isActive()) {
            m_beat.start();
        }
        return;
    }
    const Millis every = m_records[index].isReachable() ? interval() : intervalInCrowd();
    poll.dueAt = now + std::clamp(every - since, Millis(0), every);
    if (poll.isAdopted && isLargeCluster(m_polls.size())) { // the other poller takes its time
        poll.dueAt = now + routinePollInterval(m_polls.size()) + m_limits.background / 2;
    } else if (m_records[index].isReachable()) {
        if (m_limits.rests) {
            poll.dueAt = std::max(poll.dueAt, now + platform::restAfterPoll(since));
        }
        if (poll.isAdopted) { // time for the other poller's next response
            poll.dueAt += m_limits.foreground + platform::restAfterPoll(since);
        }
        poll.dueAt = dueTogether(
            index, now, std::min(poll.dueAt, now + std::max(interval(), m_limits.background)));
    }
    // Very coarse timers all fire on the same whole seconds, which saves CPU wake-ups. Short
    // intervals use precise timers, because coarse ones drift apart.
    poll.next->setTimerType(interval() >= kWakeTogether ? Qt::VeryCoarseTimer : Qt::PreciseTimer);
    poll.next->start(poll.dueAt - now);
}

void NodePolls::hurry() { m_changedAt = m_clock.now(); }

/// The same for all nodes, so that their responses are of one moment and can be compared.
Millis NodePolls::calmInterval() const
{
    if (m_limits.isAtWork && m_limits.isAtWork()) {
        return m_limits.foreground;
    }
    Millis longest = intervalInCrowd();
    for (const Poll& poll : m_polls) {
        if (poll.resting) {
            longest = std::max(longest, poll.resting->cost * kIntervalPerCost);
        }
    }
    const bool isAnyTroubled = std::ranges::any_of(m_records, [](const NodeRecord& record) {
        return record.error || (record.last && isTroubled(record.last->self));
    });
    return std::min(longest,
                    isAnyTroubled ? std::max(kBesideTroubleMax, interval()) : kCalmIntervalMax);
}

void NodePolls::beat()
{
    if (noticeGap()) {
        return;
    }
    const TimePoint now = m_clock.now() + m_limits.foreground / 2; // rounds to the nearest beat
    const Millis calm = calmInterval();
    const bool isRoundDue = std::ranges::any_of(m_polls, [&](const Poll& poll) {
        const Millis due =
            std::min(calm, std::max(poll.startedAt - m_changedAt, m_limits.foreground));
        return poll.resting
               && now - poll.startedAt >= std::max(due, routinePollInterval(m_polls.size()));
    });
    for (std::size_t index = 0; index < m_polls.size(); ++index) {
        const Poll& poll = m_polls[index];
        if (!poll.resting) {
            continue;
        }
        const bool isWary =
            !poll.resting->coversServices || isTroubled(m_records[index].last->self);
        if (now >= poll.dueAt
            && (isRoundDue || (isWary && now - poll.startedAt >= kWaryIntervalMax))) {
            ask(index);
        } else if (!poll.awaitsPulse) {
            takePulse(index);
        }
    }
}

void NodePolls::takePulse(std::size_t index)
{
    m_polls[index].awaitsPulse = true;
    const auto taken =
        platform::askOffered<platform::Pulses>(m_platform, [&](platform::Pulses& of) {
            return of.pulse(m_records[index].id, m_limits.answer);
        });
    deliver(taken, this,
            [this, index, generation = m_polls[index].generation,
             askedAt = m_clock.now()](const Result<platform::LifeSigns>& signs) {
                Poll& poll = m_polls[index];
                poll.awaitsPulse = false;
                if (noticeGap() || generation != poll.generation || !poll.resting) {
                    return;
                }
                if (signs && signs->contains(poll.resting->signs)) {
                    m_records[index].unchangedAt = askedAt;
                } else if (signs || signs.error().kind == ErrorKind::Cancelled) {
                    ask(index);
                } else {
                    poll.startedAt = askedAt;
                    apply(index, fail(signs.error()));
                }
            });
}

/// Aligns with another node's poll, at most half an interval before `latest`. Each response that
/// arrives alone costs an extra assessment and repaint.
TimePoint NodePolls::dueTogether(std::size_t index, TimePoint now, TimePoint latest) const
{
    std::optional<TimePoint> due;
    for (std::size_t other = 0; other < m_polls.size(); ++other) {
        const Poll& poll = m_polls[other];
        const bool fits = other != index && poll.next->isActive() && m_records[other].isReachable()
                          && poll.dueAt >= now && poll.dueAt <= latest
                          && latest - poll.dueAt <= interval() / 2;
        if (fits && (!due || poll.dueAt > *due)) {
            due = poll.dueAt;
        }
    }
    return due.value_or(latest);
}

void NodePolls::answerWaiters()
{
    const auto isDone = [this](const Waiter& waiter) {
        for (std::size_t index = 0; index < m_polls.size(); ++index) {
            if (m_polls[index].answered < waiter.generations[index]) {
                return false;
            }
        }
        return true;
    };
    const auto middle =
        std::stable_partition(m_waiters.begin(), m_waiters.end(),
                              [&isDone](const Waiter& waiter) { return !isDone(waiter); });
    const std::vector<Waiter> done(middle, m_waiters.end());
    m_waiters.erase(middle, m_waiters.end());
    for (const Waiter& waiter : done) {
        waiter.resolver.resolve(true);
    }
}

} // namespace quorate::service
