// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Text.h"
#include "core/domain/ClusterSnapshot.h"

#include <cstdint>
#include <vector>

namespace quorate::quorum {

/// floor(n / 2) + 1. Source: docs/limits.md. 0 voters → 1, so that an empty
/// cluster is never quorate.
int majorityOf(int voters);

enum class VoterState { Ready, Down, Unknown };
QString toString(VoterState state); ///< "ready", "down", "unknown"

/// Why a voter is counted as ready, down or unknown.
enum class VoterReason {
    SaysReady,         ///< it answered within the limit and is ready
    SaysNotReady,      ///< it answered and is not ready (drained, updating, starting…)
    PeersSayDown,      ///< we cannot reach it, and a majority of its reachable peers report it down
    PeersSayBusy,      ///< we cannot reach it, and a majority of its reachable peers report it busy
    InGrace,           ///< we cannot reach it; its peers' grace time is not over
    CannotReach,       ///< we cannot reach it; peers report no problem, or nothing at all
    Stale,             ///< its last answer is older than the limit
    NeverSeen,         ///< no answer yet
    IsolatedFromPeers, ///< it reports ready, but most reachable peers report it down, or it has no
                       ///< contact with a majority although others report ready
    NoMajority,        ///< it answers, but a quorum read fails on it (ClusterView::majority)
};
QString toString(VoterReason reason); ///< "says-ready", "in-grace"

struct VoterVerdict {
    NodeId node{};
    QString name{};
    VoterState state = VoterState::Unknown;
    VoterReason reason = VoterReason::NeverSeen;
    Text text{}; ///< one sentence without a full stop: "node-2 is restarting"
    std::optional<TimePoint> graceEndsAt{};
    std::optional<Condition> cited{}; ///< the node's condition that `text` gives as the reason
    bool isCounted = true; ///< false: a host that must be ready, but does not vote (isInTotal)
    bool operator==(const VoterVerdict&) const = default;
};

/// Determined by counting voters. If the count is inconclusive, a successful quorum read on any
/// node decides: AtRisk with a negative margin means that the cluster is serving, but it is unknown
/// how many nodes may fail. Lost only if the silent voters could not form a majority.
enum class ClusterState { Quorate, AtRisk, Lost, Unknown };
QString toString(ClusterState state); ///< "quorate", "at-risk", "lost", "unknown"
Text displayName(ClusterState state); ///< "Operational"

enum class DisagreementKind {
    Membership,
    Leader,
    Reachability,
    StaleMember,
    Learner,
    MixedVersions,
    EvenVoters
};
QString toString(DisagreementKind kind); ///< "membership", "mixed-versions"

/// The cases of a kind that are told apart for display.
enum class DisagreementCase : std::uint8_t { General, NotInClusterFile };

struct Disagreement {
    DisagreementKind kind = DisagreementKind::Membership;
    Severity severity = Severity::Warning;
    Text text{};
    NodeId node{}; ///< set for StaleMember, Learner and NotInClusterFile
    DisagreementCase which = DisagreementCase::General;
    bool operator==(const Disagreement&) const = default;
};

/// Limits and settings of one cluster. Times are already divided by a practice cluster's speed.
struct Policy {
    /// Answers older than this are ignored as stale. Source: docs/limits.md.
    Millis freshnessMax = Seconds(15);
    /// Voters that must remain beyond the majority after an act. Chosen by the operator.
    int reserve = 0;
    /// The problems and checks that the procedure repairs, which therefore do not block it.
    QStringList repairs{};
    bool judgesService = true; ///< false while the journal of an older engine is replayed
    bool operator==(const Policy&) const = default;
};

/// The quorum sentence in two parts: the bold head and the rest. The same text everywhere.
struct Sentence {
    Text head{}; ///< "3 of 3 voters ready"
    Text rest{}; ///< "Quorum needs 2. The cluster tolerates 1 failure."
    [[nodiscard]] Text text() const { return Text::sentences({head, rest}); }
    bool operator==(const Sentence&) const = default;
};

/// How one availability rule stands.
struct RuleCount {
    AvailabilityRule rule{};
    std::vector<NodeId> holders{}; ///< the nodes that have its role now
    int needed = 0;
    int margin = 0;        ///< how many of them may fail; negative: the rule does not hold
    int unlistedReady = 0; ///< further holders, which the nodes vouch for
    bool operator==(const RuleCount&) const = default;
};

enum class ServiceLevel : std::uint8_t { Serving, Degraded, NotServing, Unknown };

struct Problem {
    QString id{};  ///< one of Service.h, or the definition's own
    NodeId node{}; ///< empty: the cluster as a whole
    Text text{};   ///< one sentence without a full stop
    bool isOutage = false;
    bool operator==(const Problem&) const = default;
};

/// Whether users are served.
struct ServiceVerdict {
    ServiceLevel state = ServiceLevel::Unknown;
    Text headline{};                 ///< the worst problem; empty if the count of nodes says it all
    std::vector<Problem> problems{}; ///< outages first
    bool isVerified = false; ///< a node has tested the service; otherwise readiness stands for it
    bool operator==(const ServiceVerdict&) const = default;
};

struct Assessment {
    int voters = 0;
    int ready = 0;
    int down = 0;
    int unknown = 0;
    int majority = 0;
    int margin = 0; ///< ready − majority; may be negative; at most 0 if `proofMissing` is set
    /// What is needed to prove who votes. If set, there may be unreported voters.
    Text proofMissing{};
    ClusterState state = ClusterState::Unknown;
    std::vector<VoterVerdict> verdicts{}; ///< one for each voter, in the snapshot's order
    std::optional<NodeId> leader{};       ///< according to most fresh views of the highest term
    std::vector<Disagreement> disagreements{};
    Sentence sentence{};
    TextList reasons{};                     ///< why it is not plainly quorate; empty when it is
    std::optional<TimePoint> oldestInput{}; ///< the oldest answer that was used
    /// Empty where a majority of voters is the only rule. Otherwise every node counts as a voter,
    /// `majority` is nodesNeeded, and `margin` is that of the tightest rule.
    std::vector<RuleCount> rules{};
    NodeKinds kinds{};
    int unlistedVoters = 0; ///< known only through ClusterView::votersReady
    ServiceVerdict service{};
    bool operator==(const Assessment&) const = default;

    [[nodiscard]] const VoterVerdict* verdictOf(const NodeId& node) const;
};

/// Assesses a snapshot as of `now`. The voters are those that most fresh views report or, with no
/// fresh view, all nodes (the state is then unknown anyway). `leavingPlanned` lists nodes that a
/// run took out on purpose; it only affects the sentence ("node-2 is restarting (planned)").
Assessment assess(const ClusterSnapshot& snapshot, TimePoint now, const Policy& policy = {},
                  const std::vector<NodeId>& leavingPlanned = {});

/// The counts of `assess`, without the texts.
struct VoterCount {
    int voters = 0;
    int ready = 0;
    int majority = 0;
    ClusterState state = ClusterState::Unknown;
    bool operator==(const VoterCount&) const = default;
};

enum class Verdict { Yes, No, Unknown };
QString toString(Verdict verdict);
Text displayName(Verdict verdict); ///< "Passed"

enum class GateRule {
    Freshness,
    NodeKnown,
    NobodyElseLeaving,
    KeepsMajority,
    LeaderLast,
    NoConflict
};
QString toString(GateRule rule); ///< "nobody-else-leaving"

struct GateReason {
    GateRule rule = GateRule::KeepsMajority;
    Verdict verdict = Verdict::Yes;
    Text text{}; ///< a clause: "node-3 is out of service"
    bool operator==(const GateReason&) const = default;
};

struct GateRequest {
    NodeId leaving{};
    Millis expected{0};     ///< how long it will be out; 0: not known
    bool permanent = false; ///< shutdown: it does not come back by itself
    bool drainOnly = false; ///< only its work moves away; an etcd member keeps its vote
    /// Other nodes that still have to leave in this plan, for the leader-last rule. If there are
    /// none, an act on the leader is allowed (with a note about the election).
    std::vector<NodeId> stillToLeave{};
    /// The operator explicitly accepted an outage. Only applies to a single-node cluster.
    bool outageAccepted = false;
    /// The rest of its batch. They may be in any state, and count as out for every rule.
    std::vector<NodeId> beside{};
};

struct GateVerdict {
    Verdict verdict = Verdict::Unknown;
    std::vector<GateReason> reasons{}; ///< every rule, in the order of GateRule
    /// "3 of 3 voters ready. Quorum needs 2. node-2 will be out of service for about 12 min. One
    /// more failure during that time will stop the cluster."
    Text sentence{};
    Text refusal{}; ///< why not, and what to do; empty on Yes
    bool operator==(const GateVerdict&) const = default;
};

/// May this node leave now? Asked before every act that takes a voter away. Unknown never counts as
/// yes. A node that is not a voter, or is not ready already, costs no ready voter: only freshness,
/// "nobody else" and conflict rules apply.
GateVerdict decideLeave(const ClusterSnapshot& snapshot, TimePoint now, const GateRequest& request,
                        const Policy& policy = {});

/// Order in which the nodes of a rolling procedure leave: not-ready first, then followers by name,
/// the leader last.
std::vector<NodeId> leaveOrder(const ClusterSnapshot& snapshot, const Assessment& assessment);

} // namespace quorate::quorum
