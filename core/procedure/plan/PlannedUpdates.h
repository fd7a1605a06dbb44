// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/Updates.h"
#include "core/procedure/Plan.h"

namespace quorate::procedure {

/// Whether it downloads or installs the updates that a plan lists.
[[nodiscard]] bool takesUpdates(const std::optional<Act>& act);
[[nodiscard]] UpdatesByNode plannedUpdates(const Plan& plan);
/// Makes a plan for these hosts list exactly these updates.
void pinUpdates(HostProfiles& hosts, const UpdatesByNode& updates);

/// The notice about security fixes that a patch cannot install, although nobody holds them back.
inline constexpr QLatin1String kSecurityFixBlocked("security-fix-blocked");
/// The text of that notice; empty if there is none.
[[nodiscard]] Text blockedFixesIn(const std::vector<PlanWarning>& notices);

} // namespace quorate::procedure
