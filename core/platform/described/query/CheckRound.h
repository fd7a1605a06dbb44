// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/described/host/Hosts.h"

namespace quorate::platform::described {

/// Scripts that a host runs in the background, and that share what they read of it. The host's half
/// is resources/node/inspect.sh.
struct CheckRound {
    QStringList scripts{};
    Seconds timeout{};      ///< for each script, without its time in the queue
    bool isInOrder = false; ///< each starts when the one before has ended
};

/// The answers are named after the positions of the scripts. There are none if the round did not
/// end.
[[nodiscard]] Async<PollOutput> askInRound(Hosts& hosts, const NodeId& node,
                                           const CheckRound& round, const Variables& variables,
                                           const std::stop_token& stop);

} // namespace quorate::platform::described
