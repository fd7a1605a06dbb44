// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace quorate::platform {

/// A link to a node's web console, shell or logs. It has no host: that is always the one at which
/// this console reaches the node.
struct NodeDoor {
    enum class Kind { Console, Shell, Logs } kind = Kind::Console;
    QString path{}; ///< of the web console: "/adminconsole"
    QString user{}; ///< the shell user, if it is fixed
    int port = -1;  ///< of the web console, if it is not the default
    bool operator==(const NodeDoor&) const = default;
};

} // namespace quorate::platform
