// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/team/OtherRunWatch.h"

namespace quorate::service {
namespace {

constexpr Millis kCloseRecordRetry = Seconds(30);

/// Another cluster on the same hosts matters only while its run holds their lease.
bool isAboutCluster(const platform::StoredRun& stored, const ClusterSnapshot& snapshot)
{
    QStringList keys;
    for (const NodeRecord& node : snapshot.nodes) {
        if (node.last && !node.last->cluster.clusterKey.isEmpty()) {
            keys.append(node.last->cluster.clusterKey);
        }
    }
    const RunRecord& record = stored.record;
    if (!stored.problem.isEmpty()) {
        return !record.endedAt;
    }
    return record.system == snapshot.identity.system.id
           && (keys.isEmpty() || record.clusterKey.isEmpty() || keys.contains(record.clusterKey));
}

} // namespace

/// A copy of the home folder knows the run, and a new folder in its place has the same mark.
bool OtherRunWatch::isOwn(const platform::StoredRun& stored)
{
    const RunId& id = stored.highest.run;
    const bool mayBe =
        stored.record.home == m_home || id != stored.record.epoch.run || !stored.problem.isEmpty();
    if (mayBe && !id.isEmpty() && !m_own.contains(id) && m_context.store.journal().run(id)) {
        m_own.insert(id);
    }
    return m_own.contains(id);
}

bool OtherRunWatch::isOwn(const platform::Lease& lease) const
{
    const QString home = lease.owner.section(QLatin1String(", home "), 1);
    return lease.ours
           || (home.isEmpty() ? lease.owner.startsWith(m_context.actor() + u',') : home == m_home);
}

/// A run may have ended while no host could be told.
void OtherRunWatch::closeIfEnded(platform::RunRecords& records, RunRecord record)
{
    const TimePoint now = m_context.clock->now();
    if (record.endedAt || record.isHandedOver
        || now - m_closeTriedAt[record.epoch.run] < kCloseRecordRetry) {
        return;
    }
    m_closeTriedAt[record.epoch.run] = now;
    if (const auto row = m_context.store.journal().run(record.epoch.run);
        row && row->ended && row->outcome != run::toString(run::RunPhase::TakenOver)) {
        record.phase = row->outcome;
        record.endedAt = record.updatedAt = now;
        static_cast<void>(records.publish(record, {}, false));
    }
}

void OtherRunWatch::addTo(ClusterStatus& status)
{
    if (const auto records = m_platform.offered<platform::RunRecords>()) {
        status.lease = (*records)->knownLease();
        const std::vector<platform::StoredRun> known = (*records)->known();
        for (const platform::StoredRun& stored : known) {
            if (!isOwn(stored)) {
                if (isAboutCluster(stored, *status.snapshot)) {
                    OtherRun other = judgeRun(stored, status.lease, status.assessedAt, known);
                    if (other.state == OtherRun::State::Silent && status.nodesReachable == 0) {
                        other.state = OtherRun::State::Running; // it is we who have lost contact
                    }
                    status.otherRuns.push_back(std::make_shared<const OtherRun>(std::move(other)));
                }
            } else if (!status.readOnly && stored.highest == stored.record.epoch) {
                closeIfEnded(**records, stored.record);
            }
        }
    }
    std::ranges::stable_sort(status.otherRuns, {}, &OtherRun::state);
    std::vector<OtherWork> work;
    bool isLeaseExplained = false;
    for (const OtherRunPtr& other : status.otherRuns) {
        if (other->state != OtherRun::State::Ended) {
            work.push_back({other->headline(), Text::sentences({other->advice()}),
                            otherRunRefusal(status, other).has_value()});
            isLeaseExplained = isLeaseExplained || (other->leaseUntil && other->isUnderWay());
        }
    }
    if (status.lease && !isLeaseExplained && !isOwn(*status.lease)) {
        work.push_back(
            {Text::join({Text::tr("%1 holds the maintenance lease").arg(status.lease->owner),
                         status.lease->note},
                        ": ")});
    }
    if (!work.empty()) {
        auto snapshot = std::make_shared<ClusterSnapshot>(*status.snapshot);
        snapshot->otherWork = std::move(work);
        status.snapshot = std::move(snapshot);
    }
}

} // namespace quorate::service
