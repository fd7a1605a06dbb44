// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/described/Hosts.h"

namespace quorate::platform::described {

using Questions = std::map<QString, Instruction>;

/// Runs all commands in one round trip, and the requests alongside.
[[nodiscard]] Async<PollOutput> collectAnswers(Hosts& hosts, const NodeId& node,
                                               const Questions& questions,
                                               const Variables& variables, Millis timeout);

} // namespace quorate::platform::described
