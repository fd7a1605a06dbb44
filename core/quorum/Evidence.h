// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/ClusterTraits.h"
#include "core/quorum/Members.h"
#include "core/quorum/Reading.h"
#include "core/quorum/Words.h"

namespace quorate::quorum::detail {

/// A node and what is known about it.
struct Known {
    NodeId id{};
    const NodeRecord* record = nullptr;  ///< null: not in the snapshot
    const Observation* answer = nullptr; ///< null: no fresh answer
};

/// The fresh answers, merged. Points into the source snapshot.
struct Evidence {
    const ClusterSnapshot* snapshot = nullptr;
    TimePoint now{};
    Policy policy{};
    std::vector<const Observation*> fresh{};     ///< answers that count, in the snapshot's order
    std::vector<const Observation*> ofMembers{}; ///< the subset that came from members
    bool membersKnown = false;                   ///< some fresh answer names the members
    Members members{};           ///< as most fresh answers report; otherwise all nodes, as voters
    std::vector<Known> voters{}; ///< in snapshot order; those not in the snapshot come last
    std::vector<const Observation*>
        odd; ///< fresh answers with a minority view of voters or learners
    std::optional<NodeId> leader{};
    bool leaderExpected = false;        ///< terms are reported, so there should be a leader
    std::vector<NodeId> haveMajority{}; ///< voters that have just proved contact with a majority
    std::vector<NodeId> lackMajority{}; ///< voters that answer, but just failed to prove it
    Text proofMissing{}; ///< ClusterView::proofMissing of the answers behind `members`
    /// The silent voters could form a majority on their own. Even if the answering nodes cannot
    /// reach them either, this may be a partition with us on the smaller side.
    bool othersMayServe = false;
    bool anyCalledDown = false;    ///< some fresh answer reports a member as down
    TextList inventoryConflicts{}; ///< see Rules.h
    NodeKinds kinds{};

    [[nodiscard]] ClusterTraits traits() const { return traitsOf(snapshot->identity); }
    [[nodiscard]] const Observation* freshOf(const NodeId& node) const;
    [[nodiscard]] Known known(const NodeId& node) const;
    [[nodiscard]] bool isVoter(const NodeId& node) const { return members.isVoter(node); }
    /// `voters` has every host of a system with a definition, but not every kind is counted.
    [[nodiscard]] bool isCounted(const NodeId& node) const
    {
        return kinds.empty() || isInTotal(snapshot->identity.rules, kindOf(kinds, node));
    }
    [[nodiscard]] QString nameOf(const NodeId& node) const;
    [[nodiscard]] QStringList namesOf(const std::vector<NodeId>& nodes) const;
};
Evidence gather(const ClusterSnapshot& snapshot, TimePoint now, const Policy& policy);

/// The leader according to this node: the node itself if it claims to lead.
std::optional<NodeId> leaderNamedBy(const Observation& answer);

/// Counts of the states that the other fresh members report for `about`.
struct PeerWords {
    int peers = 0; ///< all peers consulted, including those that do not mention the node
    int ready = 0;
    int busy = 0;
    int grace = 0;
    int down = 0;
    std::vector<NodeId> sayDown{};
    std::optional<TimePoint> graceEndsAt{}; ///< the latest that any peer reports
    NodeState work =
        NodeState::Unrecognised; ///< what it is doing; the lowest value if peers disagree
    [[nodiscard]] bool mostSayDown() const { return 2 * down > peers; }
};
PeerWords wordsAbout(const Evidence& evidence, const NodeId& about);
/// Like wordsAbout, but returns an empty result if no member is reported down (the usual case).
PeerWords wordsOfDown(const Evidence& evidence, const NodeId& about);

/// User-facing services that are stopped on this node but running on another. For their users the
/// node is out, whatever state it reports.
QStringList missingServices(const Evidence& evidence, const Known& node);

/// True if a node that reports ready sees less than a majority of the voters, while a voter that it
/// cannot see reports ready to us. This node is then on the wrong side of a partition.
bool lacksMajority(const Evidence& evidence, const Observation& answer);

/// How a voter counts. `tell` produces the text when it is needed.
struct Judgement {
    VoterState state = VoterState::Unknown;
    VoterReason reason = VoterReason::NeverSeen;
    bool mayServeElsewhere = false;
};
Judgement judge(const Evidence& evidence, const Known& voter);

struct Judged {
    VoterVerdict verdict{};
    Predicate predicate{};
    bool mayServeElsewhere = false;
};
Judged tell(const Evidence& evidence, const Known& voter, const Judgement& judgement);

/// Judges each voter and stores the totals in `a`.
std::vector<Judgement> countInto(const Evidence& evidence, Assessment& a);

/// Adds which responses may be out of date. The last response of a host that has lost power counts
/// until its poll times out, and contradicts the newer responses of the others.
Text withDoubt(const Evidence& evidence, const Text& conflict);
std::vector<Disagreement> findDisagreements(const Evidence& evidence, bool planned);
/// Only the disagreements about membership, leader and reachability.
std::vector<Disagreement> findConflicts(const Evidence& evidence);
Sentence makeSentence(const Evidence& evidence, const Assessment& assessment,
                      const std::vector<Judged>& judged, const std::vector<NodeId>& planned);

} // namespace quorate::quorum::detail

namespace quorate::quorum {

struct Reading {
    detail::Evidence evidence{};
    std::vector<detail::Judgement> judgements{}; ///< parallel to evidence.voters
    Assessment numbers{};                        ///< without texts
};

} // namespace quorate::quorum
