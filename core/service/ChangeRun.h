// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Clock.h"
#include "core/service/Change.h"
#include "core/service/ChangeErrors.h"
#include "core/store/OpenAct.h"

#include <QObject>
#include <QTimer>

#include <stop_token>

namespace quorate::service {

/// What a change needs of its cluster.
struct ChangeEnvironment {
    platform::Platform& platform;
    const Clock& clock;
    QString leaseOwner{};
    double speed = 1; ///< of a practice cluster
    /// Observes every node; answers the refusal, or nothing when the step may be sent.
    std::function<Async<std::optional<Error>>(const ChangeStep&)> askGate{};
    std::function<std::optional<Observation>(const NodeId&)> lastObservation{};
    /// Durable when it returns.
    std::function<Result<void>(const QString& text)> note{};
    /// The same, for whoever comes after a crash.
    std::function<Result<void>(const store::OpenAct&)> keep{};
    std::function<void(const ActTarget&)> forget{};
    /// What was kept of the same act; its program has gone, for we hold the lease by now.
    std::function<std::optional<store::OpenAct>(const ActTarget&, const Act&)> findOpen{};
};

/// Carries a change out, be it one act or several steps: lease, then for each step a fresh gate, a
/// durable entry, the request, and what comes of it. A request without a certain answer is asked
/// about where the platform can tell (ChangeStep::act), and sent again with the same key only after
/// the lease and the gate were asked again; so is everything after a gap (Clock::awakeSince). An
/// act that was cut short by a crash goes on in the same way. Ends by itself, at the latest after
/// the step's limit.
class ChangeRun final : public QObject {
    Q_OBJECT
public:
    ChangeRun(ChangeEnvironment environment, Change change, QObject* parent); ///< one step at least
    ~ChangeRun() override;

    [[nodiscard]] Async<OperationStatus> start(); ///< of the last step
    /// At once while the step was not sent, or when it can be stopped (ChangeStep::canStop); else
    /// before the next one. Gives the lease back, also one that is just being taken.
    void stop();
    [[nodiscard]] const ChangeProgress& progress() const { return m_progress; }
    [[nodiscard]] const ChangeStep& step() const; ///< at work, or the last one
    [[nodiscard]] TimePoint startedAt() const { return m_startedAt; }

Q_SIGNALS:
    void changed();
    void ended(); ///< once, when it needs nothing more of the cluster

private:
    void begin(); ///< the step, or the step anew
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
    void onLimit();
    [[nodiscard]] bool isOutdated() const; ///< what was granted and allowed is of before a gap
    [[nodiscard]] Millis limit() const;
    [[nodiscard]] ChangeWords words() const;
    void say(const QString& message, double progress);
    void finish(Result<OperationStatus> outcome);
    void releaseLease();
    void tellOutcome();
    void tellEnd();

    ChangeEnvironment m_environment;
    Change m_change;
    ChangeProgress m_progress;
    TimePoint m_startedAt;
    Resolver<OperationStatus> m_resolver;
    std::optional<Result<OperationStatus>> m_outcome; ///< until it is told
    std::stop_source m_stop;
    QTimer m_again;
    QTimer m_limit; ///< of the step
    QTimer m_renew;
    TimePoint m_awakeSince{}; ///< when the step was begun
    // Of the step:
    platform::IdempotencyKey m_key;
    std::optional<Observation> m_before;
    std::optional<OperationId> m_operation;
    std::optional<Error> m_unanswered; ///< of the last request without a certain answer
    bool m_kept = false;               ///< for whoever comes after a crash
    int m_leaseTries = 0;              ///< that failed before it was sent
    int m_sends = 0;
    double m_farthest = 0; ///< the most progress that was reported

    bool m_leaseAsked = false; ///< and not answered for yet
    bool m_leaseHeld = false;
    bool m_stopWanted = false;
    bool m_endTold = false;
};

} // namespace quorate::service
