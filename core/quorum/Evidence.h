// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/quorum/Members.h"
#include "core/quorum/Reading.h"
#include "core/quorum/Words.h"

namespace quorate::quorum::detail {

/// A node with what is known of it.
struct Known {
    NodeId id{};
    const NodeRecord* record = nullptr;  ///< null: the snapshot does not have it
    const Observation* answer = nullptr; ///< null: it gives no fresh one
};

/// What the fresh answers say together. Points into the snapshot that it was made from.
struct Evidence {
    const ClusterSnapshot* snapshot = nullptr;
    TimePoint now{};
    Policy policy{};
    std::vector<const Observation*> fresh{};     ///< answers that count, in the snapshot's order
    std::vector<const Observation*> ofMembers{}; ///< those of them that members gave
    bool membersKnown = false;                   ///< some fresh answer names the members
    Members members{};           ///< as most fresh answers have it; else every node, as a voter
    std::vector<Known> voters{}; ///< in the snapshot's order, those that it lacks at the end
    std::vector<const Observation*>
        odd; ///< fresh answers that name other voters or learners than most
    std::optional<NodeId> leader{};
    bool leaderExpected = false;        ///< there are terms, so somebody should lead
    std::vector<NodeId> haveMajority{}; ///< voters that have just proved contact with a majority
    std::vector<NodeId> lackMajority{}; ///< voters that answer, but have just failed to
    QString proofMissing{}; ///< ClusterView::proofMissing, of those who name the members
    /// The voters that we do not hear would be a majority by themselves: that those who answer do
    /// not hear them either may as well be a cut, with us on the smaller side.
    bool othersMayServe = false;
    bool anyCalledDown = false; ///< some fresh answer calls a member down

    [[nodiscard]] const Observation* freshOf(const NodeId& node) const;
    [[nodiscard]] Known known(const NodeId& node) const;
    [[nodiscard]] bool isVoter(const NodeId& node) const { return members.isVoter(node); }
    [[nodiscard]] QString nameOf(const NodeId& node) const;
    [[nodiscard]] QStringList namesOf(const std::vector<NodeId>& nodes) const;
};
Evidence gather(const ClusterSnapshot& snapshot, TimePoint now, const Policy& policy);

/// The leader that a node names: itself when it says that it leads.
std::optional<NodeId> leaderNamedBy(const Observation& answer);

/// What the fresh members other than `about` say of it, counted.
struct PeerWords {
    int peers = 0; ///< all who were asked, also those who say nothing of it
    int ready = 0;
    int busy = 0;
    int grace = 0;
    int down = 0;
    std::vector<NodeId> sayDown{};
    std::optional<TimePoint> graceEndsAt{}; ///< the latest that any of them gives
    NodeState work =
        NodeState::Unrecognised; ///< what it is at; the first of NodeState's order when they differ
    [[nodiscard]] bool mostSayDown() const { return 2 * down > peers; }
};
PeerWords wordsAbout(const Evidence& evidence, const NodeId& about);
/// The same for whoever only asks about those that somebody calls down; mostly there are none.
PeerWords wordsOfDown(const Evidence& evidence, const NodeId& about);

/// Services for users that stand still on a node while another one runs them: for their users it
/// is out, whatever it calls itself.
QStringList missingServices(const Evidence& evidence, const Known& node);

/// True when a node that calls itself ready sees fewer than a majority of the voters, while another
/// voter that it does not see answers us as ready: one of the two is on the wrong side of a
/// partition, and it is this one.
bool lacksMajority(const Evidence& evidence, const Observation& answer);

/// How a voter counts. `tell` puts it into words, for whoever reads them.
struct Judgement {
    VoterState state = VoterState::Unknown;
    VoterReason reason = VoterReason::NeverSeen;
    bool mayServeElsewhere = false;
};
Judgement judge(const Evidence& evidence, const Known& voter);

struct Judged {
    VoterVerdict verdict{};
    Predicate predicate{};
};
Judged tell(const Evidence& evidence, const Known& voter, const Judgement& judgement);

/// The judgement of each voter, and their numbers in `a`.
std::vector<Judgement> countInto(const Evidence& evidence, Assessment& a);

std::vector<Disagreement> findDisagreements(const Evidence& evidence, bool planned);
/// Those of them that are about members, leader and contact; without words where nobody reads them.
std::vector<Disagreement> findConflicts(const Evidence& evidence, bool explains);
Sentence makeSentence(const Evidence& evidence, const Assessment& assessment,
                      const std::vector<Judged>& judged, const std::vector<NodeId>& planned);

} // namespace quorate::quorum::detail

namespace quorate::quorum {

struct Reading {
    detail::Evidence evidence{};
    std::vector<detail::Judgement> judgements{}; ///< of evidence.voters
    Assessment numbers{};                        ///< without words
};

} // namespace quorate::quorum
