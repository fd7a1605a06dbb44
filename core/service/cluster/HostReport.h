// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/Platform.h"
#include "core/system/Findings.h"

namespace quorate::service {

class ClusterService;

/// What the operator is shown about one host of a connection.
struct HostReport {
    NodeId host{};
    std::optional<Result<Observation>> result{}; ///< nullopt: not answered yet
    systems::Findings findings{};
    QJsonObject answers{}; ///< as in platform::Trial; only from pollHost
    QJsonObject output{};

    [[nodiscard]] bool isReady() const
    {
        return result && *result && (*result)->self.state == NodeState::Ready;
    }
};

/// What the platform has discovered so far. The host is not contacted.
[[nodiscard]] systems::Findings findingsOf(platform::Platform& platform, const NodeId& host);
/// Discovers the host again, if its system has discovery, so that no outdated problem is reported.
[[nodiscard]] Async<bool> refreshFindings(platform::Platform& platform, const NodeId& host);
/// From the cluster's latest polls.
[[nodiscard]] std::vector<HostReport> hostReports(ClusterService& cluster);
/// Polls the host once. A failure is part of the report. Cancelled when `owner` is destroyed.
[[nodiscard]] Async<HostReport> pollHost(const std::shared_ptr<platform::Platform>& platform,
                                         const NodeId& host, QObject* owner);
/// The same, after refreshFindings.
[[nodiscard]] Async<HostReport> examineHost(const std::shared_ptr<platform::Platform>& platform,
                                            const NodeId& host, QObject* owner);

/// "Ready · version 3.5.16 · leader", or why that is not known.
[[nodiscard]] Text hostSummary(const systems::Definition& definition, const HostReport& report);
/// Missing tools and rights, and the actions that cannot run.
[[nodiscard]] TextList hostProblems(const systems::Findings& findings);
[[nodiscard]] Text sourceName(systems::HostSetting::Source source);

} // namespace quorate::service
