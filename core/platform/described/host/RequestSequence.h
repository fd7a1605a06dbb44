// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/described/host/Hosts.h"

namespace quorate::platform::described {

/// Whom a sequence of requests is for, and how it is sent.
struct SequenceCall {
    NodeId node{};
    Instruction instruction{};
    Variables variables{};
    Millis timeout{}; ///< of each request
    std::stop_token stop{};
    bool readsOnly = true;
    QString savePrefix{}; ///< the path of a saved file, up to the name that `save` gives
};

/// Sends the requests in turn, and returns the answer of the last, or of the first that has failed.
/// Saved files get their names only once all requests have succeeded.
[[nodiscard]] Async<Answer> sendSequence(Hosts& hosts, const SequenceCall& call);

} // namespace quorate::platform::described
