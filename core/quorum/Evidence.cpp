// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/quorum/Evidence.h"

#include "core/domain/Act.h"
#include "core/quorum/Rules.h"

#include <algorithm>
#include <iterator>
#include <tuple>

namespace quorate::quorum::detail {
namespace {

/// An answer counts if the last attempt succeeded and it, or the pulse that confirmed it, is no
/// older than the limit. The same limit applies to timestamps in the future (a stored snapshot, a
/// corrected clock).
bool isFresh(const NodeRecord& record, TimePoint now, const Policy& policy)
{
    return record.isReachable() && now - record.heardAt() <= policy.freshnessMax
           && record.last->observedAt - now <= policy.freshnessMax;
}

/// Voters and learners according to one node. Two answers agree on membership if these are equal.
using Roles = std::map<NodeId, Role>;

Role roleOf(const PeerView& member)
{
    if (member.learner) {
        return Role::Learner;
    }
    if (member.worker) {
        return Role::Worker;
    }
    return member.voter ? Role::Voter : Role::Other;
}

Roles rolesIn(const Observation& answer)
{
    Roles roles;
    for (const PeerView& member : answer.cluster.members) {
        const Role role = roleOf(member);
        if (role == Role::Voter || role == Role::Learner) {
            roles[member.id] = role;
        }
    }
    return roles;
}

/// What is needed to prove who votes; empty if any answer has that proof.
Text missingProof(const std::vector<const Observation*>& answers)
{
    const bool anyKnows = std::ranges::any_of(
        answers, [](const Observation* answer) { return answer->cluster.proofMissing.isEmpty(); });
    return anyKnows || answers.empty() ? Text() : answers.front()->cluster.proofMissing;
}

struct Camp {
    std::vector<const Observation*> answers;
    qint64 term = 0;
    qint64 appliedIndex = 0;
};

/// Proven membership beats assumed membership. Ties go to more answers, then the later term, the
/// longer log, and more members (the more cautious choice).
bool isWeaker(const std::pair<const Roles, Camp>& a, const std::pair<const Roles, Camp>& b)
{
    const auto weight = [](const std::pair<const Roles, Camp>& camp) {
        return std::tuple(missingProof(camp.second.answers).isEmpty(), camp.second.answers.size(),
                          camp.second.term, camp.second.appliedIndex, camp.first.size());
    };
    return weight(a) < weight(b);
}

/// Same members in the same order. Detects the usual case without allocating.
bool namesSame(const Observation& a, const Observation& b)
{
    return std::equal(a.cluster.members.begin(), a.cluster.members.end(), b.cluster.members.begin(),
                      b.cluster.members.end(), [](const PeerView& left, const PeerView& right) {
                          return roleOf(left) == roleOf(right) && left.id == right.id;
                      });
}

/// Returns null if the answer lists no voter: it then has no opinion on membership.
Camp* campOf(const Observation& answer, std::map<Roles, Camp>& camps)
{
    for (auto& [roles, camp] : camps) {
        if (namesSame(*camp.answers.front(), answer)) {
            return &camp;
        }
    }
    Roles roles = rolesIn(answer);
    const bool anyVoter =
        std::ranges::any_of(roles, [](const auto& r) { return r.second == Role::Voter; });
    return anyVoter ? &camps[std::move(roles)] : nullptr;
}

/// True if all answers list the same members. This is the usual case and needs no ranking.
bool agreeOnMembers(const std::vector<const Observation*>& answers)
{
    if (answers.empty()) {
        return false;
    }
    const Observation& first = *answers.front();
    const std::vector<PeerView>& members = first.cluster.members;
    const auto voter = std::ranges::find(members, Role::Voter, roleOf);
    const auto isNamedAgain = [&](const PeerView& later) { return later.id == voter->id; };
    return voter != members.end() && std::none_of(voter + 1, members.end(), isNamedAgain)
           && std::all_of(answers.begin() + 1, answers.end(),
                          [&first](const Observation* each) { return namesSame(first, *each); });
}

void takeMembers(Evidence& evidence, const Observation& answer)
{
    evidence.members.reserve(answer.cluster.members.size(),
                             static_cast<std::size_t>(std::ranges::count(answer.cluster.members,
                                                                         true, &PeerView::worker)));
    for (const PeerView& member : answer.cluster.members) {
        evidence.members.set(member.id, roleOf(member));
    }
}

void chooseMembers(Evidence& evidence)
{
    if (agreeOnMembers(evidence.fresh)) {
        evidence.membersKnown = true;
        takeMembers(evidence, *evidence.fresh.front());
        evidence.proofMissing = missingProof(evidence.fresh);
        return;
    }
    std::map<Roles, Camp> camps;
    for (const Observation* answer : evidence.fresh) {
        Camp* found = campOf(*answer, camps);
        if (!found) {
            continue;
        }
        Camp& camp = *found;
        camp.answers.push_back(answer);
        camp.term = std::max(camp.term, answer->cluster.term);
        camp.appliedIndex = std::max(camp.appliedIndex, answer->cluster.appliedIndex);
    }
    if (camps.empty()) {
        std::vector<NodeId> ids;
        std::ranges::transform(evidence.snapshot->nodes, std::back_inserter(ids), &NodeRecord::id);
        std::ranges::sort(ids); // there may be thousands
        for (const NodeId& id : ids) {
            evidence.members.set(id, Role::Voter);
        }
        evidence.proofMissing = missingProof(evidence.fresh);
        return;
    }
    const auto winner = std::max_element(camps.begin(), camps.end(), isWeaker);
    evidence.membersKnown = true;
    const Observation* told = nullptr;
    for (const Observation* answer : winner->second.answers) {
        if (told && namesSame(*told, *answer)) {
            continue;
        }
        told = answer;
        takeMembers(evidence, *answer);
    }
    const std::vector<const Observation*>& agreed = winner->second.answers;
    evidence.proofMissing = missingProof(agreed);
    for (const Observation* answer : evidence.fresh) {
        if (!answer->cluster.members.empty()
            && std::find(agreed.begin(), agreed.end(), answer) == agreed.end()) {
            evidence.odd.push_back(answer);
        }
    }
}

void orderVoters(Evidence& evidence)
{
    evidence.voters.reserve(evidence.members.butWorkers().size());
    auto fresh = evidence.fresh.begin(); // in the same order as the records
    for (const NodeRecord& record : evidence.snapshot->nodes) {
        const bool isFresh =
            fresh != evidence.fresh.end() && record.last && *fresh == &*record.last;
        const Observation* own = isFresh ? *fresh++ : nullptr;
        if (evidence.isVoter(record.id)) {
            const bool isOwn = own && own->node == record.id;
            evidence.voters.push_back(
                {record.id, &record, isOwn ? own : evidence.freshOf(record.id)});
        }
    }
    for (const auto& [id, role] : evidence.members.butWorkers()) {
        if (role == Role::Voter && !evidence.snapshot->node(id)) {
            evidence.voters.push_back(evidence.known(id));
        }
    }
}

void chooseLeader(Evidence& evidence)
{
    qint64 term = -1;
    std::map<NodeId, int> votes;
    for (const Observation* answer : evidence.ofMembers) {
        evidence.leaderExpected |= answer->cluster.term > 0;
        const auto named = leaderNamedBy(*answer);
        if (!named || answer->cluster.term < term) {
            continue;
        }
        if (answer->cluster.term > term) {
            term = answer->cluster.term;
            votes.clear();
        }
        ++votes[*named];
    }
    int most = 0;
    for (const auto& [node, count] : votes) {
        if (count > most) {
            most = count;
            evidence.leader = node;
        }
    }
}

/// True if a peer reports the voter down and its machine refuses connections.
bool isOff(const Evidence& evidence, const Known& voter)
{
    return voter.record && voter.record->error
           && voter.record->error->code == QLatin1String("connection-refused")
           && wordsAbout(evidence, voter.id).down > 0;
}

bool mayOthersServe(const Evidence& evidence)
{
    const auto silent = std::ranges::count_if(evidence.voters, [&](const Known& voter) {
        return !voter.answer && !isOff(evidence, voter);
    });
    return evidence.traits().judgesPeers && evidence.haveMajority.empty()
           && silent >= majorityOf(static_cast<int>(evidence.voters.size()));
}

} // namespace

const Observation* Evidence::freshOf(const NodeId& node) const
{
    const auto found = std::ranges::find(fresh, node, &Observation::node);
    return found == fresh.end() ? nullptr : *found;
}

Known Evidence::known(const NodeId& node) const
{
    return {node, snapshot->node(node), freshOf(node)};
}

QString Evidence::nameOf(const NodeId& node) const
{
    const NodeRecord* record = snapshot->node(node);
    if (record && !record->name.isEmpty()) {
        return record->name;
    }
    for (const Observation* answer : fresh) {
        const PeerView* view = answer->viewOf(node);
        if (view && !view->name.isEmpty()) {
            return view->name;
        }
    }
    return node.value;
}

QStringList Evidence::namesOf(const std::vector<NodeId>& nodes) const
{
    QStringList names;
    for (const NodeId& node : nodes) {
        names.append(nameOf(node));
    }
    return names;
}

Evidence gather(const ClusterSnapshot& snapshot, TimePoint now, const Policy& policy)
{
    Evidence evidence;
    evidence.snapshot = &snapshot;
    evidence.now = now;
    evidence.policy = policy;
    evidence.fresh.reserve(snapshot.nodes.size());
    for (const NodeRecord& record : snapshot.nodes) {
        if (isFresh(record, now, policy)) {
            evidence.fresh.push_back(&*record.last);
        }
    }
    if (evidence.traits().hasListedHosts) {
        evidence.kinds = snapshot.kinds();
    }
    chooseMembers(evidence);
    evidence.ofMembers.reserve(evidence.fresh.size());
    std::ranges::copy_if(
        evidence.fresh, std::back_inserter(evidence.ofMembers),
        [&](const Observation* answer) { return evidence.members.contains(answer->node); });
    orderVoters(evidence);
    chooseLeader(evidence);
    for (const Observation* answer : evidence.fresh) {
        if (answer->cluster.majority && evidence.isVoter(answer->node)) {
            (*answer->cluster.majority ? evidence.haveMajority : evidence.lackMajority)
                .push_back(answer->node);
        }
    }
    evidence.anyCalledDown = std::ranges::any_of(evidence.ofMembers, [](const Observation* answer) {
        return std::ranges::find(answer->cluster.members, PeerState::Down, &PeerView::state)
               != answer->cluster.members.end();
    });
    evidence.othersMayServe = mayOthersServe(evidence);
    evidence.inventoryConflicts = findInventoryConflicts(evidence);
    return evidence;
}

std::optional<NodeId> leaderNamedBy(const Observation& answer)
{
    return answer.self.leader ? std::optional(answer.node) : answer.cluster.leader;
}

/// Answers usually list members in the same order. `place` is the index to try first, and is set to
/// the index found.
const PeerView* viewAt(const Observation& answer, const NodeId& about, std::size_t& place)
{
    const std::vector<PeerView>& members = answer.cluster.members;
    if (place < members.size() && members[place].id == about) {
        return &members[place];
    }
    const PeerView* view = answer.viewOf(about);
    place = view ? static_cast<std::size_t>(view - members.data()) : place;
    return view;
}

PeerWords wordsAbout(const Evidence& evidence, const NodeId& about)
{
    PeerWords words;
    std::size_t place = 0;
    for (const Observation* answer : evidence.ofMembers) {
        if (answer->node == about || answer->self.worker) {
            continue;
        }
        ++words.peers;
        const PeerView* view = viewAt(*answer, about, place);
        if (!view) {
            continue;
        }
        switch (view->state) {
        case PeerState::Ready:
            ++words.ready;
            words.graceEndsAt = std::max(words.graceEndsAt, view->graceEndsAt);
            break;
        case PeerState::Busy:
            ++words.busy;
            words.work = std::min(words.work, nodeStateFrom(view->stateText.english()));
            break;
        case PeerState::Grace:
            ++words.grace;
            words.graceEndsAt = std::max(words.graceEndsAt, view->graceEndsAt);
            break;
        case PeerState::Down:
            ++words.down;
            words.sayDown.push_back(answer->node);
            break;
        case PeerState::Joining:
        case PeerState::Leaving:
        case PeerState::Unknown: break;
        }
    }
    return words;
}

PeerWords wordsOfDown(const Evidence& evidence, const NodeId& about)
{
    return evidence.anyCalledDown ? wordsAbout(evidence, about) : PeerWords{};
}

QStringList missingServices(const Evidence& evidence, const Known& node)
{
    QStringList missing;
    if (!node.answer) {
        return missing;
    }
    for (const ServiceState& service : node.answer->self.services) {
        const auto runsIt = [&service](const Observation* other) {
            return std::ranges::any_of(other->self.services, [&service](const ServiceState& its) {
                return its.id == service.id && its.running;
            });
        };
        if (!service.running && servesUsers(service.id)
            && std::ranges::any_of(evidence.fresh, runsIt)) {
            missing.append(service.id);
        }
    }
    return missing;
}

bool lacksMajority(const Evidence& evidence, const Observation& answer)
{
    if (answer.cluster.members.empty()) {
        return false; // it lists no members, so there is no evidence against it
    }
    const int majority = majorityOf(static_cast<int>(evidence.voters.size()));
    int seen = 0;
    bool missesReadyOne = false;
    std::size_t place = 0;
    for (const Known& voter : evidence.voters) {
        const PeerView* view = viewAt(answer, voter.id, place);
        ++place;
        const PeerState state = view ? view->state : PeerState::Unknown;
        // An overdue peer still counts while the node reports a leader, since losing the majority
        // would show up as losing the leader.
        const bool late = state == PeerState::Grace && leaderNamedBy(answer).has_value();
        const bool alive = voter.id == answer.node || late || state == PeerState::Ready
                           || state == PeerState::Busy || state == PeerState::Joining
                           || state == PeerState::Leaving;
        if (alive && ++seen >= majority) {
            return false;
        }
        missesReadyOne =
            missesReadyOne
            || (!alive && voter.answer && voter.answer->self.state == NodeState::Ready);
    }
    return missesReadyOne;
}

} // namespace quorate::quorum::detail
