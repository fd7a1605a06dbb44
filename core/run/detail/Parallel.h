// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/detail/Flow.h"

namespace quorate::run::detail {

/// Call it when the current step has been sent. If its action is parallel, this starts it on the
/// other nodes of its block too. The run still collects the results one step at a time.
void startOnOtherNodes(Flow& flow);

} // namespace quorate::run::detail
