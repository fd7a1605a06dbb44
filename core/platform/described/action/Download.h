// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/described/host/Hosts.h"

namespace quorate::platform::described {

/// Downloads a file from the node's backup folder to `path`, and returns its verified SHA-256.
/// With `ssh.hold` it travels over the held connection, in parts, between the polls.
[[nodiscard]] Async<QString> downloadBackup(Hosts& hosts, const NodeId& node, const QString& name,
                                            const QString& path, const std::stop_token& stop = {});

} // namespace quorate::platform::described
