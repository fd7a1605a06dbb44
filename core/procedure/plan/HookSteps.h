// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/Plan.h"

namespace quorate::procedure {

/// Whether the step takes a host offline that has hooks.
[[nodiscard]] bool needsHooks(const PlanStep& step, const HostProfiles& hosts);
/// Surrounds each node's turn, and each outage, with the hooks of the hosts that go offline.
void addHooks(Plan& plan, const HostProfiles& hosts);
/// The steps as they were before `addHooks`.
[[nodiscard]] std::vector<PlanStep> withoutHooks(const std::vector<PlanStep>& steps);

} // namespace quorate::procedure
