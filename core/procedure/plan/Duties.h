// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/Plan.h"

namespace quorate::procedure {

[[nodiscard]] Text titleOf(const HostDuty& duty);

/// Whether the step reboots or patches a host that other clusters have duties on.
[[nodiscard]] bool needsDuties(const PlanStep& step, const HostProfiles& hosts);
/// Surrounds each reboot and OS patch with what the other clusters on its host need.
void addDuties(Plan& plan, const HostProfiles& hosts);

} // namespace quorate::procedure
