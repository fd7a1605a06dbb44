// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/change/ChangeRun.h"

#include "core/base/Refusal.h"
#include "core/service/change/ActWords.h"
#include "core/service/cluster/LeaseRelease.h"

#include <QPointer>
#include <QUuid>

namespace quorate::service {
namespace {

constexpr int kSendsMax = 3;                 ///< docs/limits.md, attempts at one step; same key
constexpr int kLeaseTriesMax = 6;            ///< three seconds in total; our own choice
constexpr Millis kLookInterval{500};         ///< between polls of a step; our own choice
constexpr Millis kReleaseLimit = Seconds(5); ///< our own choice; a few short requests
/// The request waits behind a poll on the same connection, and a member that hangs makes that slow.
constexpr Millis kReleaseLimitOverSsh = Seconds(15);
constexpr Millis kPostcheckInterval = Seconds(2);

template <typename Kind>
bool isAct(const ChangeStep& step)
{
    return step.act && std::holds_alternative<Kind>(*step.act);
}

platform::IdempotencyKey newKey() { return {QUuid::createUuid().toString(QUuid::WithoutBraces)}; }

} // namespace

ChangeRun::ChangeRun(ChangeEnvironment environment, Change change, QObject* parent)
    : QObject(parent)
    , m_environment(std::move(environment))
    , m_change(std::move(change))
    , m_startedAt(m_environment.clock.now())
    , m_key(newKey())
{
    m_progress.title = m_change.title;
    m_progress.steps = static_cast<int>(m_change.steps.size());
    m_again.setSingleShot(true);
    m_again.setInterval(kLookInterval);
    m_limit.setSingleShot(true);
    m_renew.setInterval(m_environment.renewInterval);
    connect(&m_again, &QTimer::timeout, this, &ChangeRun::goOn);
    connect(&m_limit, &QTimer::timeout, this, &ChangeRun::onLimit);
    connect(&m_renew, &QTimer::timeout, this, [this] {
        // A lost lease does not undo what was sent; the next step will say who holds it.
        deliver(m_environment.platform.renewLease(m_environment.leaseOwner, m_stop.get_token()),
                this, [](const Result<platform::Lease>&) {});
    });
}

ChangeRun::~ChangeRun()
{
    m_stop.request_stop();
    m_resolver.resolve(fail(cancelledError()));
}

const ChangeStep& ChangeRun::step() const
{
    return m_change
        .steps[static_cast<std::size_t>(std::min(m_progress.done, m_progress.steps - 1))];
}

Async<OperationStatus> ChangeRun::start()
{
    begin();
    return m_resolver.future();
}

/// If we already hold the lease, acquiring it renews it.
void ChangeRun::begin()
{
    m_awakeSince = m_environment.clock.awakeSince();
    m_progress.step = step().title;
    if (!m_environment.platform.capabilities().lease
        || (m_change.isHarmless && m_environment.leaseOwner.isEmpty())) {
        onHeld();
        return;
    }
    say(Text::tr("Acquiring the maintenance lease"), 0);
    if (m_progress.ended) {
        return; // a slot has stopped the change
    }
    m_leaseAsked = true;
    // No stop token: the lease could be granted despite a stop, and must then be released.
    deliver(
        m_environment.platform.acquireLease(m_environment.leaseOwner, m_change.title.english(), {}),
        this, [this](const Result<platform::Lease>& lease) { onLease(lease); });
}

bool ChangeRun::isOutdated() const { return m_environment.clock.awakeSince() != m_awakeSince; }

void ChangeRun::onLease(const Result<platform::Lease>& lease)
{
    m_leaseAsked = false;
    m_leaseHeld = lease || (m_leaseHeld && !isHeldByAnother(lease.error()));
    if (m_progress.ended) { // stopped meanwhile; with no response, we may still hold the lease
        m_leaseHeld = m_leaseHeld || (!lease && isNoAnswer(lease.error()));
        releaseLease();
    } else if (isOutdated()) {
        begin();
    } else if (lease) {
        m_renew.start();
        onHeld();
    } else if (m_sends > 0 ? !isHeldByAnother(lease.error()) // the step may still succeed
                           : mayPass(lease.error()) && ++m_leaseTries < kLeaseTriesMax) {
        say(Text::tr("Waiting for the maintenance lease: %1").arg(lease.error().message), 0);
        m_again.start();
    } else {
        Error error = lease.error();
        if (error.kind == ErrorKind::Conflict) {
            error.kind = ErrorKind::Precondition;
            error.code = QStringLiteral("lease-held");
        }
        finish(fail(std::move(error)));
    }
}

void ChangeRun::onHeld()
{
    const bool mayBeOpen = step().act && !step().byHand && !m_kept;
    const auto open = mayBeOpen ? m_environment.findOpen(step().target, *step().act) : std::nullopt;
    if (open) {
        takeUp(*open);
    } else if (step().act || step().leaving || step().refusal || step().precheck) {
        askGate();
    } else {
        send();
    }
}

/// Like a request that got no response: first probe whether the node has done the act.
void ChangeRun::takeUp(const store::OpenAct& open)
{
    m_key.value = open.key;
    m_before.emplace();
    m_before->node = open.node;
    m_before->self.bootId = open.bootId;
    m_unanswered = cutShortError();
    m_kept = true;
    m_sends = 1;
    m_isLeftOver = true;
    m_limit.start(limit());
    say(Text::tr("Checking whether an earlier, interrupted attempt completed"), 0);
    probe();
}

void ChangeRun::askGate()
{
    say(Text::tr("Refreshing the state of every node"), 0);
    deliver(m_environment.askGate(step()), this, [this](Result<std::optional<Error>> refusal) {
        if (m_progress.ended) {
            return;
        }
        if (isOutdated()) {
            begin();
        } else if (!refusal) {
            finish(fail(std::move(refusal).error()));
        } else if (*refusal) {
            finish(fail(**std::move(refusal)));
        } else {
            send();
        }
    });
}

Result<void> ChangeRun::keep()
{
    if (!step().act || step().byHand) {
        return {};
    }
    m_kept = true;
    return m_environment.keep({.node = step().target.node.value_or(NodeId{}),
                               .act = *step().act,
                               .key = m_key.value,
                               .bootId = m_before ? m_before->self.bootId : QString(),
                               .owner = m_environment.leaseOwner,
                               .at = m_environment.clock.now()});
}

void ChangeRun::forget()
{
    if (std::exchange(m_kept, false)) {
        m_environment.forget(step().target);
    }
}

void ChangeRun::send()
{
    if (m_sends == 0 && step().act && step().target.node) {
        m_before = m_environment.lastObservation(*step().target.node);
    }
    const auto noted = keep().and_then([&] { return m_environment.note(words().sendNote()); });
    if (!noted) {
        finish(fail(noted.error()));
        return;
    }
    if (isOutdated()) {
        begin();
        return;
    }
    say(step().byHand
            ? Text::tr("Watching %1").arg(words().whom())
            : words().about(Text::tr("Sending to %1"), Text::tr("Sending to the cluster")),
        0);
    if (m_progress.ended) {
        return; // a slot has stopped the change
    }
    if (m_sends++ == 0) {
        m_limit.start(limit());
    }
    auto& to = m_environment.platform;
    auto sent = step().act
                    ? andThen(to.perform(step().target, *step().act, m_key, m_stop.get_token()),
                              [](const OperationId& id) -> Result<OperationStatus> {
                                  OperationStatus running;
                                  running.id = id;
                                  return running;
                              })
                    : step().send(to, m_key, m_stop.get_token());
    deliver(std::move(sent), this,
            [this](Result<OperationStatus> answer) { onSent(std::move(answer)); });
}

void ChangeRun::onSent(Result<OperationStatus> answer)
{
    if (m_progress.ended) {
        return;
    }
    if (answer && answer->state == OperationStatus::State::Running) {
        m_operation = answer->id;
        follow();
        return;
    }
    if (answer) {
        take(*answer);
        return;
    }
    const Error& error = answer.error();
    const bool isOpen = step().act ? !step().byHand && !isRefusal(error)
                                   : m_sends < kSendsMax && leavesOutcomeOpen(error);
    if (isOpen) {
        say(Text::tr("No response: %1").arg(error.message), 0);
        m_unanswered = error;
        m_again.start();
    } else {
        finish(fail(error));
    }
}

void ChangeRun::goOn()
{
    if (m_operation) {
        follow();
    } else if (step().act && m_sends > 0) {
        probe();
    } else {
        begin(); // same key, so the receiver does not act twice
    }
}

void ChangeRun::follow()
{
    deliver(m_environment.platform.follow(step().target, *m_operation, m_stop.get_token()), this,
            [this](const Result<OperationStatus>& answer) { onFollowed(answer); });
}

void ChangeRun::onFollowed(const Result<OperationStatus>& answer)
{
    if (m_progress.ended) {
        return;
    }
    m_isSilent = !answer && isNoAnswer(answer.error());
    if (answer) {
        take(*answer);
    } else if (answer.error().kind == ErrorKind::NotFound && step().act) {
        if (isOutdated()) { // a gap ends locally driven operations; they may be restarted
            m_operation.reset();
            m_unanswered = cutShortError();
        }
        probe();
    } else if (endsLooking(answer.error())) {
        finish(fail(answer.error()));
    } else if (isNoAnswer(answer.error()) && isAct<act::Shutdown>(step())) {
        stepDone(succeeded(
            m_operation,
            Text::tr("%1 accepted the request and has stopped responding").arg(words().whom())));
    } else {
        say(words().about(Text::tr("Waiting for %1 to respond again"),
                          Text::tr("Waiting for the cluster to respond again")),
            m_progress.progress);
        m_again.start();
    }
}

void ChangeRun::take(const OperationStatus& status)
{
    if (step().onEnd && status.state != OperationStatus::State::Running) {
        if (const auto taken = step().onEnd(status); !taken) {
            finish(fail(taken.error()));
            return;
        }
    }
    switch (status.state) {
    case OperationStatus::State::Running:
        if (isAct<act::Redeploy>(step()) && status.progress > m_farthest) {
            m_farthest = status.progress;
            m_limit.start(limit()); // a rollout never times out while it makes progress
        }
        say(status.message, status.progress);
        m_again.start();
        return;
    case OperationStatus::State::Succeeded: stepDone(status); return;
    case OperationStatus::State::Failed:
        finish(fail(status.error.value_or(
            makeError(ErrorKind::Server, QStringLiteral("operation-failed"), status.message))));
        return;
    }
}

void ChangeRun::probe()
{
    deliver(m_environment.platform.probe(step().target, *step().act, m_key, m_before,
                                         m_stop.get_token()),
            this, [this](const Result<ProbeOutcome>& answer) { onProbed(answer); });
}

void ChangeRun::onProbed(const Result<ProbeOutcome>& answer)
{
    if (m_progress.ended) {
        return;
    }
    if (!answer && answer.error().kind != ErrorKind::NotFound && endsLooking(answer.error())) {
        finish(fail(answer.error()));
        return;
    }
    const ProbeOutcome outcome = answer.value_or(ProbeOutcome::Unknown);
    // Resending a failed act with the same key returns the node's own error.
    const bool isNotDone = outcome == ProbeOutcome::NotDone || outcome == ProbeOutcome::Failed;
    const bool isOld = outcome != ProbeOutcome::Unknown && std::exchange(m_isLeftOver, false);
    const bool isUndone = outcome == ProbeOutcome::Undone;
    if (isOld && (isUndone || (outcome == ProbeOutcome::Done && isRepeatable(*step().act)))) {
        beginAfresh(); // the operator has asked for it again
    } else if (isUndone) {
        finish(fail(undoneError()));
    } else if (outcome == ProbeOutcome::Done) {
        stepDone(succeeded(m_operation,
                           isOld ? Text::tr("Already completed, so the request was not sent again")
                                 : Text::tr("Done")));
    } else if (!isNotDone || m_operation) {
        m_again.start();
    } else if (m_stopWanted) {
        finish(fail(words().stoppedError()));
    } else if (m_sends < kSendsMax) {
        // The lease may have expired while the connection was down. Another console may now hold it
        // and take out another node.
        begin();
    } else if (m_unanswered && !isNoAnswer(*m_unanswered)) {
        finish(fail(*m_unanswered));
    } else {
        finish(fail(words().notReceivedError()));
    }
}

void ChangeRun::stepDone(const OperationStatus& status)
{
    m_limit.stop();
    if (!step().postcheck) {
        recordDone(status);
        return;
    }
    say(Text::tr("Checking that everything is back on %1").arg(words().whom()),
        m_progress.progress);
    deliver(step().postcheck(), this, [this, status](const Result<bool>& isWhole) {
        if (m_progress.ended) {
            return;
        }
        if (!isWhole) {
            finish(fail(isWhole.error()));
        } else if (*isWhole) {
            recordDone(status);
        } else {
            QTimer::singleShot(kPostcheckInterval, this, [this, status] { stepDone(status); });
        }
    });
}

void ChangeRun::recordDone(const OperationStatus& status)
{
    const auto noted =
        step().logsTitleOnly ? Result<void>() : m_environment.note(words().doneNote());
    if (!noted) {
        finish(fail(noted.error()));
        return;
    }
    forget();
    ++m_progress.done;
    if (m_progress.done == m_progress.steps) {
        finish(status);
        return;
    }
    beginAfresh();
}

void ChangeRun::beginAfresh()
{
    m_key = newKey();
    m_before.reset();
    m_operation.reset();
    m_unanswered.reset();
    m_leaseTries = 0;
    m_sends = 0;
    m_farthest = 0;
    if (m_stopWanted) {
        finish(fail(words().stoppedError()));
    } else {
        begin();
    }
}

void ChangeRun::onLimit()
{
    Error error = words().timeoutError(limit());
    if (m_isSilent && !step().act && !words().whom().isEmpty()) { // an act may restart its node
        error.message = Text::tr("%1 stopped responding, so \"%2\" timed out after %3")
                            .arg(words().whom(), step().title, toDurationText(limit()));
        error.cure = Text::tr("Check %1. The action may still be running").arg(words().whom());
    }
    finish(fail(std::move(error)));
}

Millis ChangeRun::limit() const { return scaled(step().limit, m_environment.speed); }

void ChangeRun::stop()
{
    if (m_progress.ended) {
        return;
    }
    if (step().canStop || m_sends == 0) {
        m_stop.request_stop();
        finish(fail(words().stoppedError()));
    } else {
        m_stopWanted = true;
        say(Text::tr("Stopping after this step"), m_progress.progress);
    }
}

void ChangeRun::say(const Text& message, double progress)
{
    m_progress.message = message;
    m_progress.progress = progress;
    Q_EMIT changed();
}

ChangeWords ChangeRun::words() const
{
    return {m_change,
            step(),
            m_progress.done,
            m_sends > 0,
            m_operation.has_value(),
            m_unanswered.has_value(),
            m_key.value};
}

void ChangeRun::finish(Result<OperationStatus> outcome)
{
    if (std::exchange(m_progress.ended, true)) {
        return;
    }
    m_again.stop();
    m_limit.stop();
    m_renew.stop();
    if (outcome) {
        m_progress.progress = 1;
        m_progress.message = outcome->message;
    } else {
        outcome = fail(words().explained(std::move(outcome).error()));
        m_progress.error = outcome.error();
        m_progress.message = outcome.error().message;
        static_cast<void>(
            m_environment.note(words().endNote(outcome.error()))); // report the original error
        forget();
    }
    m_outcome = std::move(outcome);
    releaseLease();
}

/// Releases before reporting the end: the caller may exit then and must not leave the lease behind.
void ChangeRun::releaseLease()
{
    if (m_leaseAsked) { // onLease calls this again; the caller waits at most kReleaseLimit
        QTimer::singleShot(kReleaseLimit, this, [this] { tellOutcome(); });
        return;
    }
    if (!std::exchange(m_leaseHeld, false)) {
        tellEnd();
        return;
    }
    // No stop token: the request must go out even if this object is destroyed. If it is lost, the
    // lease expires.
    deliver(retry(kReleaseRetry,
                  [self = QPointer<ChangeRun>(this)] {
                      return self ? self->m_environment.platform.releaseLease(
                                 self->m_environment.leaseOwner, {})
                                  : ready<bool>(fail(cancelledError()));
                  }),
            this, [this](const Result<bool>&) { tellEnd(); });
    QTimer::singleShot(m_environment.usesSsh ? kReleaseLimitOverSsh : kReleaseLimit, this,
                       [this] { tellEnd(); });
}

void ChangeRun::tellOutcome()
{
    if (m_outcome) {
        m_resolver.resolve(*std::exchange(m_outcome, std::nullopt));
    }
}

void ChangeRun::tellEnd()
{
    tellOutcome();
    if (!std::exchange(m_endTold, true)) {
        Q_EMIT ended();
    }
}

} // namespace quorate::service
