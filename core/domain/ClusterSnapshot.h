// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Error.h"
#include "core/domain/Availability.h"
#include "core/domain/Observation.h"

#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace quorate {

struct ClusterIdentity {
    ClusterId id{};
    QString name{};
    SystemKind system = SystemKind::Generic;
    QString platform{}; ///< one of platformNames
    Environment environment = Environment::Untagged;
    QString address{};             ///< for the heading: DNS name or first node
    AvailabilityRules rules{};     ///< from its system definition; empty: it has none
    QByteArray definitionSha256{}; ///< of that definition
    bool operator==(const ClusterIdentity&) const = default;
};

/// All we know of one node: its last answer, and what has happened since.
struct NodeRecord {
    NodeId id{};
    QString name{};
    QString address{};                       ///< host:port
    std::optional<Observation> last{};       ///< the last complete answer, however old
    std::optional<TimePoint> attemptedAt{};  ///< when we last tried
    std::optional<Error> error{};            ///< why the last attempt failed; nullopt on success
    std::optional<TimePoint> failingSince{}; ///< first failure after the last success
    /// The latest pulse since `last` that found no change (feature/Pulses.h). Never set in a run.
    std::optional<TimePoint> unchangedAt{};
    bool operator==(const NodeRecord&) const = default;

    /// True if the last attempt succeeded.
    [[nodiscard]] bool isReachable() const { return last.has_value() && !error.has_value(); }
    /// False for a member that only its peers report: it has no address and is never polled.
    [[nodiscard]] bool isInClusterFile() const { return !address.isEmpty() || last || attemptedAt; }
    /// Needs `last`.
    [[nodiscard]] TimePoint heardAt() const { return unchangedAt.value_or(last->observedAt); }
    [[nodiscard]] bool cannotBeAsked() const { return error && error->code == kCannotAsk; }
    [[nodiscard]] bool hasMetOverload() const { return error && error->code == kOverloaded; }
    /// The last attempt failed, but not because the node is silent.
    [[nodiscard]] bool isUnknown() const { return cannotBeAsked() || hasMetOverload(); }
};

/// Maintenance that another installation of Quorate has begun or scheduled.
struct OtherWork {
    Text text{}; ///< who is doing what
    Text cure{};
    bool blocks = true; ///< false: it has not begun, or the cluster must be recovered first
    bool operator==(const OtherWork&) const = default;
};

/// All we know about a cluster at one moment. Immutable once published. Contains every node in the
/// cluster file, plus any other member that a node reports (these have no address and no answer of
/// their own).
struct ClusterSnapshot {
    ClusterIdentity identity{};
    std::vector<NodeRecord> nodes{}; ///< in the order of the cluster file
    TimePoint takenAt{};
    std::vector<OtherWork> otherWork{}; ///< a run neither uses nor records it: it has the lease
    bool operator==(const ClusterSnapshot&) const = default;

    [[nodiscard]] const NodeRecord* node(const NodeId& id) const;
    /// Each node's kind according to its own last answer, or else to the newest answer.
    [[nodiscard]] NodeKinds kinds() const;
    /// The oldest of the reachable nodes' answers; nullopt when none is reachable.
    [[nodiscard]] std::optional<TimePoint> oldestAnswer() const;
    [[nodiscard]] std::optional<TimePoint> newestAnswer() const;
    /// True if at least one node has answered and all that have report being in a practice cluster.
    /// What a cluster file or a plan claims is ignored.
    [[nodiscard]] bool isSandbox() const;
};

using SnapshotPtr = std::shared_ptr<const ClusterSnapshot>;

} // namespace quorate
