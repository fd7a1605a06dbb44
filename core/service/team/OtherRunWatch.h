// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/Context.h"
#include "core/service/team/OtherRuns.h"

namespace quorate::service {

/// Tells colleagues' work on one cluster from our own.
class OtherRunWatch {
public:
    OtherRunWatch(const Context& context, platform::Platform& platform)
        : m_context(context)
        , m_platform(platform)
    {}

    /// Adds `otherRuns` and the snapshot's `otherWork`, and the lease if the polls report it.
    void addTo(ClusterStatus& status);

private:
    [[nodiscard]] bool isOwn(const platform::StoredRun& stored);
    [[nodiscard]] bool isOwn(const platform::Lease& lease) const;
    void closeIfEnded(platform::RunRecords& records, RunRecord record);

    const Context& m_context;
    platform::Platform& m_platform;
    QString m_home = m_context.store.copyMark();
    std::set<RunId> m_own;
    std::map<RunId, TimePoint> m_closeTriedAt;
};

} // namespace quorate::service
