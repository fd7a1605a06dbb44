// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/Machine.h"

namespace quorate::run {

/// A take-over without a hand-over adds this key to the checkpoint: when it was last written.
inline constexpr QLatin1String kAbandonedAt("abandonedAt");

/// What another coordinator needs to continue the run. It has no messages, output or captured
/// values, because it is stored on the hosts.
[[nodiscard]] QJsonObject checkpointOf(const procedure::Plan& plan, const RunState& state);

/// The state in which run `id` takes over. The checkpoint is untrusted: Protocol error unless it
/// fits the plan. Overrides are not inherited, as they were one operator's decisions.
[[nodiscard]] Result<RunState> inheritedState(const procedure::Plan& plan, const RunId& id,
                                              const Inheritance& inherited, TimePoint now);
/// The checks that the previous operator had overridden.
[[nodiscard]] QStringList overridesIn(const QJsonObject& checkpoint);

} // namespace quorate::run
