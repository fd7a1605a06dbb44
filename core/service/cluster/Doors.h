// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/ClusterService.h"

#include <QUrl>

#include <functional>

namespace quorate::service {

/// One of a node's doors, ready to be opened.
struct Door {
    platform::NodeDoor::Kind kind = platform::NodeDoor::Kind::Console;
    QUrl url{}; ///< https or ssh; empty: the logs, which are read through the platform
    bool operator==(const Door&) const = default;
};

/// The node's doors, in the order of NodeDoor::Kind. Web pages and shells always use the host that
/// this console connects to, never one named by someone else. A page is offered only if that host
/// has proved its identity.
[[nodiscard]] std::vector<Door> doorsOf(ClusterService& cluster, const NodeId& node);

/// True for a host name or IP address that cannot be mistaken for a command-line option.
[[nodiscard]] bool isPlainHost(const QString& host);

/// The program and arguments that open SSH in a desktop terminal, to be run without a shell. Empty
/// if there is no terminal. `isThere` checks whether a program is installed.
[[nodiscard]] QStringList shellCommand(const QUrl& url,
                                       const std::function<bool(const QString&)>& isThere);

} // namespace quorate::service
