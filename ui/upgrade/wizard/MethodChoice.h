// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/RunView.h"
#include "ui/upgrade/wizard/UpgradeController.h"

namespace quorate::ui {

/// The procedures for this cluster, in the order in which the wizard lists them.
[[nodiscard]] std::vector<procedure::Procedure> methodsFor(const service::UpgradeService& upgrades,
                                                           const ClusterIdentity& cluster);
/// The default method: the only one, or the only one with an upgrade path from a running version.
[[nodiscard]] std::optional<ProcedureId>
onlyFitting(const std::vector<procedure::Procedure>& methods, const ClusterSnapshot& snapshot);
/// Whether the method upgrades only versions that every node has left behind.
[[nodiscard]] bool isOutgrown(const procedure::Procedure& method, const ClusterSnapshot& snapshot);
/// What is still missing on the Method page, as one sentence; empty if nothing is.
[[nodiscard]] QString whatMethodLacks(const UpgradeController& wizard, TimePoint now);
/// Makes the choices of an earlier run again, and continues up to the plan or to a page that needs
/// input. The checks, the plan and the consent are not kept.
void repeatChoices(UpgradeController& wizard, const run::RunView& earlier, TimePoint now);
/// Whether the node has reported a verified copy of the wizard's package.
[[nodiscard]] bool holdsPackage(UpgradeController& wizard, const NodeId& node);
/// Presses Next until the plan is shown, a page needs input, or the user changes the page.
void advanceToPlan(UpgradeController& wizard);

/// The nodes that the method can work on separately; empty if it needs all of them.
[[nodiscard]] std::vector<NodeId> nodesTakingTurns(const procedure::Procedure& method,
                                                   const quorum::Assessment& cluster);
/// Proposes to reboot only where needed, if the nodes can tell. `method` may be null.
[[nodiscard]] std::map<QString, QString> proposedParameters(const procedure::Procedure* method,
                                                            const ClusterSnapshot& snapshot);

} // namespace quorate::ui
