// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/Context.h"

namespace quorate::service {

/// How the hosts and settings differ, for the activity. It names no values.
[[nodiscard]] TextList connectionChanges(const ClusterFile& before, const ClusterFile& after);

/// Records in the activity how the cluster's excluded packages have changed, if they have.
[[nodiscard]] Result<void> logExclusions(const Context& context, const ClusterId& cluster,
                                         const QStringList& before, const QStringList& after);

/// Precondition "run-active" or "act-active" if the change would endanger work on the cluster. A
/// paused run may need a corrected setting or login, but relies on its hosts and their kinds.
[[nodiscard]] Result<void> checkEdit(const Context& context, const store::ClusterProfile& before,
                                     const ClusterFile& after, bool isAtWork);

} // namespace quorate::service
