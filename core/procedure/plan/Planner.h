// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/Plan.h"

#include <functional>
#include <set>

namespace quorate::procedure {

struct PlanOptions {
    double speed = 1; ///< practice clusters only
    quorum::Policy policy;
    QString backupFolder; ///< where backups are downloaded; needed when the procedure wants one
    std::set<QString>
        capabilities; ///< act names that the platform can do; others become manual steps
    std::map<QString, QString> parameters{}; ///< what differs from the procedure's defaults
    std::vector<NodeId> nodes{}; ///< only these leave; empty: all. Only without a package
    /// Used if it lists the same nodes, even if the leader has changed; empty: leader last.
    std::vector<NodeId> order{};
    Variables variables{};   ///< of the cluster, for the actions of a system definition
    bool lacksLease = false; ///< a system definition without a shell
    Window window{};
    Estimates estimates{};
    QByteArray definitionDigest{}; ///< of the system definition that the cluster was opened with
    HostProfiles hosts{};          ///< their variables override `variables`
    RunId rollsBack{};             ///< as in Plan; `nodes` are then those that this run has changed
    bool pausesAtNoReturn = false;
    /// Removes the linked functions from a script. If it is set, `judgePlan` lets them differ.
    std::function<QString(const QString&)> withoutFunctions{};
};

/// Pure. Validation/Precondition errors: "wrong-system", "unsupported-path" (names the nodes and
/// the tested paths), "no-package", "package-not-newer", "nodes-unknown" (a node's version is not
/// known), "no-backup-folder", "capability-missing", "bad-speed", "speed-not-practice",
/// "bad-policy", "plan-too-long", "wrong-platform", "parameter-unknown", "bad-parameter",
/// "node-unknown", "node-not-voter", "nodes-not-choosable", "wrong-cluster", "bad-window",
/// "action-refused". Nodes that run the package's version already are left out of the order.
/// Without a package the order has the voters only: workers and learners cannot be shown to be
/// back.
[[nodiscard]] Result<Plan> makePlan(const Procedure& procedure, const ClusterSnapshot& snapshot,
                                    const std::optional<Package>& package,
                                    const PlanOptions& given);

/// Checks that a plan from any source executes what its procedure yields for the cluster now.
/// `options` supplies what the operator does not choose (speed, age limit, capabilities); the rest
/// comes from the plan. Only its time, its order, its estimates, warnings that no longer apply and
/// the wording of another file or version may differ. Returns the plan to run: `plan` with the
/// sources of its texts, and with the procedure's wording wherever it tells the operator what to
/// do. Precondition errors: "procedure-gone" (`procedure` is null), "procedure-changed" or
/// "plan-outdated" with the first differing line, and all errors of `makePlan`. Pure.
[[nodiscard]] Result<Plan> judgePlan(const Plan& plan, const Procedure* procedure,
                                     const ClusterSnapshot& snapshot,
                                     const std::optional<Package>& package, PlanOptions options);

/// Fails if none of `procedures` could install the package on the cluster in its current state:
/// "wrong-system", "package-not-newer" or "unsupported-path", as in `makePlan`. Ignores nodes whose
/// version is unknown. Pure.
[[nodiscard]] Result<void> judgePackage(const std::vector<Procedure>& procedures,
                                        const ClusterSnapshot& snapshot, const Package& package);

/// The plan as reviewable YAML; stable order, diffs well. `planHash` is the SHA-256 (hex) of this
/// text without the hash line and local paths; it is in the text as `hash:`.
QByteArray toYaml(const Plan& plan);
QString planHash(const Plan& plan);
/// Parses a plan. Validation errors give file:line:column; "plan-hash-mismatch" means that the text
/// was edited by hand.
[[nodiscard]] Result<Plan> planFromYaml(const QByteArray& text, const QString& fileName);
QJsonObject toJson(const Plan& plan);

/// What a plan's file lacks for translation: Text::toJson of each text, by its English. It is
/// stored beside the file and is not part of the hash.
[[nodiscard]] QJsonObject textSources(const Plan& plan);
/// The reverse, for a plan that was read. It changes neither the English texts nor the hash.
void applyTextSources(Plan& plan, const QJsonObject& sources);

} // namespace quorate::procedure
