// SPDX-License-Identifier: GPL-3.0-or-later
// How Runner carries out the effects that the engine asks for, and feeds their answers back.
#include "core/platform/LeaseRefusal.h"
#include "core/service/run/Pace.h"
#include "core/service/run/RunPolls.h"
#include "core/service/run/Runner.h"
#include "core/service/team/RunPublisher.h"

#include <QPointer>

#include <algorithm>

namespace quorate::service {
namespace {

constexpr Millis kLeaseLifeMin = Seconds(1);
/// How long a run that is ended at once waits for the release of its lease.
constexpr Millis kHurriedRelease = Seconds(2);

} // namespace

void Runner::start(const run::effect::LookNow&) { m_polls->pollNow(); }

void Runner::onPublished(const Result<bool>& written)
{
    if (run::isEnded(m_state.phase)) {
        report();
    } else if (!written) {
        giveWay(written.error());
    }
}

/// The hosts learn of an action first, and may answer that the run has been taken over.
void Runner::start(const run::effect::Perform& effect)
{
    const auto* command = std::get_if<act::Command>(&effect.act);
    if (!m_publisher->isOffered() || effect.serial == run::effect::Perform::kAhead
        || (command != nullptr && command->run.isEmpty())) {
        send(effect);
        return;
    }
    whenAnswered(m_publisher->writeAhead(), [this, effect](const Result<bool>& written) {
        if (!written) {
            feed(run::event::Performed{effect.serial, fail(written.error())});
        } else if (!run::isEnded(m_state.phase) && !m_state.live.overlay) {
            send(effect);
        }
    });
}

void Runner::send(const run::effect::Perform& effect)
{
    const auto report = [this, serial = effect.serial](Result<OperationId> answer) {
        feed(run::event::Performed{serial, std::move(answer)});
    };
    const auto* staging = std::get_if<act::StagePackage>(&effect.act);
    if (staging == nullptr || !m_package || !effect.target.node) {
        // Stopping the runner does not stop the act: it continues and is found again on resume.
        whenAnswered(
            m_platform.perform(effect.target, effect.act, platform::IdempotencyKey{effect.key},
                               m_platform.capabilities().canStop(effect.act) ? std::stop_token()
                                                                             : m_stop.get_token()),
            report);
        return;
    }
    // Staging is not a node operation. Once it ends, the node itself reports the package as
    // verified.
    whenAnswered(m_platform.stage(*m_package, {*effect.target.node}, {}, m_stop.get_token()),
                 [report, key = effect.key](const Result<std::vector<StagedPackage>>& staged) {
                     report(staged ? Result<OperationId>(OperationId{key})
                                   : Result<OperationId>(fail(staged.error())));
                 });
}

void Runner::start(const run::effect::Follow& effect)
{
    later(pauseBeforeFollowing(m_plan, m_state, effect.after, m_clock.now()), [this, effect] {
        whenAnswered(m_platform.follow(effect.target, effect.operation, m_stop.get_token()),
                     [this, serial = effect.serial](Result<OperationStatus> answer) {
                         feed(run::event::Followed{serial, std::move(answer)});
                     });
    });
}

void Runner::start(const run::effect::Probe& effect)
{
    later(effect.after, [this, effect] {
        whenAnswered(m_platform.probe(effect.target, effect.act,
                                      platform::IdempotencyKey{effect.key}, effect.before,
                                      m_stop.get_token()),
                     [this, serial = effect.serial](Result<ProbeOutcome> answer) {
                         feed(run::event::Probed{serial, std::move(answer)});
                     });
    });
}

void Runner::start(const run::effect::Inspect& effect)
{
    later(effect.after, [this, effect] {
        const auto inspect = [this](const procedure::InspectionRequest& request) {
            return m_inspect ? m_inspect(request, m_stop.get_token())
                             : ready<procedure::Inspection>(fail(cancelledError()));
        };
        whenAnswered(m_survey.answer(effect, m_plan, m_state.current, inspect),
                     [this, serial = effect.serial](Result<procedure::Inspection> answer) {
                         feed(run::event::Inspected{serial, std::move(answer)});
                     });
    });
}

void Runner::start(const run::effect::Admit& effect)
{
    whenAnswered(m_admit ? m_admit(effect.overrides)
                         : ready<procedure::Inspection>(fail(cancelledError())),
                 [this, serial = effect.serial](Result<procedure::Inspection> answer) {
                     feed(run::event::Inspected{serial, std::move(answer)});
                 });
}

void Runner::start(const run::effect::AcquireLease& effect)
{
    later(effect.after, [this, effect] {
        // A process that resumes a run has not fetched its permissions yet.
        const auto confirm = [publisher = QPointer(m_publisher.get())](bool) {
            return publisher ? publisher->confirm() : ready<bool>(fail(cancelledError()));
        };
        // On hosts, this would only repeat the discovery of the admission.
        const bool isPrepared =
            std::exchange(m_isJustAdmitted, false) && m_platform.capabilities().areFixed;
        whenAnswered(
            andThen(isPrepared ? ready<bool>(true) : m_platform.prepare(m_stop.get_token()),
                    confirm),
            [this, effect](const Result<bool>& asked) { acquireLease(effect, asked); });
    });
}

void Runner::acquireLease(const run::effect::AcquireLease& effect, const Result<bool>& asked)
{
    if (run::isEnded(m_state.phase) || m_state.isHandedOver) {
        return;
    }
    const platform::Capabilities able = m_platform.capabilities();
    if (!asked) {
        feed(run::event::LeaseAnswered{false, fail(asked.error())});
    } else if (const auto refusal = platform::leaseRefusal(able)) {
        feed(run::event::LeaseAnswered{false, fail(*refusal)});
    } else if (!able.lease) {
        feed(run::event::LeaseAnswered{false, std::optional<TimePoint>()});
    } else {
        whenAnswered(
            m_platform.acquireLease(leaseOwnerOf(m_state, m_home), effect.note, m_stop.get_token()),
            [this, askedAt = m_clock.now()](Result<platform::Lease> answer) {
                feedLease(false, askedAt, std::move(answer));
            });
    }
}

void Runner::start(const run::effect::RenewLease&)
{
    whenAnswered(m_platform.renewLease(leaseOwnerOf(m_state, m_home), m_stop.get_token()),
                 [this, askedAt = m_clock.now()](Result<platform::Lease> answer) {
                     feedLease(true, askedAt, std::move(answer));
                 });
}

void Runner::feedLease(bool renewal, TimePoint askedAt, Result<platform::Lease> answer)
{
    Result<std::optional<TimePoint>> until = std::optional<TimePoint>();
    if (answer) {
        // The cluster's clock may differ from ours, so count the lease lifetime from our request,
        // which precedes the grant.
        if (!renewal) {
            m_leaseLife = std::clamp(Millis(answer->expiresAt - answer->acquiredAt), kLeaseLifeMin,
                                     platform::kLeaseLife);
        }
        until = askedAt + m_leaseLife;
    } else {
        until = fail(std::move(answer).error());
    }
    feed(run::event::LeaseAnswered{renewal, std::move(until)});
}

void Runner::start(const run::effect::ReleaseLease&)
{
    if (!m_platform.capabilities().lease) {
        return;
    }
    m_releasing = true;
    const auto finish = [this](const Result<bool>& given) {
        if (std::exchange(m_releasing, false)) {
            m_leaseLeft = !given;
            report();
        }
    };
    deliver(giveLeaseBack(), this, finish);
    if (m_isHurried) {
        later(kHurriedRelease, [finish] { finish(fail(cancelledError())); });
    }
}

} // namespace quorate::service
