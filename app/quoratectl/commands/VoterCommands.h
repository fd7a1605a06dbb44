// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/quoratectl/Session.h"

namespace quorate::ctl {

/// Confirms that `names` (each may be a comma-separated list) are all the voters, then calls
/// `then`. Does only that if there are no names. Ends the session on an error.
void confirmVotersThen(Session& session, service::ClusterService& cluster, const QStringList& names,
                       const std::function<void()>& then);
/// How to confirm the voters; empty if they need no confirmation.
[[nodiscard]] Text votersHint(const service::ClusterStatus& status);

} // namespace quorate::ctl
