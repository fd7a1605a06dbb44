// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/quoratectl/Session.h"

namespace quorate::ctl {

/// Polls the host `repeats` + 1 times, prints the last raw answers and the verdict, and ends the
/// session.
void tryHost(Session& session, std::shared_ptr<platform::Platform> platform, const NodeId& node,
             int repeats);

} // namespace quorate::ctl
