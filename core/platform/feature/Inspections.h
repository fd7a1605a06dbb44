// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/Updates.h"
#include "core/platform/Platform.h"
#include "core/procedure/check/Inspection.h"

namespace quorate::platform {

/// Optional interface of a Platform: the checks that run on a host. They change nothing but the
/// package index.
class Inspections {
public:
    virtual ~Inspections() = default;
    [[nodiscard]] virtual Async<procedure::Inspection> inspect(procedure::InspectionRequest request,
                                                               std::stop_token stop) = 0;
    /// Runs the command's check once. A node that does not respond gives an unknown outcome.
    [[nodiscard]] virtual Async<procedure::CheckResult> runCheck(const NodeId& node,
                                                                 const act::Command& command) = 0;
    /// Runs the `updates` script of each action, or else the standard one, in this order and in one
    /// round. There is a result for each, which has a `problem` if the host cannot be asked.
    [[nodiscard]] virtual Async<std::vector<HostUpdates>>
    updates(const NodeId& node, const QStringList& actions, const Variables& variables) = 0;
};

} // namespace quorate::platform
