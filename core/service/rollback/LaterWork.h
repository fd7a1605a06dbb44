// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/run/RunService.h"

namespace quorate::service {

/// The readable runs on its cluster that are newer than this one, the newest first.
[[nodiscard]] std::vector<RunViewPtr> runsSince(const RunService& runs, const run::RunView& run);

/// Precondition "newer-upgrade" if a later run has changed what a rollback of `upgrade` restores.
[[nodiscard]] std::optional<Error> laterWorkRefusal(const RunService& runs,
                                                    const run::RunView& upgrade);
/// The same for any plan. A rollback that names no run reverts the upgrade from its target version.
[[nodiscard]] std::optional<Error> laterWorkRefusal(const RunService& runs,
                                                    const procedure::Plan& plan);

} // namespace quorate::service
