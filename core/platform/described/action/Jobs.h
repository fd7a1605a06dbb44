// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/described/record/HostLeases.h"

namespace quorate::platform::described {

inline constexpr qsizetype kOutputKeptBytes = 32LL * 1024; ///< of each action, for the evidence

/// Safe as a file name and in the name of a systemd unit.
[[nodiscard]] QString plainName(QString text);

/// The states of an action, for Jobs and DirectActions.
[[nodiscard]] OperationStatus failedAction(const char* code, const Text& message,
                                           const QString& output);
[[nodiscard]] OperationStatus failedCheck(const act::Command& command, const QString& output);
[[nodiscard]] ProbeOutcome outcomeOf(const OperationStatus& status);

/// Interprets the output of q_status (resources/node/session.sh). NotFound if the job never began.
[[nodiscard]] Result<OperationStatus> jobStatusFrom(const QByteArray& report,
                                                    const act::Command& command);

/// Runs actions as jobs on the node (resources/node/job.sh). A key starts at most one job. It
/// outlives the connection and this program, and its status survives a reboot.
class Jobs {
public:
    Jobs(Hosts& hosts, HostLeases& leases)
        : m_hosts(hosts)
        , m_leases(leases)
    {}

    /// `node` runs the job, and `target` is the node that it is done for.
    [[nodiscard]] Async<OperationId> start(const NodeId& node, const NodeId& target,
                                           const act::Command& command, const QString& key,
                                           std::stop_token stop);
    /// A backup counts as running until it is downloaded.
    [[nodiscard]] Async<OperationStatus> status(const NodeId& node, const act::Command& command,
                                                const QString& key);

private:
    [[nodiscard]] Async<QByteArray> exportsFor(const act::Command& command);
    [[nodiscard]] Async<OperationId> launch(const NodeId& node, const NodeId& target,
                                            const act::Command& command, const QString& key,
                                            const QByteArray& exports, std::stop_token stop);
    [[nodiscard]] OperationStatus withDownload(OperationStatus status, const NodeId& node,
                                               const act::Command& command, const QString& key);

    Hosts& m_hosts;
    HostLeases& m_leases;
    std::map<QString, std::optional<Result<QString>>> m_downloads; ///< by key; nullopt: under way
};

} // namespace quorate::platform::described
