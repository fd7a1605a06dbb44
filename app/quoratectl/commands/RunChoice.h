// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/quoratectl/Session.h"

namespace quorate::ctl {

/// The run that the arguments name, or else the latest one. Null if there is no readable run.
[[nodiscard]] Result<service::RunViewPtr> chosenRun(Session& session);
/// Like chosenRun(), but on failure ends the session with the reason and returns null.
[[nodiscard]] service::RunViewPtr chosenRunOrEnd(Session& session);

/// The clusters that --cluster and --environment leave, removed ones too; nullopt: all. A connected
/// cluster comes before removed ones of its name. Contacts none.
[[nodiscard]] Result<std::optional<std::vector<ClusterId>>> chosenClusters(Session& session);

/// Releases leases that a killed program has left on these clusters, then calls `next`. The wait is
/// limited so that a listing stays quick.
void afterLeases(Session& session, const std::vector<ClusterId>& clusters,
                 std::function<void()> next);

} // namespace quorate::ctl
