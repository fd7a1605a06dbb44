// SPDX-License-Identifier: GPL-3.0-or-later
// The effects that a Runner carries out through its platform.
#include "core/service/run/Runner.h"

#include "core/platform/LeaseRefusal.h"

#include <algorithm>

namespace quorate::service {
namespace {

constexpr Millis kLeaseLifeMin = Seconds(1);

} // namespace

void Runner::start(const run::effect::Perform& effect)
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
    later(effect.after, [this, effect] {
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

void Runner::start(const run::effect::AcquireLease& effect)
{
    later(effect.after, [this, effect] {
        // A process that resumes a run has not fetched its permissions yet.
        whenAnswered(m_platform.prepare(m_stop.get_token()),
                     [this, effect](const Result<bool>& asked) { acquireLease(effect, asked); });
    });
}

void Runner::acquireLease(const run::effect::AcquireLease& effect, const Result<bool>& asked)
{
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
    deliver(giveLeaseBack(), this, [this](const Result<bool>& given) {
        m_releasing = false;
        m_leaseLeft = !given;
        report();
    });
}

} // namespace quorate::service
