// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Ids.h"
#include "core/base/Result.h"
#include "core/base/Time.h"
#include "core/domain/Command.h"

#include <QJsonObject>

#include <optional>
#include <variant>
#include <vector>

namespace quorate {

/// Everything Quorate can ask of a node or a cluster, as a closed variant. Act.cpp describes each
/// act in one table row (ActInfo) and lists its fields. Each act has a probe (core/platform): after
/// an interruption, the cluster's actual state is checked before anything is resent.
namespace act {
/// Move the node's work to other nodes and stop it from taking more. The fields are for platforms
/// that move pods. Consent is never assumed: without it the pod stays where it is, and the drain
/// fails with an error that names the pod.
struct Drain {
    bool unmanagedToo = false; ///< consent: pods that will not be recreated elsewhere
    bool localDataToo = false; ///< consent: pods whose data on the node (emptyDir) is lost
    std::optional<int>
        graceSeconds{};   ///< time for each pod to stop; nullopt: the pod's own setting
    int limitSeconds = 0; ///< for the whole drain; 0: the platform's own limit
    bool operator==(const Drain&) const = default;
};
/// Extra time that callers wait beyond a drain's own limit, so that the drain can report what is
/// still on the node. Our own choice.
inline constexpr Millis kDrainEnding = Seconds(30);
struct Resume {
    bool operator==(const Resume&) const = default;
};
struct Reboot {
    bool operator==(const Reboot&) const = default;
};
struct Shutdown {
    bool operator==(const Shutdown&) const = default;
};
/// Put the package with this id on the node (content comes from the run's package file).
struct StagePackage {
    PackageId package{};
    bool operator==(const StagePackage&) const = default;
};
/// Install the staged package. Source: docs/domain.md, MSS and CM (ks_upgrade.sh).
struct InstallPackage {
    PackageId package{};
    bool operator==(const InstallPackage&) const = default;
};
/// Ask the node to look for online updates; harmless.
struct LookForUpdates {
    bool operator==(const LookForUpdates&) const = default;
};
/// Install the online updates that the node found.
struct InstallUpdates {
    bool operator==(const InstallUpdates&) const = default;
};
/// Make a backup and download it and its key into a folder of this workstation.
struct TakeBackup {
    QString folder{};
    bool operator==(const TakeBackup&) const = default;
};
/// `cspctl cluster scale`: once, after the last node. Source: docs/domain.md.
struct ScaleCluster {
    bool operator==(const ScaleCluster&) const = default;
};
struct StartService {
    QString service{};
    bool operator==(const StartService&) const = default;
};
struct StopService {
    QString service{};
    bool operator==(const StopService&) const = default;
};
/// A person does it: exact instructions, and a question that is answered "done" or "not done".
struct Manual {
    Text instructions{};
    Text question{};
    bool operator==(const Manual&) const = default;
};
/// Stop the node from taking new work; running work stays. Undone by Resume.
struct Cordon {
    bool operator==(const Cordon&) const = default;
};
/// Restart every instance of a workload, a few at a time. Kind: "deployment", "statefulset",
/// "daemonset".
struct Redeploy {
    QString nameSpace{};
    QString kind{};
    QString name{};
    bool operator==(const Redeploy&) const = default;
};
/// Make every replica standalone, then the primary. The servers remember their former roles, so
/// RestoreReplication needs no passphrase.
struct SplitReplication {
    bool operator==(const SplitReplication&) const = default;
};
/// Restore the primary first, then each replica, and test every connection between them.
struct RestoreReplication {
    bool operator==(const RestoreReplication&) const = default;
};
/// Delete everything that the node's services have logged so far.
struct ClearLogs {
    bool operator==(const ClearLogs&) const = default;
};
} // namespace act

using Act = std::variant<act::Drain, act::Resume, act::Reboot, act::Shutdown, act::StagePackage,
                         act::InstallPackage, act::LookForUpdates, act::InstallUpdates,
                         act::TakeBackup, act::ScaleCluster, act::StartService, act::StopService,
                         act::Manual, act::Cordon, act::Redeploy, act::SplitReplication,
                         act::RestoreReplication, act::ClearLogs, act::Command>;

/// One node, or the whole cluster (in which case any ready node may perform the act).
struct ActTarget {
    std::optional<NodeId> node{};
    bool operator==(const ActTarget&) const = default;
};

/// name, and {package}, {service} and so on for the act's own fields.
struct ActInfo {
    enum class Scope {
        Node,   ///< targets one node
        Any,    ///< targets a node, or the cluster (then any ready node may perform it)
        Cluster ///< never targets a node
    };

    const char* name = "";    ///< "install-package": stable, for plans, journals and JSON
    const char* title = "";   ///< "Install package {package}"
    const char* titleOn = ""; ///< "Stop {service} on {node}"; empty: see actTitleOn
    Scope scope = Scope::Any;
    bool isRepeatable = false;  ///< doing it twice has the same effect as doing it once
    bool takesNodeAway = false; ///< from its users: see takesVoterAway
    bool isPermanent = false;   ///< the node does not come back by itself
    bool isDestructive = false; ///< on production the node's name has to be typed
    Millis expected{
        0}; ///< time out of the quorum; 0: unknown. Divided by a practice cluster's speed
    Millis limit = std::chrono::minutes(5); ///< timeout for tracking the act; scaled likewise
    /// What is sent and how it affects users. Empty if the act only occurs as part of a run.
    const char* consequence = "";
    const char* consequenceByHand = ""; ///< used when a person does it and Quorate watches
    const char* instructions = "";      ///< for a person, if the platform cannot automate it
    const char* question = "";          ///< asks whether the instructions were carried out
};
const ActInfo& infoOf(const Act& value);
/// One act of each kind, in variant order.
const std::vector<Act>& everyAct();
/// Fills in an ActInfo text for this act and node.
Text actText(const char* text, const Act& value, const Text& node = {});

QString actName(const Act& value); ///< ActInfo::name
Text actTitle(const Act& value);   ///< "Drain", "Install package mss-appliance-14.2.0"
/// "Drain node-2". The plain title for an act that does not target a node.
Text actTitleOn(const Act& value, const QString& node);
/// False for services that only administrators use ("ssh"). An unknown service is assumed to serve
/// users.
bool servesUsers(const QString& service);
/// True for acts that make the node unavailable to its users and so must pass the gate: drain,
/// reboot, shutdown, install package, install updates, and stopping a service that serves users.
bool takesVoterAway(const Act& value);
/// True if the act is idempotent. Other acts are never resent without a probe.
bool isRepeatable(const Act& value);
/// Null unless it is an action of a system definition.
const act::Command* commandIn(const std::optional<Act>& value);
QJsonObject toJson(const Act& value);
[[nodiscard]] Result<Act> actFromJson(const QJsonObject& object);

/// The state of an act, according to the cluster.
enum class ProbeOutcome {
    Done,
    NotDone, ///< never started, or not in effect with no sign that it was started
    Failed,  ///< started under the same key and failed; reusing the key only repeats this result
    Undone,  ///< done under the same key, but reversed since; doing it again needs a new key
    Running,
    Unknown
};

struct OperationStatus {
    OperationId id{};
    enum class State { Running, Succeeded, Failed } state = State::Running;
    double progress = 0; ///< 0 … 1
    Text message{};
    Text heldUpBy{};                 ///< what blocks progress, if known: "budget shop/web …"
    std::optional<Error> error{};    ///< set when Failed
    QString output{};                ///< the end of what a job has printed so far
    bool isOutputIncomplete = false; ///< the node's disk is full
    /// `output` with its secrets, for capturing a value. Never shown or journalled.
    QString unfiltered{};
    bool operator==(const OperationStatus&) const = default;
};

} // namespace quorate
