// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/described/host/Hosts.h"
#include "core/platform/described/host/Throttle.h"
#include "core/platform/feature/Inspections.h"

namespace quorate::platform::described {

/// Runs the preflight checks of a host, all at the same time.
class Inspector final : public Inspections {
public:
    explicit Inspector(Hosts& hosts)
        : m_hosts(hosts)
    {}

    [[nodiscard]] Async<procedure::Inspection> inspect(procedure::InspectionRequest request,
                                                       std::stop_token stop) override;
    [[nodiscard]] Async<procedure::CheckResult> runCheck(const NodeId& node,
                                                         const act::Command& command) override;
    [[nodiscard]] Async<HostUpdates> updates(const NodeId& node, const QString& action,
                                             const Variables& variables) override;

private:
    [[nodiscard]] Async<procedure::Inspection>
    inspectNow(const procedure::InspectionRequest& request, const std::stop_token& stop);
    [[nodiscard]] Async<procedure::Inspection>
    runDueChecks(const procedure::InspectionRequest& request, const std::stop_token& stop);

    /// The checks of all nodes may run on one host, such as a control plane.
    static constexpr std::size_t kInspectionsAtOnceMax = 16;

    Hosts& m_hosts;
    Throttle m_throttle{kInspectionsAtOnceMax};
};

} // namespace quorate::platform::described
