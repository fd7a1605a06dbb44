// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/quoratectl/Session.h"

namespace quorate::ctl {

struct TriedHost {
    systems::DefinitionPtr definition{};
    service::ConnectRequest request{}; ///< the host is its first node
    int repeats = 0;
};

/// Runs discovery, polls the host `repeats` + 1 times, prints the last raw answers and the verdict,
/// and ends the session.
void tryHost(Session& session, std::shared_ptr<platform::Platform> platform, const TriedHost& host);

} // namespace quorate::ctl
