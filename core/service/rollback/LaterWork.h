// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/run/RunService.h"

namespace quorate::service {

/// The cluster's newest readable run that fits, or null. Opens one run at a time, and stops at
/// `since`, which may be empty.
[[nodiscard]] RunViewPtr newestRun(const RunService& runs, const ClusterId& cluster,
                                   const RunId& since,
                                   const std::function<bool(const run::RunView&)>& fits);

/// Precondition "newer-upgrade" if a later run has changed what a rollback of `upgrade` restores.
[[nodiscard]] std::optional<Error> laterWorkRefusal(const RunService& runs,
                                                    const run::RunView& upgrade);
/// The same for any plan. A rollback that names no run reverts the upgrade from its target version.
[[nodiscard]] std::optional<Error> laterWorkRefusal(const RunService& runs,
                                                    const procedure::Plan& plan);

} // namespace quorate::service
