// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/ClusterTraits.h"
#include "core/procedure/check/Checks.h"

namespace quorate::procedure::detail {

/// The input of every check. The snapshot is assessed only once.
struct CheckInput {
    const CheckSpec& spec;
    const ClusterSnapshot& snapshot;
    const CheckContext& context;
    const quorum::Assessment& assessment;

    [[nodiscard]] bool isDone(const NodeId& node) const;
    [[nodiscard]] bool isUpgraded(const NodeId& node) const
    {
        return kindOf(assessment.kinds, node).isUpgraded;
    }
    /// Its nodes report only what their system definition polls.
    [[nodiscard]] bool isPolled() const
    {
        return traitsOf(snapshot.identity).reportsService && context.policy.judgesService;
    }
    /// An integer parameter of the spec; 0 if absent.
    [[nodiscard]] qint64 number(const char* key) const;
    [[nodiscard]] QString nameOf(const NodeId& node) const;
    /// True if any node, itself included, reports it as a worker: never queried or waited for.
    [[nodiscard]] bool isWorker(const NodeRecord& node) const;
};

/// What one check found, about one node or (node empty) the cluster.
struct Finding {
    CheckOutcome outcome = CheckOutcome::Unknown;
    std::optional<NodeId> node;
    Text text;
    Text cure{}; ///< if not empty, replaces the procedure's
    QString code{};
    QString problem{}; ///< the ID of a problem of the service, which becomes the result's
};

/// Either all failed and unknown findings, or a single passed one.
using Findings = std::vector<Finding>;
using CheckFunction = Findings (*)(const CheckInput&);

Finding passed(const Text& text);
Finding failed(const Text& text, const std::optional<NodeId>& node = std::nullopt);
Finding unknown(const Text& text, const std::optional<NodeId>& node = std::nullopt);
Finding notVerified(const Text& text); ///< the system never reports what the check needs

// About single nodes (ChecksNodes.cpp).
Findings checkConditions(const CheckInput& in);
Findings checkActivations(const CheckInput& in);
Findings checkVerification(const CheckInput& in);
Findings checkVersions(const CheckInput& in);
Findings checkStaged(const CheckInput& in);
Findings checkDisk(const CheckInput& in);
// About the cluster (ChecksCluster.cpp).
Findings checkAllReady(const CheckInput& in);
Findings checkMargin(const CheckInput& in);
Findings checkDisagreements(const CheckInput& in);
Findings checkForeignWork(const CheckInput& in);
Findings checkOddVoters(const CheckInput& in);
Findings checkMixedVersions(const CheckInput& in);
Findings checkBackup(const CheckInput& in);
Findings checkSnapshotTaken(const CheckInput& in);
Text keepSnapshots(); ///< its cure once a node runs the target version

} // namespace quorate::procedure::detail
