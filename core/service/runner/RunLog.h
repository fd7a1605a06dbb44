// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/Machine.h"

namespace quorate::service {

/// Logs what a transition has changed: phase, steps, gate verdicts and intents. The run machine is
/// pure and does not log itself.
void logTransition(const procedure::Plan& plan, const run::RunState& before,
                   const run::Transition& transition);

} // namespace quorate::service
