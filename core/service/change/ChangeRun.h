// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Clock.h"
#include "core/service/change/ChangeErrors.h"
#include "core/service/change/ChangeWords.h"
#include "core/service/cluster/Change.h"
#include "core/store/OpenAct.h"

#include <QObject>
#include <QTimer>

#include <stop_token>

namespace quorate::service {

/// What a change needs from its cluster.
struct ChangeEnvironment {
    platform::Platform& platform;
    const Clock& clock;
    QString leaseOwner{};
    double speed = 1;                   ///< a practice cluster's speed
    bool usesSsh = false;               ///< as in PlatformFacts
    Millis renewInterval = Seconds(60); ///< a third of the lease lifetime: docs/limits.md
    /// Observes every node. Resolves to a refusal, or to nullopt if the step may be sent.
    std::function<Async<std::optional<Error>>(const ChangeStep&)> askGate{};
    std::function<std::optional<Observation>(const NodeId&)> lastObservation{};
    /// Adds an activity entry, which is durable on return.
    std::function<Result<void>(const StepNote&)> note{};
    /// Durably records an open act, for crash recovery.
    std::function<Result<void>(const store::OpenAct&)> keep{};
    std::function<void(const ActTarget&)> forget{};
    /// Finds an earlier record of the same act. Its process is gone, since we now hold the lease.
    std::function<std::optional<store::OpenAct>(const ActTarget&, const Act&)> findOpen{};
};

/// Carries out a change of one or more steps. It takes the lease; then, for each step, it asks the
/// gate, writes a durable entry, sends the request and follows the result. If a request gets no
/// definite response, it is probed where the platform supports that (ChangeStep::act). It is resent
/// with the same key only after the lease and the gate are checked again. The same applies after a
/// gap (Clock::awakeSince) and to an act cut short by a crash. Always ends, at the latest when the
/// step times out.
class ChangeRun final : public QObject {
    Q_OBJECT
public:
    ChangeRun(ChangeEnvironment environment, Change change, QObject* parent); ///< needs 1+ steps
    ~ChangeRun() override;

    [[nodiscard]] Async<OperationStatus> start(); ///< resolves to the last step's status
    /// Stops at once if the step has not been sent or is stoppable (ChangeStep::canStop), otherwise
    /// before the next step. Releases the lease, even one that is still being acquired.
    void stop();
    [[nodiscard]] const ChangeProgress& progress() const { return m_progress; }
    [[nodiscard]] const ChangeStep& step() const; ///< the current step, or the last one
    [[nodiscard]] const std::vector<ChangeStep>& steps() const { return m_change.steps; }
    [[nodiscard]] TimePoint startedAt() const { return m_startedAt; }

Q_SIGNALS:
    void changed();
    void ended(); ///< emitted once, when the cluster is no longer needed

private:
    void begin();       ///< starts or restarts the step
    void beginAfresh(); ///< with a new idempotency key
    void onLease(const Result<platform::Lease>& lease);
    void onHeld();
    void takeUp(const store::OpenAct& open);
    void askGate();
    void send();
    [[nodiscard]] Result<void> keep();
    void forget();
    void onSent(Result<OperationStatus> answer);
    void goOn(); ///< after a pause
    void follow();
    void onFollowed(const Result<OperationStatus>& answer);
    void take(const OperationStatus& status);
    void probe();
    void onProbed(const Result<ProbeOutcome>& answer);
    void stepDone(const OperationStatus& status);
    void recordDone(const OperationStatus& status);
    void onLimit();
    [[nodiscard]] bool isOutdated() const; ///< the lease and the gate's verdict predate a gap
    [[nodiscard]] Millis limit() const;
    [[nodiscard]] ChangeWords words() const;
    void say(const Text& message, double progress);
    void finish(Result<OperationStatus> outcome);
    void releaseLease();
    void tellOutcome();
    void tellEnd();

    ChangeEnvironment m_environment;
    Change m_change;
    ChangeProgress m_progress;
    TimePoint m_startedAt;
    Resolver<OperationStatus> m_resolver;
    std::optional<Result<OperationStatus>> m_outcome; ///< held until reported
    std::stop_source m_stop;
    QTimer m_again;
    QTimer m_limit; ///< step timeout
    QTimer m_renew;
    TimePoint m_awakeSince{}; ///< Clock::awakeSince at the start of the step
    // State of the current step:
    platform::IdempotencyKey m_key;
    std::optional<Observation> m_before;
    std::optional<OperationId> m_operation;
    std::optional<Error> m_unanswered; ///< error of the last request with no definite response
    bool m_kept = false;               ///< recorded for crash recovery
    int m_leaseTries = 0;              ///< failed attempts before sending
    int m_sends = 0;
    bool m_isLeftOver = false; ///< from a crash, and no probe has said yet what became of it
    bool m_isSilent = false;   ///< the latest poll of the operation got no response
    double m_farthest = 0;     ///< highest progress reported

    bool m_leaseAsked = false; ///< a lease request is in flight
    bool m_leaseHeld = false;
    bool m_stopWanted = false;
    bool m_endTold = false;
};

} // namespace quorate::service
