// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/Platform.h"

namespace quorate::platform {

/// One request to the service. Its result stands for the time until the next.
struct ClientAttempt {
    TimePoint from{};
    TimePoint until{};
    bool isServed = false;
    NodeId source{};     ///< empty: this computer
    Text reason{};       ///< why it was not served, if that is known
    bool hasData = true; ///< false: it was starved or could not run, and proves nothing
};

/// Optional interface of a Platform: asks the service as a client would, read-only.
class ClientProbes {
public:
    virtual ~ClientProbes() = default;
    [[nodiscard]] virtual Text title() const = 0; ///< what is asked: "Reads"
    /// The attempts since the last call. The first call starts
    /// them. They end with `isLast`, or soon after the calls do.
    [[nodiscard]] virtual Async<std::vector<ClientAttempt>> collect(const NodeId& source,
                                                                    bool isLast) = 0;
};

} // namespace quorate::platform
