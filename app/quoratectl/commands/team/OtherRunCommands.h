// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/quoratectl/Session.h"
#include "core/service/team/OtherRuns.h"

namespace quorate::ctl {

/// A colleague's run, and the cluster whose hosts have recorded it.
struct FoundRun {
    service::ClusterService* cluster = nullptr;
    service::OtherRunPtr run{};
};

/// Asks the hosts of the named cluster, or of all. Warns of clusters that do not respond in time.
void withOtherRuns(Session& session, const std::function<void(const std::vector<FoundRun>&)>& use);
/// After that, the names of the clusters that it has warned of.
[[nodiscard]] QStringList silentClusters(Session& session);
/// Calls `other` if the command line means a colleague's run, and otherwise `own`. No host is asked
/// if it names a run of our own, or names none while one of ours is unfinished.
void withChosenRun(Session& session, const std::function<void()>& own,
                   const std::function<void(const FoundRun&)>& other);

void showOtherRun(Session& session, const FoundRun& found);
/// Ends the session for a command that only the run's coordinator can give.
void refuseOtherRun(Session& session, const FoundRun& found);

} // namespace quorate::ctl
