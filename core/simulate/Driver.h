// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/Replay.h"
#include "core/run/detail/Guards.h"
#include "core/simulate/EarlyCheckRule.h"
#include "core/simulate/Looks.h"
#include "core/simulate/RecordRule.h"

#include <limits>
#include <memory>

namespace quorate::simulate {

struct Fault {
    FaultKind kind = FaultKind::PeerDies;
    int step = 0; ///< injected when this step is reached
    NodeId node{};
    Millis lasting{0};
    int record = 0;            ///< CoordinatorKilled: after this record was written (1-based)
    bool afterEffects = false; ///< CoordinatorKilled: the effects of that record had started
};

struct Scenario {
    quint64 seed = 1;
    std::vector<Fault> faults{};
    int commandsMax = 0; ///< maximum number of seeded random operator commands
    bool traced = false;
    bool throughJson = false; ///< resume from real journal records instead of the events in memory
    /// Poll at every interval, even if nothing can have changed. Gives the same result, but takes
    /// several times as long.
    bool asksAlways = false;
    int cancelAt = -1; ///< the operator cancels the run `cancelAfter` this step is reached
    Millis cancelAfter{0};
    bool pausesInstead = false; ///< of that cancel
    bool onlyContinues = false; ///< each command is the first offer of a run that has stopped
    qint64 eventsMax = std::numeric_limits<qint64>::max(); ///< then the run is cut short
};

struct Outcome {
    run::RunPhase phase = run::RunPhase::Ready;
    QString attention; ///< the code, if the run waits for a person
    Millis duration{0};
    int marginLowest = 0;
    int records = 0;
    qint64 events = 0;
    int step = -1; ///< the last one reached
    std::vector<run::StepProgress> steps;
    bool isCutShort =
        false; ///< by Scenario::eventsMax, or at a manual step that the model cannot do
    Text stop; ///< why the run waits for a person, or has failed
    std::vector<run::VotersPoint> votersSeen;
    std::vector<QString> violations; ///< names, in order of occurrence
    QString essence;
    QStringList trace;
};

/// Carries out one plan against a model cluster in simulated time: the state machine's driver, with
/// no clock, no thread and no disk. Same scenario, same outcome.
class Driver {
public:
    /// With `cluster`, it shares the model with another coordinator.
    Driver(const procedure::Plan& plan, const run::detail::Guards& guards, Scenario scenario,
           ModelCluster* cluster = nullptr);
    [[nodiscard]] Outcome run();
    /// What was journalled, when the scenario goes through JSON.
    [[nodiscard]] const std::vector<run::JournalRecord>& records();

private:
    friend class Operator;
    friend class TwoCoordinators; // tests/sim

    enum class Work { Answer, Ask, Poll, Look, Resume, Command, Confirm, Cancel };
    /// When an item is due. Ties are resolved in scheduling order.
    struct Due {
        TimePoint at{};
        int order = 0;
        auto operator<=>(const Due&) const = default;
    };
    struct Item {
        TimePoint at{};
        Work work = Work::Resume;
        std::unique_ptr<run::event::Performed> answer{}; ///< for Answer
        std::unique_ptr<run::Effect> effect{};           ///< Ask: sent to the cluster when due
        std::vector<std::size_t> nodes{}; ///< Look: the nodes that answer or time out
        TimePoint askedAt{};
        int order = 0;
        int life = 0; ///< coordinator generation; items from an earlier one are dropped
        [[nodiscard]] Due due() const { return {at, order}; }
    };

    void push(Item item);
    Item pop();
    void push(TimePoint at, Work work) { push(Item{.at = at, .work = work}); }
    void start(std::optional<run::Inheritance> inherited = {});
    [[nodiscard]] Due nextDue();
    bool carryOn();
    void handle(const Item& item);
    void feed(run::EventBody body);
    void startEffects(std::vector<run::Effect> effects);
    void startAsking(run::Effect wanted);
    void ask(const run::Effect& effect);
    void poll();
    void pollLater();
    [[nodiscard]] static TimePoint atInterval(TimePoint first, TimePoint wanted);
    [[nodiscard]] TimePoint newsAt() const;
    [[nodiscard]] TimePoint askAgainAt() const;
    void record(const run::detail::Reaction& reaction);
    [[nodiscard]] bool willBeKilled() const;
    void planAhead();
    void inject();
    void injectFor(int step);
    bool isKilledAt(int record, bool afterEffects);
    void restart();
    void checkRestored(std::vector<QString>& violations) const;
    [[nodiscard]] bool waits() const;
    [[nodiscard]] bool isDoneByHand() const;
    void trace(const QString& line);
    [[nodiscard]] bool isOver() const;
    [[nodiscard]] Outcome outcome();

    const procedure::Plan& m_plan;
    const run::detail::Guards& m_guards;
    Scenario m_scenario;
    std::optional<ModelCluster> m_ownCluster;
    ModelCluster& m_cluster;
    std::optional<Error> m_refusal; ///< of actions and lease requests, by hosts with a higher epoch
    run::RunState m_state;
    run::RunState m_replayed;             ///< fed with the journalled events alone
    int m_recorded = 0;                   ///< number of events journalled
    std::vector<run::RunEvent> m_journal; ///< those events, for records()
    std::vector<std::vector<run::Effect>> m_journalEffects; ///< parallel to m_journal
    std::vector<run::JournalRecord> m_records; ///< the first m_written events; built lazily
    std::size_t m_written = 0;
    std::set<QString> m_intended;
    std::vector<Item> m_queue; ///< a heap, earliest first
    TimePoint m_start;
    TimePoint m_now;
    TimePoint m_bound;
    std::optional<Due> m_wake;
    std::optional<Due> m_poll; ///< the next scheduled poll
    TimePoint m_pollNext;      ///< the earliest regular time for the next poll
    std::optional<TimePoint> m_earlyPollAt;
    EarlyCheckRule m_earlyChecks;
    RecordRule m_recordRule;
    int m_answered = 0; ///< serial of the last request answered
    int m_order = 0;
    qint64 m_events = 0;
    int m_life = 0;
    std::vector<int> m_lastSteps{-1}; ///< of each turn, after the previous event
    int m_workedOn = -1;              ///< the last manual step that the simulated person started
    int m_commands = 0;
    bool m_thinking = false;
    bool m_confirming = false;
    bool m_away = false;
    bool m_neverEnds = false;
    bool m_differs = false;
    std::vector<QString> m_violations;
    QStringList m_trace;
    Looks m_looks;
    std::mt19937_64 m_random;
};

} // namespace quorate::simulate
