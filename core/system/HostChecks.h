// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/check/Inspection.h"
#include "core/system/Findings.h"

namespace quorate::systems {

/// The exit statuses of not_verified, not_applicable and fail_unknown (resources/standard).
inline constexpr int kNotVerifiedStatus = 213;
inline constexpr int kNotApplicableStatus = 214;
inline constexpr int kUnknownStatus = 216;

/// The standard check that prints the inventory.
inline constexpr QLatin1String kInventoryCheck("inventory");

/// What to run on a host to answer an inspection request.
struct DueChecks {
    std::vector<HostCheck> checks{}; ///< the definition's own, then the standard ones
    Variables variables{};
    bool readsCertificates = false;
    bool needsShell = false; ///< one of the acts does
};

[[nodiscard]] DueChecks dueChecks(const Definition& definition,
                                  const procedure::InspectionRequest& request,
                                  const Variables& settings, const Findings& findings);

} // namespace quorate::systems
