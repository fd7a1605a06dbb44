// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/check/Inspection.h"

namespace quorate::run {

inline constexpr QLatin1String kMissingItem("missing:"); ///< followed by the item, a check's ID
/// A variable of the checks. Those that get the same value may share what they list.
inline constexpr QLatin1String kCheckRound("check_round");

/// Whether an operator may override this check. The quorum rule cannot be overridden.
[[nodiscard]] bool isOverridable(const QString& check);
/// Whether the result blocks although the procedure repairs, or the operator overrides, `excused`.
[[nodiscard]] bool stillBlocks(const procedure::CheckResult& result, const QStringList& excused);

/// What overriding the checks `names` covers: the keys of their findings among these results and
/// problems (core/quorum/Overrides.h). A name that is no check, such as a hook's, stays as it is.
[[nodiscard]] QStringList findingsNamed(const QStringList& names,
                                        const std::vector<procedure::CheckResult>& results,
                                        const std::vector<quorum::Problem>& problems = {});

/// The nodes that some step of the plan disturbs.
[[nodiscard]] std::vector<NodeId> nodesToInspect(const procedure::Plan& plan);
/// Asks whether the node can come back from the steps for whose index `isWanted` holds, or from
/// all.
[[nodiscard]] procedure::InspectionRequest
inspectionRequest(const procedure::Plan& plan, const NodeId& node,
                  const std::function<bool(int)>& isWanted = {});
/// Likewise for the step with the index `first` and all later ones.
[[nodiscard]] procedure::InspectionRequest inspectionFrom(const procedure::Plan& plan,
                                                          const NodeId& node, int first);

/// A failed result "missing:ITEM" for each item that is gone, or else one result "inventory".
[[nodiscard]] std::vector<procedure::CheckResult>
compareInventories(const NodeId& node, const std::optional<QStringList>& before,
                   const std::optional<QStringList>& after);

} // namespace quorate::run
