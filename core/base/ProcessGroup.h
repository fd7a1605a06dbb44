// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

class QProcess;

namespace quorate {

/// Call before starting the process. Gives it its own process group, so that its children can be
/// killed with it. Windows has no groups; there only the process itself is killed.
void giveOwnGroup(QProcess& process);
/// Like giveOwnGroup, and also detaches the process from the terminal.
void giveOwnSession(QProcess& process);
/// Kills the process and its group. Does nothing if it is not running.
void killGroup(QProcess& process);

} // namespace quorate
