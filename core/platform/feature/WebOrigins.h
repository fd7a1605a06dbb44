// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Resolver.h"

#include <QUrl>

#include <vector>

namespace quorate::platform {

/// Optional interface of a Platform whose nodes are SSH hosts that also serve HTTPS.
class WebOrigins {
public:
    virtual ~WebOrigins() = default;
    /// https://HOST:PORT of each node, in the order of the cluster file.
    [[nodiscard]] virtual Async<std::vector<QUrl>> origins() = 0;
};

} // namespace quorate::platform
