// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/ClusterTraits.h"
#include "core/procedure/Plan.h"
#include "core/procedure/StepEffects.h"
#include "core/simulate/Simulate.h"

#include <random>
#include <set>

namespace quorate::simulate {

/// How long peers wait before they call a silent node down: 40 s (docs/limits.md, Kubernetes).
inline constexpr Millis kGrace = Seconds(40);

/// The error for a node or cluster that does not answer.
Error silent(const ActTarget& target);

/// What the model prints, and its operator types, for a captured value.
[[nodiscard]] QString modelValue(const QString& id, const std::optional<NodeId>& node);

/// One node of the model: its actual state, not what has been observed.
struct ModelNode {
    NodeId id;
    QString bootId; ///< changes with each boot
    NodeState state = NodeState::Ready;
    Version version;
    std::optional<Version> installed; ///< takes effect with the next start
    int boot = 1;
    bool dead = false;
    bool cutOff = false; ///< works, but the console cannot reach it
    std::optional<TimePoint> revivesAt;
    std::optional<TimePoint> reachableAt;
    std::optional<TimePoint> downAt; ///< when its peers lost it
    std::optional<TimePoint> bootsAt;
    std::optional<TimePoint> readyAt;
    std::optional<TimePoint> readySince;
    std::optional<TimePoint> leavesAt; ///< when the product begins to upgrade it by itself
    bool spreads = false;              ///< it passes the new version on once it runs it
    int updatesOpen = 1;
    std::optional<bool> updatesAvailable;
    bool rebootNeeded = false;
    bool cordoned = false;
    bool verificationFailed = false;
    bool diskFull = false;
    qint64 applied = 1000;
    std::set<QString> services; ///< admin services that are running
    std::set<QString> stopped;  ///< user-facing services that are stopped, or open obligations
    bool awaitsRepair = false;  ///< it has been down since before the run
    bool failsClients = false;
    bool lacksService = false; ///< one that is not the system's own
    // Pending faults.
    bool willFailClients = false;
    bool willLackService = false;
    bool cannotStart = false;
    bool neverReturns = false;
    bool returnsOld = false;
    bool verifyFails = false;
    int failNext = 0;
    int loseNext = 0;
    bool losesJob = false;
    bool losesOutput = false;
    bool takenByUs = false; ///< from our act until it has been back for the stabilisation time
    bool hasLeft = false;   ///< we took it out at least once
    bool upgraded = false;  ///< one of our installs succeeded on it

    [[nodiscard]] bool answersPeers() const
    {
        return !dead && state != NodeState::Restarting && state != NodeState::Stopped;
    }
    [[nodiscard]] bool answers() const { return answersPeers() && !cutOff; }
    [[nodiscard]] bool serves() const
    {
        return answersPeers() && state == NodeState::Ready && stopped.empty();
    }
};

struct ModelOperation {
    OperationId id;
    QString key;
    ActTarget target;
    ModelNode* own = nullptr; ///< nullptr: a cluster-wide operation
    Act act;
    TimePoint endsAt;
    bool fails = false;
    OperationStatus::State state = OperationStatus::State::Running;
    const procedure::PlanStep* step = nullptr; ///< set only for an action of a system definition
    bool isLost = false; ///< it is reported as failed, whether or not it `fails`
    QString output{};

    /// "node/run/step": the same for every attempt.
    [[nodiscard]] QString intent() const
    {
        return (target.node ? target.node->value : QStringLiteral("cluster")) + u'/'
               + key.left(key.lastIndexOf(u'/'));
    }
    /// A reboot ends when the node next starts. A shutdown never ends.
    [[nodiscard]] bool endsByItself() const
    {
        return (!procedure::effectsOf(act).reboots || (step != nullptr && fails))
               && !std::holds_alternative<act::Shutdown>(act) && (own == nullptr || !own->dead);
    }
};

/// An in-memory cluster that behaves like the sandbox: acts take time, restarts take nodes away,
/// and peers notice after their grace time. It knows nothing about runs. It checks each act that it
/// receives against the invariants.
class ModelCluster {
public:
    ModelCluster(const procedure::Plan& plan, TimePoint start, quint64 seed);
    ModelCluster(const ModelCluster&) = delete;
    ModelCluster& operator=(const ModelCluster&) = delete;

    void advance(TimePoint now);
    [[nodiscard]] Result<OperationId> perform(const ActTarget& target, const Act& act,
                                              const QString& key, TimePoint now);

    void uncordon(const NodeId& id, TimePoint now);
    /// Starts the node, or all nodes, if down since before the run. No trait says which action
    /// repairs a node, so the model takes the procedure at its word when it begins to wait.
    void repair(const std::optional<NodeId>& id, TimePoint now);
    void inject(FaultKind kind, const NodeId& node, TimePoint now, Millis lasting);
    [[nodiscard]] ModelNode* node(const NodeId& id);
    [[nodiscard]] const std::vector<ModelNode>& nodes() const { return m_nodes; }
    [[nodiscard]] bool anyAnswers() const;
    [[nodiscard]] const ModelOperation* operation(const QString& key) const; ///< null: unknown
    [[nodiscard]] const std::optional<NodeId>& leader() const { return m_leader; }
    [[nodiscard]] qint64 term() const { return m_term; }
    [[nodiscard]] const std::vector<StagedPackage>& staged() const { return m_staged; }
    [[nodiscard]] const std::set<QString>& services() const { return m_services; }
    [[nodiscard]] ClusterTraits traits() const { return traitsOf(m_plan->cluster); }
    [[nodiscard]] const procedure::Plan& plan() const { return *m_plan; }
    /// When the nodes' answers last changed, ignoring timestamps.
    [[nodiscard]] TimePoint sameSince(TimePoint now) const;
    /// When the answers will next change on their own; nullopt: never.
    [[nodiscard]] std::optional<TimePoint> changesAt(TimePoint now) const;
    [[nodiscard]] int ready() const;
    [[nodiscard]] int majority() const { return m_majority; }
    [[nodiscard]] int marginLowest() const { return m_marginLowest; }
    [[nodiscard]] const std::vector<QString>& violations() const { return m_violations; }
    /// The obligations whose opening step has taken effect, and whose closing step has not.
    [[nodiscard]] const std::set<QString>& owed() const { return m_owed; }
    /// Summarises versions, states and executed acts. Equal for two runs that did the same work.
    [[nodiscard]] QString essence() const;

private:
    friend class ModelJobs;
    friend class ModelSteps;

    void end(ModelOperation& operation, TimePoint now);
    void boot(ModelNode& node, TimePoint now);
    void judgeTwice(const ModelOperation& operation);
    void setState(ModelNode& node, NodeState state, TimePoint now);
    void setRunning(ModelNode& node, const QString& service, bool runs, TimePoint now);
    void electLeader();
    [[nodiscard]] bool isBackLongEnough(const ModelNode& node, TimePoint now) const;
    [[nodiscard]] Millis durationOf(const Act& act);
    [[nodiscard]] Millis spread(Millis nominal);
    [[nodiscard]] bool drainsPods() const;
    void startNode(ModelNode& node);
    void begin(const ModelOperation& operation, TimePoint now);

    const procedure::Plan* m_plan;
    std::vector<ModelNode> m_nodes; ///< never resized: operations point into it
    std::vector<StagedPackage> m_staged;
    std::set<QString> m_services; ///< user-facing services that the plan stops; initially running
    std::vector<ModelOperation> m_operations;
    std::vector<std::size_t> m_running; ///< indices of unfinished operations
    std::map<QString, int>
        m_executed; ///< "node/step": non-repeatable acts that were begun and did not fail
    std::vector<QString> m_violations;
    std::set<QString> m_owed;
    bool m_isPlannedDown = false; ///< an outage or a spread has begun, so the margin does not count
    std::optional<NodeId> m_leader;
    qint64 m_term = 1;
    int m_majority = 1;
    int m_marginLowest = 0;
    int m_scaled = 0;
    TimePoint m_changedAt; ///< ignoring the expiry of grace times
    std::mt19937_64 m_random;
};

} // namespace quorate::simulate
