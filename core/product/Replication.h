// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Error.h"
#include "core/base/Ids.h"
#include "core/base/Time.h"
#include "core/domain/Enums.h"

#include <map>
#include <optional>
#include <vector>

/// Separate servers linked by replication: one sends its settings to the others. Source:
/// docs/domain.md, MSR.
namespace quorate::product {

enum class ReplicationRole { Standalone, Primary, Replica };
QString toString(ReplicationRole role); ///< "standalone", "primary", "replica"
Text displayName(ReplicationRole role);
std::optional<ReplicationRole> replicationRoleFrom(const QString& text);
QString vendorWord(ReplicationRole role); ///< "Stand-alone", "Master", "Slave"

/// What one server knows of another that it replicates with.
struct ReplicationPeer {
    NodeId id{};
    std::optional<TimePoint> testedAt{};
    QString outcome{}; ///< last test result: "passed", "passphrase-differs" …; empty: never tested
    QString text{};    ///< the outcome, for display
    bool operator==(const ReplicationPeer&) const = default;
};

struct ReplicationState {
    NodeId node{};
    QString name{};
    ReplicationRole role = ReplicationRole::Standalone;
    QString transport{}; ///< "http", "https"
    int lockSeconds = 180;
    std::vector<ReplicationPeer> peers{};
    std::map<QString, QString> packageData{}; ///< files that are not replicated, with their SHA-256
    std::optional<Error> error{};             ///< why the other fields are unknown
    bool operator==(const ReplicationState&) const = default;
};

struct ReplicationFinding {
    Severity severity = Severity::Warning;
    Text text{};
    bool operator==(const ReplicationFinding&) const = default;
};
/// Problems with the replication as a whole. Empty if it works or is not in use.
[[nodiscard]] std::vector<ReplicationFinding>
judgeReplication(const std::vector<ReplicationState>& servers);

struct ReplicationStep {
    enum class Kind { SetRole, AddPeer, TestPeer, CopyData } kind = Kind::SetRole;
    NodeId node{};
    ReplicationRole role = ReplicationRole::Standalone; ///< for SetRole
    NodeId peer{};                                      ///< for all other kinds
    Text text{};
    bool operator==(const ReplicationStep&) const = default;
};
/// Sets the primary's role, then adds and tests the primary on each replica, then adds and tests
/// each replica on the primary. Package data is copied last.
[[nodiscard]] std::vector<ReplicationStep> setUpSteps(const std::vector<ReplicationState>& servers,
                                                      const NodeId& primary);
/// Replicas first, the primary last. The same order applies before an upgrade.
[[nodiscard]] std::vector<ReplicationStep>
takeApartSteps(const std::vector<ReplicationState>& servers);

} // namespace quorate::product
