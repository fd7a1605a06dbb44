// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/detail/Flow.h"

/// Whether a run that has taken its last step has achieved what it was for.
namespace quorate::run::detail {

/// The problems with which the run cannot succeed. A procedure need not end with a check.
QStringList mustBeGone(Flow& flow);
/// Ends the run if every node is on the target version and those problems are gone.
void judgeTarget(Flow& flow);
/// Pauses the run, which has waited for that in vain.
void stopOffTarget(Flow& flow);

} // namespace quorate::run::detail
