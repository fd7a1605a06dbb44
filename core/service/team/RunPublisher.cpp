// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/team/RunPublisher.h"

#include "core/procedure/plan/Planner.h"
#include "core/service/team/RecordOf.h"

namespace quorate::service {
namespace {

constexpr Millis kRecordDelay{300};           ///< changes within this time are written together
constexpr Millis kRecordWaitMax = Seconds(2); ///< then the run goes on without the silent hosts
constexpr Millis kRecordRepeat = Seconds(60); ///< for hosts that were off or full

} // namespace

RunPublisher::RunPublisher(Options options)
    : m_of(std::move(options))
    , m_createdAt(m_of.clock.now())
{
    m_soon.setSingleShot(true);
    connect(&m_soon, &QTimer::timeout, this, &RunPublisher::flush);
}

Epoch RunPublisher::epoch() const
{
    Epoch ours = epochOf(m_of.state);
    if (!m_of.computer.isEmpty() && !ours.by.endsWith(u'@' + m_of.computer)) {
        ours.by += u'@' + m_of.computer;
    }
    return ours;
}

bool RunPublisher::isOffered() const
{
    return m_of.platform.offered<platform::RunRecords>().has_value();
}

void RunPublisher::follow(bool isJournalled)
{
    if (run::isEnded(m_of.state.phase)) {
        if (isJournalled) {
            flush();
        }
    } else if (!m_soon.isActive() && (isJournalled || m_of.clock.now() - m_sentAt > kRecordRepeat)
               && isOffered()) {
        m_soon.start(kRecordDelay);
    }
}

void RunPublisher::flush()
{
    static_cast<void>(write(m_of.clock.now() - m_sentAt > kRecordRepeat));
}

Async<bool> RunPublisher::writeAhead() { return write(true); }

Async<bool> RunPublisher::write(bool evenIfSame)
{
    m_soon.stop();
    const auto records = m_of.platform.offered<platform::RunRecords>();
    if (!records || m_of.state.phase == run::RunPhase::TakenOver) {
        return ready<bool>(false);
    }
    RunRecord record = recordOf(m_of.plan, m_of.state);
    record.epoch = epoch();
    (*records)->actAs(record.epoch);
    const bool isLast = record.endedAt || record.isHandedOver;
    if ((m_isInDoubt && !isLast) || (record == m_sent && !evenIfSame)) {
        return ready<bool>(false);
    }
    m_sent = record;
    record.updatedAt = m_sentAt = m_of.clock.now();
    record.home = m_of.home;
    record.planHash = m_of.planHash;
    if (m_planYaml.isEmpty()) {
        m_planYaml = procedure::toYaml(m_of.plan);
    }
    ++m_writes;
    const Resolver<bool> out;
    const auto finish = [this, out](const Result<bool>& written) {
        const Result<bool> result = !written && written.error().code == kTakenOver
                                        ? written
                                        : Result<bool>(written.value_or(false));
        m_writes -= out.resolve(result) ? 1 : 0;
        m_of.onWritten(result);
    };
    deliver((*records)->publish(record, m_planYaml, isLast), this, finish);
    QTimer::singleShot(kRecordWaitMax, this, [out, finish] {
        if (!out.isResolved()) {
            finish(false);
        }
    });
    return out.future();
}

Async<bool> RunPublisher::confirm()
{
    const auto records = m_of.platform.offered<platform::RunRecords>();
    if (!records) {
        return ready<bool>(true);
    }
    (*records)->actAs(epoch());
    if (!m_sent && !m_of.state.schedule && m_of.state.startedAt >= m_createdAt) {
        return ready<bool>(true); // nobody knows of this run yet
    }
    m_isInDoubt = true;
    const bool expectsLosses =
        m_of.plan.purpose != procedure::Purpose::Maintenance || !m_of.state.nodesDown.empty();
    const Resolver<bool> out;
    deliver((*records)->confirm(epoch(), expectsLosses), this,
            [this, out](const Result<bool>& sure) {
                m_isInDoubt = !sure;
                out.resolve(sure);
            });
    return out.future();
}

} // namespace quorate::service
