// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Resolver.h"
#include "core/system/Findings.h"

namespace quorate::platform {

struct Discovered {
    bool isRunning = false;       ///< discovery has just found the system
    systems::Findings findings{}; ///< otherwise, the stored ones
    QJsonObject answers{};        ///< the input of `discover.jq`
    QJsonObject output{};
    std::optional<Error> error{}; ///< why the answers gave no findings
};

/// Optional interface of a Platform: finds the settings of a host. Polls do that by themselves.
class Discovery {
public:
    virtual ~Discovery() = default;

    /// Examines the host now, and stores what it finds.
    [[nodiscard]] virtual Async<Discovered> examine(NodeId node) = 0;
    /// The same, but Discovered::error is a failure.
    [[nodiscard]] virtual Async<Discovered> discover(NodeId node) = 0;
    /// The next plan or check examines its hosts again, however recently that was done.
    virtual void outdate() = 0;
    /// What is known, without contacting the host.
    [[nodiscard]] virtual systems::Findings findings(const NodeId& node) const = 0;
};

} // namespace quorate::platform
