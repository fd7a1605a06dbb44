// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/Parameters.h"
#include "core/procedure/plan/Planner.h"

namespace quorate::procedure {

/// One procedure of a cluster, for comparison with the others.
struct Method {
    ProcedureId id{};
    Text title{};
    std::optional<bool> keepsCluster{}; ///< nullopt: the procedure does not say
    std::optional<bool> skipsVersions{};
    bool servesUsers = false;
    std::optional<Millis> duration{}; ///< nullopt unless it fits
    bool isMeasured = false;          ///< the duration comes from earlier runs on this cluster
    std::optional<Error> refusal{};   ///< why it cannot be planned
    /// The refusal is only about a missing package or parameter, so the method may still fit.
    bool needsInput = false;

    [[nodiscard]] bool fits() const { return !refusal; }
};

/// Plans the procedure to see whether it fits. Parameters that it does not have are ignored.
[[nodiscard]] Method describeMethod(const Procedure& procedure, const ClusterSnapshot& snapshot,
                                    const std::optional<Package>& package, PlanOptions options);

/// Fills the parameters into the procedure's `userImpact` or `undo`. One that is not given has its
/// default; without that, the text says that it is not yet known.
[[nodiscard]] Text withParameters(const Text& text, const Procedure& procedure,
                                  const ParameterValues& given = {});

} // namespace quorate::procedure
