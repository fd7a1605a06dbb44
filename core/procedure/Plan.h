// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/ClusterSnapshot.h"
#include "core/procedure/Procedure.h"
#include "core/quorum/Quorum.h"

namespace quorate::procedure {

/// The kind of block that a step comes from, where that changes how it runs. An outage and a spread
/// end with their only WaitAllReady step.
enum class Span {
    None,
    Nodes,  ///< `on-nodes` outside an outage
    Outage, ///< nodes leave without a gate
    Spread  ///< the first node passes the gate, and the product upgrades the others
};

/// A maintenance window. Either end may be open.
struct Window {
    std::optional<TimePoint> earliestStart{};
    std::optional<TimePoint> latestEnd{};
    bool operator==(const Window&) const = default;
};

/// How long steps took in earlier runs, by `estimateKey`.
using Estimates = std::map<QString, Millis>;

/// One concrete step. Everything a run needs is in it; nothing is looked up in the procedure again.
struct PlanStep {
    StepId id; ///< "0012": its position, zero-padded
    StepKind kind = StepKind::Act;
    Text title;
    std::optional<NodeId> node; ///< nullopt: the cluster
    std::optional<Act> act;
    When when = When::Always;
    int round = 1; ///< iteration of a `repeat` block
    Millis expected{0};
    Millis warnAfter{0};
    Millis limit{0};
    RetryPolicy retry;
    bool takesVoterAway =
        false; ///< from this step until the node's next WaitBack the voter counts as out
    bool repeatable = true;
    bool pointOfNoReturn = false;
    std::optional<QString> opensObligation;
    std::optional<QString> closesObligation;
    Text waitsFor; ///< "node-2 ready on 14.2.0 as a voter, stable for 2 min"
    Span span = Span::None;
    Guide guide{};
    StepData data{};
    bool isProof = false; ///< it verifies the manual step before it
    /// The number of its `each` block, in a plan whose nodes are not all treated alike; else 0.
    int group = 0;
    Text phase{}; ///< the named part of the procedure that it is shown in; may be empty
    /// The turns that follow each other with the same number are worked on at once; 0: alone.
    int batch = 0;
    bool isTogether = false; ///< every node of the batch finishes it before any goes on
    bool operator==(const PlanStep&) const = default;

    /// Whether it is the wait that ends an outage or a spread.
    [[nodiscard]] bool endsSpan() const
    {
        return kind == StepKind::WaitAllReady && (span == Span::Outage || span == Span::Spread);
    }
};
/// What a step does, the same on any node and in any plan of its procedure: "run install". A wait
/// also names the step `before` it (null for the first step), which its duration depends on.
[[nodiscard]] QString estimateKey(const PlanStep& step, const PlanStep* before);

struct PlanPackage {
    PackageId id;
    QString name;
    Version version;
    qint64 sizeBytes = 0;
    QByteArray sha256;
    QString signedBy;
    QString path;                    ///< on this workstation; not part of the hash
    std::vector<VendorFile> files{}; ///< as in Package; their paths are not part of the hash
    bool operator==(const PlanPackage&) const = default;
};

struct PlanWarning {
    QString id; ///< accepted by --accept ID or a tick in the wizard
    Severity severity = Severity::Warning;
    Text text;
    bool operator==(const PlanWarning&) const = default;
};

/// A procedure applied to a snapshot and a package: ordered concrete steps. Same input, same bytes.
struct Plan {
    static constexpr int kFormat = 1;

    ProcedureId procedure;
    Text procedureTitle;
    QByteArray procedureSha256;
    ClusterIdentity cluster;
    std::optional<PlanPackage> package;
    std::map<NodeId, Version> sourceVersions;
    Version targetVersion;
    std::map<QString, QString> parameters; ///< operator choices other than the defaults
    std::vector<NodeId> order;             ///< the order in which nodes leave; leader last
    int voters = 0;
    quorum::Policy policy; ///< freshness, reserve
    Millis stabilisation{0};
    Millis greenInterval = Seconds(10);
    double speed = 1; ///< practice cluster speed; all times here are already divided by it
    bool cutsUsersOff = false;
    Text userImpact;
    Text undo;
    std::vector<CheckSpec> checks;
    std::vector<ObligationSpec> obligations;
    std::vector<PlanWarning> warnings;
    std::vector<PlanStep> steps;
    TimePoint plannedAt; ///< the snapshot's time
    QString backupFolder;
    /// For the simulator. Empty where roles move with the leader, or no rule counts them.
    std::map<NodeId, QStringList> roles{};
    std::vector<ValueSpec> values{};
    Window window{};
    Estimates estimates{};         ///< these have replaced the procedure's expected times
    QByteArray definitionDigest{}; ///< as in Procedure; empty in the plans of 0.3.3 and earlier
    NodeKinds kinds{};
    int unlistedVoters = 0; ///< as in quorum::Assessment
    Purpose purpose = Purpose::Maintenance;
    Millis interruptionMax{0};     ///< a longer interruption of the service stops the run; 0: any
    RunId rollsBack{};             ///< the run that this one reverts; may be empty
    bool pausesAtNoReturn = false; ///< before the work that leads to the first `pointOfNoReturn`
    /// The versions of the main deb or rpm package, with their revisions; empty if not known.
    QString targetPackage{};
    std::map<QString, QString> sourcePackages{}; ///< by node
    // None of the following changes the hash.
    std::optional<Work> work{}; ///< earlier releases stored none; read it with workOf
    QString ticket{};           ///< of the change; see checkedTicket
    QString reportedId{};       ///< the ID that the cluster itself reported; may be empty
    /// The cluster as the plan's author knew it, if it is known otherwise here. Its ID, name,
    /// environment and address are hashed instead of those of `cluster`.
    std::optional<ClusterIdentity> plannedFor{};
    /// The window as planned, if `withStart` has narrowed it. It is hashed instead of `window`.
    std::optional<Window> plannedWindow{};

    bool operator==(const Plan&) const = default;
    /// Whether nodes end up on `targetVersion`, from a package or from their own repositories.
    [[nodiscard]] bool installs() const;
    /// `voters`, less those that are among the nodes.
    [[nodiscard]] int readyWithout(const std::vector<NodeId>& nodes) const;
    /// The fewest of `voters` with which every rule can hold.
    [[nodiscard]] int majority() const
    {
        return nodesNeeded(cluster.rules, voters, kinds, unlistedVoters);
    }
    [[nodiscard]] bool hasOutage() const;
    [[nodiscard]] bool isDowngrade() const;
    [[nodiscard]] Millis
    expectedDuration() const; ///< sum of expected; conditional rounds beyond the first count 0
};

/// Without surrounding space. Validation error "bad-ticket" unless it is one short line.
[[nodiscard]] Result<QString> checkedTicket(const QString& typed);
inline constexpr int kTicketMax = 200; ///< characters; docs/limits.md
/// The plan with another earliest start and the same hash; nullopt restores the planned one.
/// Validation error "bad-start" if it is before `now`, or the run would not fit the planned window.
[[nodiscard]] Result<Plan> withStart(Plan plan, std::optional<TimePoint> start, TimePoint now);
/// Also sets it in the steps. Does nothing to a plan that takes no backup.
void setBackupFolder(Plan& plan, const QString& folder);

/// One point of the forecast of ready voters.
struct ForecastPoint {
    Millis at{0}; ///< since the start
    int ready = 0;
    std::optional<NodeId> out;
    bool operator==(const ForecastPoint&) const = default;
};
std::vector<ForecastPoint> forecast(const Plan& plan);
/// Updates `down`, the nodes that an outage or a spread may have stopped, for a step that begins.
void addStopped(const Plan& plan, const PlanStep& step, std::vector<NodeId>& down);

} // namespace quorate::procedure
