// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/described/host/Hosts.h"

namespace quorate::platform::described {

using Questions = std::map<QString, Instruction>;
/// Why SSH to a node last failed; empty while it works.
using ShellFailure = std::shared_ptr<Text>;

/// Runs all commands in one round trip, and the requests alongside. With `failure`, SSH is
/// optional. A poll gives its command `pulse`, which runs first, so that no change during the poll
/// is missed. Only a poll gets the host's facts.
[[nodiscard]] Async<PollOutput> collectAnswers(Hosts& hosts, const NodeId& node,
                                               const Questions& questions,
                                               const Variables& variables, Millis timeout,
                                               const ShellFailure& failure = {},
                                               const QByteArray& pulse = {});

} // namespace quorate::platform::described
