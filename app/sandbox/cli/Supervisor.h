// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/sandbox/Settings.h"

namespace quorate::sandbox {

/// Starts the node process. After a reboot, restarts it once the simulated downtime has passed.
/// Returns when the node shuts down, crashes or must stay down (the never-returns fault).
int superviseNode(const Settings& settings, const QString& node, bool fast);
/// The main function of the node process.
int runNode(const Settings& settings, const QString& node, bool fast);

} // namespace quorate::sandbox
