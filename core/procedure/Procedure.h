// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Ids.h"
#include "core/base/Result.h"
#include "core/base/Time.h"
#include "core/domain/Act.h"
#include "core/domain/Enums.h"
#include "core/domain/HostKind.h"
#include "core/domain/Package.h"
#include "core/procedure/Parts.h"
#include "core/procedure/Values.h"
#include "core/procedure/Work.h"

#include <map>
#include <vector>

namespace quorate::procedure {

inline constexpr Millis kStabilisationMin = Seconds(10); ///< docs/limits.md
inline constexpr Millis kStabilisationMax =
    std::chrono::hours(1); ///< docs/limits.md: range 0 to 60 min

/// A step's condition. Evaluated on a fresh observation of its node when the step is reached.
enum class When {
    Always,
    UpdatesAvailable,
    RebootNeeded,
    NotOnTarget,
    RestartedSinceGate,
    Leader,
    Undoing ///< its outage is being undone (Undoing.h)
};

/// As the value of Procedure::keptFrom. The steps see an empty one.
inline constexpr QLatin1String kNoNode("none");

/// Only Act sends something. The other kinds observe, wait or ask.
enum class StepKind {
    Checks,       ///< run the preflight checks of a scope again
    Gate,         ///< may this node leave?
    Act,          ///< perform it and track it to completion
    WaitBack,     ///< until the node is back (quorum/Back.h)
    WaitAllReady, ///< until every node is ready, with stabilisation
    Manual,       ///< a person does it and confirms
};

struct RetryPolicy {
    int attemptsMax =
        3; ///< docs/limits.md (CAU); only for repeatable acts, others are probed first
    Millis pause = Seconds(5);
    bool operator==(const RetryPolicy&) const = default;
};

/// An obligation that one step opens and another closes ("SSH started on node-1"). Inside `each`
/// there is one per node, which the planner names "ID/NODE".
struct ObligationSpec {
    QString id;
    Text title;
    /// Set if the node accepts no new connection while this is open: what to do if ours is lost.
    Text ifConnectionLost{};
    bool operator==(const ObligationSpec&) const = default;
};

enum class ParameterType {
    Text,
    Flag,    ///< "true" or "false"
    Duration ///< whole seconds, at most a day; empty: none
};

/// A value that the operator may set before planning. Values are strings, as typed.
struct ParameterSpec {
    QString id;
    ParameterType type = ParameterType::Text;
    Text title;           ///< "What is done on each node": for the form and the help
    QString defaultValue; ///< may be empty
    QString format{};     ///< of a text: "host-name", "url" or a regular expression
    QString example{};
    bool operator==(const ParameterSpec&) const = default;
};

struct StepTemplate {
    StepKind kind = StepKind::Act;
    Text title;             ///< "Install the package"
    std::optional<Act> act; ///< for Act and Manual; package id is filled in by the planner
    /// Fields of the act that a parameter fills in: "grace" → "pod-grace".
    std::map<QString, QString> fromParameters;
    QString onlyWith;           ///< planned only when this parameter is neither empty nor false
    QString onlyWithout;        ///< planned only when this parameter is empty or false
    bool takesNodeAway = false; ///< a manual step that may take the node out
    When when = When::Always;
    Millis expected{0};
    Millis warnAfter{0}; ///< 0: no warning
    Millis limit{0};     ///< timeout after which a person is asked; every step has one
    RetryPolicy retry;
    bool pointOfNoReturn = false;
    std::optional<QString> opensObligation;
    std::optional<QString> closesObligation;
    Guide guide{};
    StepData data{};
    std::optional<act::Command> proof{}; ///< the health gate that verifies a manual step
    Text phase{};                        ///< as in PlanStep
    bool isTogether = false;             ///< as in PlanStep; not planned outside a batch
    bool operator==(const StepTemplate&) const = default;
};

enum class BlockKind { Once, EachNode, OnOneNode, Repeat, OnNodes, Outage, Spread };

/// `once`, `each` (order: leader last; one at a time), `on-one`, `repeat` (inside each; at most
/// `timesMax` rounds, each step with its own `when`).
struct Block {
    BlockKind kind = BlockKind::Once;
    int timesMax = 1;
    std::vector<StepTemplate> steps;
    std::vector<Block> blocks;
    NodeChoice nodes{};
    bool operator==(const Block&) const = default;
};

struct CheckSpec {
    QString id; ///< a check in core/procedure/check/Checks.h: "all-nodes-ready", "disk-free", …
    Severity severity = Severity::Error;
    Text title;
    Text cure;
    std::map<QString, QString> parameters; ///< "bytes-min": "12000000000"
    bool beforeEachNode = true;
    bool operator==(const CheckSpec&) const = default;
};

struct SupportedPath {
    VersionRange from;
    VersionRange to;
    bool oneMinorAtATime = false;
    Version via{}; ///< the release to suggest when this path is one hop of several
    Text notice{}; ///< shown in a plan that takes this path
    bool operator==(const SupportedPath&) const = default;
};

/// How a system is upgraded, as data. Loaded from YAML (Loader.h), immutable afterwards.
struct Procedure {
    ProcedureId id;
    Text title; ///< "MSS appliance, one node at a time"
    SystemKind system = SystemKind::Generic;
    QString platform;       ///< only for clusters on this platform; empty: any
    QString sourceDocument; ///< the vendor's document
    QString sourceSection;
    std::vector<SupportedPath> paths; ///< without a package only `from` matters
    bool cutsUsersOff = false;        ///< requires the operator's typed consent
    Text userImpact;                  ///< one sentence
    bool needsPackage = true; ///< false: nothing is installed, and individual nodes can be chosen
    bool wantsBackup = false;
    std::vector<QString> capabilities; ///< names of the acts that must be supported
    Millis stabilisation = std::chrono::minutes(2);
    std::vector<ParameterSpec> parameters;
    std::vector<ObligationSpec> obligations;
    std::vector<CheckSpec> checks;
    std::vector<Block> blocks;
    Text undo;                     ///< until when and how it can be undone; shown on the run view
    QByteArray sha256;             ///< of the file's bytes
    QString stabilisationFrom{};   ///< the parameter that overrides `stabilisation`
    QString targetFrom{};          ///< the parameter that pins the version, where there is no file
    QString runningVersion{};      ///< as in SystemActions
    QByteArray definitionSha256{}; ///< of the system definition that its actions come from
    std::vector<ValueSpec> values{};
    Requirements requirements{};
    std::optional<bool> keepsCluster{}; ///< nullopt: the file does not say
    std::optional<bool> skipsVersions{};
    bool isDowngrade = false;
    bool allowsOtherPaths = false; ///< a path that is not listed is a warning, not a refusal
    QString sourceFrom{}; ///< the parameter that gives the version of nodes that report none
    QByteArray definitionDigest{}; ///< of what that definition executes, whatever its wording
    /// Earlier files whose plans stay valid although their manual steps are worded differently.
    QByteArrayList formerSha256{};
    QByteArrayList formerDefinitionSha256{}; ///< earlier files that count as the same definition
    HostKinds kinds{};                       ///< of that definition
    QStringList blockKinds{};                ///< for the blocks that name no kinds themselves
    Purpose purpose = Purpose::Maintenance;
    QStringList repairs{};     ///< as in quorum::Policy
    Millis interruptionMax{0}; ///< as in Plan
    ProcedureId rollback{};    ///< the procedure that reverts this one; may be empty
    NoReturn noReturn{};
    QString keptFrom{};      ///< the parameter that names the node which it keeps (KeptNode.h)
    ProcedureId finish{};    ///< beside `rollback`, the other way to end that
    QString releasedFrom{};  ///< of such an ending: the parameter that gets the kept node
    ProcedureId rehearsal{}; ///< the procedure that must have tried this one; may be empty
    QString resultFrom{};    ///< the parameter that gets its result
    Work work{};
    bool operator==(const Procedure&) const = default;
};

} // namespace quorate::procedure
