// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/plan/RecordedPlan.h"
#include "core/service/plan/UpgradeServiceImpl.h"

namespace quorate::service {

/// If no node serves, turns the rollback of a run into its offline form, which covers all nodes.
[[nodiscard]] PlanRequest fittedRequest(PlanRequest request, const ProcedureLibrary& library,
                                        const ClusterSnapshot& snapshot);

/// Builds the plan from the procedures and the cluster's latest status. Errors: NotFound
/// "procedure-unknown", and those of procedure::makePlan.
[[nodiscard]] Result<procedure::Plan> planNow(const Context& context,
                                              const ProcedureLibrary& library,
                                              ClusterService& service, const PlanRequest& request);

/// Describes each procedure that is for the cluster's system and platform.
[[nodiscard]] std::vector<procedure::Method> compareNow(const Context& context,
                                                        const ProcedureLibrary& library,
                                                        ClusterService& service,
                                                        const PlanRequest& request);

/// Checks that a plan from any source still matches what would be planned now. Returns and fails
/// like procedure::judgePlan.
[[nodiscard]] Result<procedure::Plan>
judgePlanNow(const Context& context, const ProcedureLibrary& library, ClusterService& service,
             const procedure::Plan& plan, const std::optional<Package>& package);

/// Like judgePlanNow, for the plan of a scheduled run, which was judged when the run was created.
/// An update of Quorate may have changed the library and the shipped definitions since. The run
/// then keeps the functions that were approved with it, as an interrupted run does.
[[nodiscard]] Result<procedure::Plan>
judgeScheduledPlan(const Context& context, const ProcedureLibrary& library, ClusterService& service,
                   const procedure::Plan& plan, const std::optional<Package>& package);

/// procedure::differencesOf, with this computer's procedure and connection.
[[nodiscard]] Result<std::vector<procedure::Difference>>
differencesNow(const Context& context, ClusterService& service, const procedure::Plan& recorded);

} // namespace quorate::service
