// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/simulate/Driver.h"

#include "core/procedure/Batches.h"
#include "core/procedure/Undoing.h"
#include "core/run/detail/Progress.h"
#include "core/run/detail/Spans.h"
#include "core/simulate/ModelAnswers.h"
#include "core/simulate/ModelRules.h"
#include "core/simulate/Operator.h"

#include <algorithm>
#include <functional>

namespace quorate::simulate {
namespace {

constexpr Millis kLatency = Millis(100);
/// Poll interval for all nodes: the interval at which green readings count.
constexpr Millis kPollSlow = Seconds(10);
constexpr Millis kAwayTime = Seconds(45);
constexpr Millis kLeaseLife = Seconds(180);
/// A run that has not ended after this many events is stuck in a loop.
constexpr int kEventsMax = 200'000;

/// Longer than all step limits together, including retries. A run still active by then never ends.
Millis boundOf(const procedure::Plan& plan)
{
    Millis bound = std::chrono::hours(2);
    for (const procedure::PlanStep& step : plan.steps) {
        bound += 4 * std::max<Millis>(step.limit, std::chrono::minutes(15));
    }
    return bound;
}

/// Whether the run has begun with the node before this step. No check can foresee what breaks
/// later.
bool hasBegunWith(const procedure::Plan& plan, int step, const NodeId& node)
{
    if (const procedure::BatchSpan batch = procedure::batchAt(plan, step);
        step > batch.first && run::stepAt(plan, step).node != node
        && std::ranges::count(batch.nodes, node) > 0) {
        return true; // its own turn may be at any step
    }
    while (--step >= 0) {
        if (run::stepAt(plan, step).span == procedure::Span::Outage
            || std::ranges::count(run::detail::disturbedBy(plan, step), node) > 0) {
            return true;
        }
    }
    return false;
}

/// Whether the run waits for a person in an outage that it could undo by itself.
bool leavesOutageOpen(const procedure::Plan& plan, const run::RunState& state,
                      const ModelCluster& cluster)
{
    const auto outage = procedure::undoableOutageAt(plan, state.current);
    const auto isOwed = [&cluster](const procedure::PlanStep& step) {
        return step.opensObligation && cluster.owed().contains(*step.opensObligation);
    };
    return outage && state.phase == run::RunPhase::Paused && state.current < outage->noReturn
           && state.lease == run::LeaseState::Held
           && std::any_of(plan.steps.begin() + outage->first, plan.steps.begin() + outage->noReturn,
                          isOwed);
}

} // namespace

Driver::Driver(const procedure::Plan& plan, const run::detail::Guards& guards, Scenario scenario,
               ModelCluster* cluster)
    : m_plan(plan)
    , m_guards(guards)
    , m_scenario(std::move(scenario))
    , m_cluster(cluster != nullptr ? *cluster
                                   : m_ownCluster.emplace(plan, plan.plannedAt, m_scenario.seed))
    , m_state(run::initialState(plan, RunId{QStringLiteral("simulated")}))
    , m_replayed(m_state)
    , m_start(plan.plannedAt)
    , m_now(plan.plannedAt)
    , m_bound(std::max(plan.plannedAt, plan.window.earliestStart.value_or(plan.plannedAt))
              + boundOf(plan))
    , m_looks(plan, m_cluster)
    , m_random(m_scenario.seed)
{}

void Driver::push(Item item)
{
    item.order = ++m_order;
    item.life = m_life;
    m_queue.push_back(std::move(item));
    std::ranges::push_heap(m_queue, std::greater(), &Item::due);
}

Driver::Item Driver::pop()
{
    std::ranges::pop_heap(m_queue, std::greater(), &Item::due);
    Item next = std::move(m_queue.back());
    m_queue.pop_back();
    return next;
}

void Driver::trace(const QString& line)
{
    if (m_scenario.traced) {
        const auto seconds = std::chrono::duration_cast<Seconds>(m_now - m_start).count();
        m_trace.append(QStringLiteral("%1 s  %2").arg(seconds, 6).arg(line));
    }
}

bool Driver::waits() const
{
    return m_state.phase == run::RunPhase::Paused
           || (m_state.stage == run::Stage::Ask && !isDoneByHand());
}

/// Manual steps are not simulated where they may replace an act on a package, because the model
/// cannot tell their outcome.
bool Driver::isDoneByHand() const
{
    return (!m_plan.package || m_cluster.traits().runsJobs) && m_state.stage == run::Stage::Ask
           && m_state.phase != run::RunPhase::Paused;
}

bool Driver::isOver() const
{
    if (m_neverEnds || m_differs || run::isEnded(m_state.phase)
        || m_events >= m_scenario.eventsMax) {
        return true;
    }
    return waits() && !m_away && m_commands >= m_scenario.commandsMax;
}

void Driver::start(std::optional<run::Inheritance> inherited)
{
    m_pollNext = m_now;
    pollLater();
    std::vector<QString> accepted;
    for (const procedure::CheckSpec& check : m_plan.checks) {
        accepted.push_back(check.id);
    }
    feed(run::event::Started{.run = m_state.id,
                             .startedBy = QStringLiteral("simulator"),
                             .acceptedWarnings = accepted,
                             .inspects = m_cluster.traits().inspectsHosts,
                             .inherited = std::move(inherited)});
}

Outcome Driver::run()
{
    start();
    for (; !isOver() && carryOn(); ++m_events) {
        m_neverEnds = m_events > kEventsMax;
    }
    return outcome();
}

Driver::Due Driver::nextDue()
{
    while (!m_queue.empty() && m_queue.front().life != m_life) {
        pop();
    }
    constexpr Due kNever{TimePoint::max()};
    const Due queued = m_queue.empty() ? kNever : m_queue.front().due();
    return std::min({queued, m_poll.value_or(kNever), m_wake.value_or(kNever)});
}

/// Processes the next due item. Returns false if there is none.
bool Driver::carryOn()
{
    const Due next = nextDue();
    if (next.at == TimePoint::max()) {
        return false;
    }
    m_now = std::max(m_now, next.at);
    m_cluster.advance(m_now);
    if (m_now > m_bound) {
        trace(QStringLiteral("still at work after all limits"));
        return false;
    }
    if (next == m_poll) {
        m_poll.reset();
        m_pollNext = next.at + kPollSlow;
        poll();
        pollLater();
    } else if (next == m_wake) {
        m_wake.reset();
        feed(run::event::Woke{});
    } else {
        handle(pop());
    }
    return true;
}

void Driver::handle(const Item& item)
{
    switch (item.work) {
    case Work::Look: {
        m_state.live.snapshot.reset(); // about to be replaced; Looks then needs no copy
        feed(m_looks.take(item.nodes, item.askedAt, m_now));
        break;
    }
    case Work::Poll: poll(); break;
    case Work::Resume: restart(); break;
    case Work::Command: Operator(*this).giveCommand(); break;
    case Work::Confirm:
        m_confirming = false;
        if (isDoneByHand()) {
            Operator(*this).give(run::RunCommand::ConfirmDone);
        }
        break;
    case Work::Cancel:
        Operator(*this).give(m_scenario.pausesInstead ? run::RunCommand::Pause
                                                      : run::RunCommand::Cancel);
        break;
    case Work::Ask: ask(*item.effect); break;
    case Work::Answer: feed(std::move(*item.answer)); break;
    }
}

void Driver::feed(run::EventBody body)
{
    run::detail::Reaction reaction =
        run::detail::react(m_guards, m_plan, m_state, {m_now, std::move(body), {}});
    if (m_earlyChecks.isBrokenBy(m_state, reaction.effects, m_now)) {
        m_violations.push_back(QStringLiteral("stale-checks"));
    }
    inject();
    if (!m_guards.journalFirst) {
        startEffects(reaction.effects); // injected defect
    }
    record(reaction);
    bool killed = reaction.record && isKilledAt(m_recorded, false);
    if (m_guards.journalFirst && !killed) {
        startEffects(std::move(reaction.effects));
    }
    killed = killed || (reaction.record && isKilledAt(m_recorded, true));
    if (killed) {
        m_away = true;
        ++m_life;
        m_poll.reset();
        m_wake.reset();
        trace(QStringLiteral("the coordinator is killed"));
        push(m_now + kAwayTime, Work::Resume);
        return;
    }
    planAhead();
}

bool Driver::willBeKilled() const
{
    return std::ranges::any_of(m_scenario.faults, [](const Fault& fault) {
        return fault.kind == FaultKind::CoordinatorKilled;
    });
}

void Driver::record(const run::detail::Reaction& reaction)
{
    if (!reaction.record) {
        return;
    }
    ++m_recorded;
    for (const run::Effect& wanted : reaction.effects) {
        if (const auto* perform = std::get_if<run::effect::Perform>(&wanted)) {
            m_intended.insert(perform->key);
        }
    }
    if (m_scenario.throughJson) {
        m_journalEffects.push_back(reaction.effects);
        m_journal.push_back(*reaction.record);
    } else if (willBeKilled()) {
        run::detail::react(m_guards, m_plan, m_replayed, *reaction.record);
        m_replayed.live.snapshot.reset(); // so that Looks can reuse it
    }
    if (m_scenario.traced) {
        trace(QStringLiteral("%1 → step %2 %3 %4")
                  .arg(run::eventName(*reaction.record))
                  .arg(m_state.current + 1)
                  .arg(run::toString(m_state.stage), run::toString(m_state.phase)));
    }
}

const std::vector<run::JournalRecord>& Driver::records()
{
    for (; m_written < m_journalEffects.size(); ++m_written) {
        const auto records = run::recordsFor(m_records.empty() ? nullptr : &m_records.back(),
                                             m_journal[m_written], m_journalEffects[m_written]);
        m_records.insert(m_records.end(), records.begin(), records.end());
    }
    return m_records;
}

void Driver::planAhead()
{
    const std::optional<TimePoint> wake = run::wakeAt(m_plan, m_state);
    if (wake && (!m_wake || m_wake->at != *wake)) {
        m_wake = Due{*wake, ++m_order};
    }
    pollLater();
    // A real run polls a stabilising node every second, and so needs no such poll.
    const auto earlyAt = run::earlyCheckAt(run::planOf(m_plan, m_state), m_state);
    if (earlyAt > m_now && std::exchange(m_earlyPollAt, earlyAt) != earlyAt) {
        push(*earlyAt, Work::Poll);
    }
    Operator(*this).workByHand();
    if (m_commands < m_scenario.commandsMax && !m_thinking
        && (waits() || (!m_scenario.onlyContinues && m_random() % 64 == 0))) {
        m_thinking = true;
        push(m_now + Seconds(30), Work::Command);
    }
}

bool Driver::isKilledAt(int record, bool afterEffects)
{
    const auto due = std::ranges::find_if(m_scenario.faults, [&](const Fault& fault) {
        return fault.kind == FaultKind::CoordinatorKilled && fault.record == record
               && fault.afterEffects == afterEffects;
    });
    if (due == m_scenario.faults.end()) {
        return false;
    }
    m_scenario.faults.erase(due);
    return true;
}

/// A new coordinator: it knows the journal and nothing else.
void Driver::restart()
{
    m_away = false;
    m_confirming = false;
    m_thinking = false; // a pending command for the old coordinator is lost
    run::RunState replayed = m_replayed;
    if (m_scenario.throughJson) {
        Result<run::RunState> read = run::replay(m_plan, m_state.id, records());
        m_differs = !read;
        replayed = read ? *std::move(read) : replayed;
    }
    m_differs = m_differs || !run::sameProgress(replayed, m_state);
    m_state = std::move(replayed);
    m_looks.forget();
    m_pollNext = m_now;
    trace(QStringLiteral("the coordinator is back"));
    feed(run::event::Resumed{QStringLiteral("simulator")});
}

void Driver::inject()
{
    const procedure::Plan& plan = run::planOf(m_plan, m_state);
    std::vector<int> steps;
    for (const run::Turn* turn : run::turnsOf(m_state)) {
        if (turn->stage == run::Stage::WaitBack) {
            m_cluster.repair(run::stepAt(plan, turn->current).node, m_now);
        } else if (turn->stage == run::Stage::WaitReady || turn->stage == run::Stage::Target) {
            m_cluster.repair({}, m_now);
        }
        steps.push_back(turn->current);
        if (std::ranges::count(m_lastSteps, turn->current) == 0) {
            injectFor(turn->current);
        }
    }
    m_lastSteps = std::move(steps);
}

void Driver::injectFor(int step)
{
    const procedure::Plan& plan = run::planOf(m_plan, m_state);
    if (step == m_scenario.cancelAt) {
        push(m_now + m_scenario.cancelAfter, Work::Cancel);
    }
    for (const Fault& fault : m_scenario.faults) {
        if (fault.step == step && fault.kind != FaultKind::CoordinatorKilled) {
            trace(QStringLiteral("fault: %1 on %2").arg(toString(fault.kind), fault.node.value));
            const bool isTooLate =
                fault.kind == FaultKind::CannotStart
                && (hasBegunWith(plan, step, fault.node) || m_earlyChecks.hasAsked(fault.node));
            m_cluster.inject(isTooLate ? FaultKind::NeverReturns : fault.kind, fault.node, m_now,
                             fault.lasting);
        }
    }
}

void Driver::startEffects(std::vector<run::Effect> effects)
{
    for (run::Effect& wanted : effects) {
        if (m_scenario.traced) {
            trace(QStringLiteral("  ") + run::toText(wanted));
        }
        if (std::holds_alternative<run::effect::LookNow>(wanted)) {
            poll();
        } else if (const auto* perform = std::get_if<run::effect::Perform>(&wanted)) {
            if (!m_intended.contains(perform->key)) {
                m_violations.push_back(QStringLiteral("unjournalled"));
            }
            if (const auto* command = std::get_if<act::Command>(&perform->act);
                perform->serial == run::effect::Perform::kAhead
                && (command == nullptr || !command->isParallel)) {
                m_violations.push_back(QStringLiteral("out-of-turn"));
            }
            Result<OperationId> answer =
                m_refusal ? fail(*m_refusal)
                          : m_cluster.perform(perform->target, perform->act, perform->key, m_now);
            if (!m_refusal && m_cluster.operation(perform->key) != nullptr) {
                m_recordRule.noteBegun(perform->key);
            }
            const Millis delay = answer ? kLatency : kSilence;
            push({.at = m_now + delay,
                  .work = Work::Answer,
                  .answer = std::make_unique<run::event::Performed>(
                      run::event::Performed{perform->serial, std::move(answer)})});
        } else if (!std::holds_alternative<run::effect::ReleaseLease>(wanted)) {
            startAsking(std::move(wanted));
        }
    }
}

void Driver::startAsking(run::Effect wanted)
{
    const auto* follow = std::get_if<run::effect::Follow>(&wanted);
    const auto* probe = std::get_if<run::effect::Probe>(&wanted);
    const auto* lease = std::get_if<run::effect::AcquireLease>(&wanted);
    const auto* inspect = std::get_if<run::effect::Inspect>(&wanted);
    const bool pause = (inspect != nullptr && inspect->after > Millis(0))
                       || (follow != nullptr && follow->after > Millis(0))
                       || (probe != nullptr && probe->after > Millis(0))
                       || (lease != nullptr && lease->after > Millis(0));
    const int serial = follow != nullptr  ? follow->serial
                       : probe != nullptr ? probe->serial
                                          : m_answered;
    push({.at = !pause                                       ? m_now + kLatency
                : serial == m_answered && inspect == nullptr ? askAgainAt()
                                                             : m_now + kPollSlow,
          .work = Work::Ask,
          .effect = std::make_unique<run::Effect>(std::move(wanted))});
}

void Driver::ask(const run::Effect& effect)
{
    if (const auto* follow = std::get_if<run::effect::Follow>(&effect)) {
        m_answered = follow->serial;
        feed(run::event::Followed{
            follow->serial, ModelAnswers(m_cluster).follow(follow->target, follow->operation)});
    } else if (const auto* probe = std::get_if<run::effect::Probe>(&effect)) {
        m_answered = probe->serial;
        feed(run::event::Probed{probe->serial,
                                ModelAnswers(m_cluster).probe(probe->target, probe->key)});
    } else if (const auto* inspect = std::get_if<run::effect::Inspect>(&effect)) {
        feed(run::event::Inspected{inspect->serial,
                                   ModelAnswers(m_cluster).inspect(inspect->request)});
    } else if (const auto* admit = std::get_if<run::effect::Admit>(&effect)) {
        feed(run::event::Inspected{admit->serial, procedure::Inspection{}});
    } else {
        Result<std::optional<TimePoint>> until = std::optional(m_now + kLeaseLife);
        if (!m_cluster.anyAnswers()) {
            until = fail(ErrorKind::Timeout, QStringLiteral("no-answer"),
                         QStringLiteral("Nobody answers"));
        } else if (m_refusal) {
            until = fail(*m_refusal);
        }
        feed(run::event::LeaseAnswered{std::holds_alternative<run::effect::RenewLease>(effect),
                                       std::move(until)});
    }
}

/// The first regular poll time, counting from `first`, that is not before `wanted`.
TimePoint Driver::atInterval(TimePoint first, TimePoint wanted)
{
    const auto missed = (wanted - first + kPollSlow - Millis(1)) / kPollSlow;
    return first + std::max<Millis::rep>(missed, 0) * kPollSlow;
}

/// The earliest time at which another poll can yield new information. Without this, a long wait
/// would repeat the same few answers a thousand times.
TimePoint Driver::newsAt() const
{
    const run::Stage stage = m_state.stage;
    const bool waitsForReadings = stage == run::Stage::WaitBack || stage == run::Stage::WaitReady;
    const bool judges = waitsForReadings || stage == run::Stage::Look
                        || stage == run::Stage::LookAll || stage == run::Stage::Verify;
    const TimePoint since =
        std::max(m_cluster.sameSince(m_now), judges ? m_state.stageSince : m_start);
    // While one node is silent, the other nodes' answers go stale.
    const bool isComplete = std::ranges::all_of(m_cluster.nodes(), &ModelNode::answers);
    if ((judges && !isComplete) || !m_looks.isKnownSince(since) || m_scenario.asksAlways
        || m_scenario.commandsMax > 0 || m_state.batch.isOpen) {
        return m_now;
    }
    const TimePoint changes = m_cluster.changesAt(m_now).value_or(m_bound + kPollSlow);
    const quorum::BackProgress& back = m_state.live.memory.back;
    if (!waitsForReadings || !back.greenSince) {
        return changes;
    }
    const quorum::BackCriteria criteria{.stabilisation = m_plan.stabilisation,
                                        .greenInterval = m_plan.greenInterval};
    const TimePoint rowBreaks = *back.lastGreen + quorum::gapMax(criteria);
    return std::min({changes, *back.greenSince + m_plan.stabilisation - kLatency,
                     rowBreaks - kPollSlow - kLatency});
}

void Driver::pollLater()
{
    const TimePoint at = atInterval(m_pollNext, std::max(newsAt(), m_now));
    if (!m_poll || m_poll->at != at) {
        m_poll = Due{at, ++m_order};
    }
}

/// A repeated request gets the same response until something changes.
TimePoint Driver::askAgainAt() const
{
    const TimePoint usual = m_now + kPollSlow;
    return m_scenario.asksAlways || m_scenario.commandsMax > 0
               ? usual
               : atInterval(usual, m_cluster.changesAt(m_now).value_or(m_bound + kPollSlow));
}

/// Polls every node. Responsive nodes answer at once; silent ones are reported after the timeout.
void Driver::poll()
{
    Item answering{.at = m_now + kLatency, .work = Work::Look, .askedAt = m_now};
    Item silent{.at = m_now + kSilence, .work = Work::Look, .askedAt = m_now};
    answering.nodes.reserve(m_cluster.nodes().size());
    for (std::size_t index = 0; index < m_cluster.nodes().size(); ++index) {
        (m_cluster.nodes()[index].answers() ? answering : silent).nodes.push_back(index);
    }
    for (Item* item : {&answering, &silent}) {
        if (!item->nodes.empty()) {
            push(std::move(*item));
        }
    }
}

/// Unless a person gave up on something, a run that has ended has undone what it changed.
void Driver::checkRestored(std::vector<QString>& violations) const
{
    if (!run::isEnded(m_state.phase) || m_commands > 0 || !m_cluster.traits().stopsServices) {
        return;
    }
    if (!m_cluster.owed().empty()) {
        violations.push_back(QStringLiteral("not-restored"));
    }
    const auto isDown = [](const ModelNode& node) { return node.hasLeft && !node.serves(); };
    if (m_scenario.faults.empty() && std::ranges::any_of(m_cluster.nodes(), isDown)) {
        violations.push_back(QStringLiteral("left-down"));
    }
}

Outcome Driver::outcome()
{
    Outcome out;
    out.phase = m_state.phase;
    out.attention = m_state.attention ? m_state.attention->code : QString();
    out.duration = m_now - m_start;
    out.marginLowest = m_cluster.marginLowest();
    out.records = m_recorded;
    out.events = m_events;
    out.step = m_state.current;
    out.steps = m_state.steps;
    out.isCutShort = !run::isEnded(m_state.phase) && m_state.phase != run::RunPhase::Paused;
    if (m_scenario.faults.empty() && !out.isCutShort && m_state.phase != run::RunPhase::Succeeded) {
        out.stop = run::viewOf(m_plan, m_state, m_now).sentence;
    }
    out.votersSeen = m_state.votersSeen;
    out.violations = m_cluster.violations();
    out.violations.insert(out.violations.end(), m_violations.begin(), m_violations.end());
    if (m_neverEnds || !isOver()) {
        out.violations.push_back(QStringLiteral("never-ends"));
    }
    if (m_differs) {
        out.violations.push_back(QStringLiteral("resume-differs"));
    }
    if (m_state.phase == run::RunPhase::Succeeded) {
        std::ranges::move(ModelRules(m_cluster).checkSuccess(), std::back_inserter(out.violations));
    }
    if (m_recordRule.isBrokenBy(run::planOf(m_plan, m_state), m_state, m_cluster)) {
        out.violations.push_back(QStringLiteral("wrong-record"));
    }
    if (leavesOutageOpen(m_plan, m_state, m_cluster)) {
        out.violations.push_back(QStringLiteral("outage-left-open"));
    }
    checkRestored(out.violations);
    out.essence = m_cluster.essence();
    out.trace = m_trace;
    return out;
}

} // namespace quorate::simulate
