// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/quorum/Reading.h"
#include "core/run/detail/Guards.h"
#include "core/run/detail/Progress.h"

namespace quorate::run::detail {

/// Moves a run from stage to stage and from step to step, for one event. It changes the state in
/// place and collects the effects. When to move is decided by Engine, StepStart, Waits and
/// Commands.
class Flow {
public:
    Flow(const Guards& guards, const procedure::Plan& made, RunState& state, TimePoint at);

    void enterStep(int index);
    void enterStage(Stage stage);
    void lookIn(Stage stage); ///< enters the stage and polls every node
    void reenter(Stage stage);
    void finishStep(StepState outcome, const Text& result);
    /// Leaves the step of a cancelled run. One whose last attempt failed has still failed.
    void dropStep(const Text& why = Text::tr("The run was cancelled"));
    void nextStep();
    void finish(RunPhase phase);
    /// Waits for a person.
    void pause(PauseReason reason, const Text& what, std::optional<Error> error = {});
    /// Lets the operator override those of the checks that may be, if the run has just paused.
    void offerOverrides(const std::vector<procedure::CheckResult>& failed);
    /// The problems of an overridden check that its override does not cover.
    [[nodiscard]] std::vector<procedure::CheckResult> laterProblems();
    void offerIfAwaited(const QString& reason, const QString& check);
    /// Pauses if the service was interrupted for too long, unless that would keep a node out.
    bool stopsForInterruption();
    void checkDeadline();
    void waitFor(const Wait& wait);
    /// The event is a new snapshot. Only then does a replay see the same snapshot as the live run.
    void noteObserved();
    void noteOverdue();

    void takeLease(Stage after, bool lookAll);
    void leaseTaken();

    void startProbe(Millis after);
    void foundNotDone();
    /// Handles a probe of an action of a system definition. False: it is treated like any other
    /// act.
    bool foundJob(ProbeOutcome outcome);
    void failOperation(const Error& error);
    /// Keeps the value that the current step captures, if the output has it.
    void capture(const QString& output);
    void operationSucceeded(const Text& text);
    void openObligation(int index);
    void closeObligation(StepState outcome = StepState::Done);

    void request(Effect effect) { m_effects.push_back(std::move(effect)); }
    std::vector<Effect> takeEffects() { return std::move(m_effects); }
    void touch() { m_durable = true; } ///< marks the event for journalling
    bool isTouched() const { return m_durable; }

    bool isWantedWhenCancelling(int index) const;
    bool isRoundComplete() const;
    /// The plan's, with the overrides, and without its repairs once the work is over.
    quorum::Policy policy() const;
    /// The current snapshot, evaluated on the first call.
    const quorum::Reading& reading();
    const procedure::PlanStep& step() const { return stepAt(m_plan, m_state.current); }
    StepProgress& progress() { return m_state.steps[static_cast<std::size_t>(m_state.current)]; }
    ActTarget target() const { return ActTarget{step().node}; }
    const Guards& guards() const { return m_guards; }
    const procedure::Plan& planAsMade() const { return m_made; }
    const procedure::Plan& plan() const { return m_plan; } ///< as ordered before this event
    RunState& state() { return m_state; }
    TimePoint now() const { return m_at; }

private:
    void nextSerial();
    void limitPassed();
    void succeed();
    bool stopsBetweenSteps();

    const Guards& m_guards;
    const procedure::Plan& m_made;
    const std::shared_ptr<const procedure::Plan> m_rearranged; ///< keeps m_plan alive
    const procedure::Plan& m_plan;
    RunState& m_state;
    TimePoint m_at;
    std::shared_ptr<const quorum::Reading> m_reading;
    std::vector<Effect> m_effects;
    bool m_durable = false;
    bool m_isObserved = false;
};

} // namespace quorate::run::detail
