// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/plan/UpgradeService.h"
#include "core/service/run/RunEffects.h"
#include "core/service/run/RunService.h"

namespace quorate::service {

/// Whether it makes sense to ask for a rollback: the run is an upgrade that has stopped or ended,
/// or a rollback that was given up. rollbackRequest may still refuse.
[[nodiscard]] bool offersRollback(const UpgradeService& upgrades, const run::RunView& view);

/// What to plan in order to revert a run. Planning and the checks then judge the cluster's present
/// state. Precondition errors, which name the ways that remain: "not-an-upgrade", "run-active",
/// "no-rollback", "newer-upgrade", "nothing-to-roll-back", "past-no-return".
[[nodiscard]] Result<PlanRequest> rollbackRequest(const RunService& runs,
                                                  const UpgradeService& upgrades, const RunId& id);

/// Whether a rollback is offered and would not be refused. Reads the stored plan.
[[nodiscard]] bool canRollBack(const RunService& runs, const UpgradeService& upgrades,
                               const run::RunView& view);

/// Whether the run's procedure has a rollback at all, or the run is one itself.
[[nodiscard]] bool hasRollbackProcedure(const UpgradeService& upgrades, const run::RunView& view);

} // namespace quorate::service
