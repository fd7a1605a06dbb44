// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/Plan.h"

#include <QStringList>

namespace quorate::procedure {

/// Unknown: a node could not be asked. NotVerified: the system offers no way to check it.
enum class CheckOutcome { Passed, Failed, Unknown, NotVerified };

struct CheckResult {
    QString id;
    Text title;
    Severity severity = Severity::Error;
    CheckOutcome outcome = CheckOutcome::Unknown;
    std::optional<NodeId> node; ///< the failing node, if the result is about one node
    Text text;                  ///< what was found: "node-3 has 11.2 GB free, 12.3 GB needed"
    Text cure;
    QString code{}; ///< tells the findings of one check apart; usually empty
    /// A failed or unknown Error blocks; a failed Warning needs a named override (`id`), which is
    /// logged.
    [[nodiscard]] bool blocks() const
    {
        return severity == Severity::Error && outcome != CheckOutcome::Passed
               && outcome != CheckOutcome::NotVerified;
    }
    bool operator==(const CheckResult&) const = default;
};

/// As quorum::findingKey. Results without an answer count as one finding, whatever the cause.
[[nodiscard]] QString findingKeyOf(const CheckResult& result);
/// Whether the list has the result's ID or its key. A key without a node stands for the nodes whose
/// answer a run has waited for in vain.
[[nodiscard]] bool excusesResult(const QStringList& excused, const CheckResult& result);

/// The code of a finding that the operator must accept: that of a definition's check with the
/// severity "warning", or that a check against a loss cannot be made.
inline constexpr QLatin1String kNeedsAcceptance("needs-acceptance");
/// The code of a check that can never be made on this system.
inline constexpr QLatin1String kNeverVerifiable("never-verifiable");

/// A warning that a script too must accept.
[[nodiscard]] bool needsAcceptance(const CheckResult& result);
/// The result as an error, for where its warning has not been accepted.
[[nodiscard]] CheckResult asBlocking(CheckResult result);

/// The code of "snapshot-taken" once a node runs the target version.
inline constexpr QLatin1String kUpgradeBegun("upgrade-begun");

/// What the operator should do about snapshots before the plan starts. Empty if it needs none.
[[nodiscard]] Text snapshotAdvice(const Plan& plan);

/// The statement that the operator confirms to accept a result that has not passed.
[[nodiscard]] Text consentText(const CheckResult& result);

/// What checks may look at besides the snapshot.
struct CheckContext {
    TimePoint now;
    std::optional<PackageId> package;
    std::optional<QByteArray> packageSha256;
    qint64 packageBytes = 0;
    bool haveBackup = false;        ///< already taken and downloaded by this run, or not required
    std::optional<NodeId> nextNode; ///< before-each-node scope; nullopt: all nodes
    std::vector<NodeId> doneNodes;  ///< already upgraded, so the newer version is expected
    Version targetVersion;
    quorum::Policy policy;
    std::vector<NodeId> behindInRevision{}; ///< these need the package, whatever they report
    std::vector<NodeId> beside{}; ///< the rest of `nextNode`'s batch, which has checks of its own
};

/// The check ids in the catalogue, and the integer parameters that a procedure may pass to a check.
QStringList checkIds();
QStringList checkParameters(const QString& id);

/// Pure; one result for each spec (and node, where a node fails it). Unknown ids give Unknown with
/// a clear text.
std::vector<CheckResult> runChecks(const std::vector<CheckSpec>& specs,
                                   const ClusterSnapshot& snapshot, const CheckContext& context);

} // namespace quorate::procedure
