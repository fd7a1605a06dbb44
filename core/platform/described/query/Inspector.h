// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/described/host/Hosts.h"
#include "core/platform/described/host/Throttle.h"
#include "core/platform/feature/Inspections.h"

namespace quorate::platform::described {

/// Runs the preflight checks of a host in one round.
class Inspector final : public Inspections {
public:
    explicit Inspector(Hosts& hosts)
        : m_hosts(hosts)
    {}

    [[nodiscard]] Async<procedure::Inspection> inspect(procedure::InspectionRequest request,
                                                       std::stop_token stop) override;
    [[nodiscard]] Async<procedure::CheckResult> runCheck(const NodeId& node,
                                                         const act::Command& command) override;
    [[nodiscard]] Async<std::vector<HostUpdates>>
    updates(const NodeId& node, const QStringList& actions, const Variables& variables) override;

private:
    [[nodiscard]] Async<procedure::Inspection>
    inspectNow(const procedure::InspectionRequest& request, const std::stop_token& stop);
    [[nodiscard]] Async<procedure::Inspection>
    runDueChecks(const procedure::InspectionRequest& request, const std::stop_token& stop);

    /// Each node's checks may ask the service, or the other nodes.
    static constexpr std::size_t kInspectionsAtOnceMax = 16;
    /// On a host that runs the checks of other nodes, such as a control plane. Each that is pending
    /// holds up that host's polls for half a second.
    static constexpr std::size_t kGuestsAtOnceMax = 4;

    Hosts& m_hosts;
    Throttle m_throttle{kInspectionsAtOnceMax};
    std::map<NodeId, Throttle> m_guests;
};

} // namespace quorate::platform::described
