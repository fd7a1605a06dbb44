// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/Platform.h"

namespace quorate::platform {

/// Optional interface of a Platform whose members are changed by the actions of a system
/// definition. `Platform::perform` runs those; this finds out what they need to know.
class HostMembers {
public:
    virtual ~HostMembers() = default;
    /// Runs the command's check once on a node or any other SSH host, and returns what it prints.
    /// Precondition, with its last line as the message, if it fails.
    [[nodiscard]] virtual Async<QString> ask(const QString& host, const act::Command& command) = 0;
    /// The host name behind a node's SSH alias. The node is not contacted.
    [[nodiscard]] virtual Async<QString> addressOf(const NodeId& node) = 0;
};

} // namespace quorate::platform
