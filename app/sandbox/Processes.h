// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/sandbox/Settings.h"

#include <QStringList>

#include <optional>

namespace quorate::sandbox {

/// Runs this program with `arguments` in a new session with no inherited files, so our parent does
/// not wait for it. Its output goes to `logPath`.
[[nodiscard]] Result<void> startDetached(const QStringList& arguments, const QString& logPath);
/// Runs this program as a child process that ends when we do, and returns its exit code; -1 if it
/// was killed.
[[nodiscard]] Result<int> runChild(const QStringList& arguments);

/// Returns the pid in `pidFile` if that process is running and ours (its command line names this
/// program, the folder and the node). A reused pid is never returned.
[[nodiscard]] std::optional<qint64> processOf(const Settings& settings, const QString& node,
                                              const char* pidFile);
/// Stops a node and its supervisor. `hard` kills them immediately, like a power cut. Otherwise
/// asks them to end, and kills them after a timeout.
void endNode(const Settings& settings, const QString& node, bool hard);
[[nodiscard]] bool portIsFree(int port);

inline constexpr const char* kSupervisorPid = "supervisor.pid";
inline constexpr const char* kNodePid = "node.pid";

} // namespace quorate::sandbox
