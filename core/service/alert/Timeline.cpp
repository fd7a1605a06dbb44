// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/alert/Timeline.h"

#include "core/base/Log.h"
#include "core/quorum/OnlyVoter.h"
#include "core/quorum/Service.h"
#include "core/quorum/Standing.h"
#include "core/service/alert/IncidentStates.h"
#include "core/service/alert/PlannedTrouble.h"
#include "core/service/connection/HistoryKeeper.h"
#include "core/service/team/OtherRuns.h"

#include <algorithm>

namespace quorate::service {
namespace {

/// A brief connection drop is not an incident. Source: docs/limits.md, "late" after 10 s.
constexpr Millis kDoubtMax = Seconds(10);
/// A node may go down this long after the act that caused it has ended. Our own choice.
constexpr Millis kAfterOrder = Seconds(60);

/// True if the state came from the node itself, not from what others say about a silent node.
bool isAnswer(const QString& state)
{
    return state != states::kDown && state != states::kCutOff && !states::isUncertain(state)
           && state != states::kNoVoter;
}

/// The responding peers that see the node in this state.
Text witnesses(const ClusterSnapshot& snapshot, const NodeId& node, PeerState state)
{
    QStringList names;
    for (const NodeRecord& record : snapshot.nodes) {
        const PeerView* view =
            record.isReachable() && record.id != node ? record.last->viewOf(node) : nullptr;
        if (view != nullptr && view->state == state) {
            names.append(record.name);
        }
    }
    return names.isEmpty() ? Text::tr("its peers") : Text::list(names);
}

Text console() { return Text::tr("this computer"); }

} // namespace

Timeline::Timeline(ClusterRegistry& clusters, const RunService& runs, const Clock& clock, Keep keep,
                   QObject* parent)
    : QObject(parent)
    , m_clusters(clusters)
    , m_runs(runs)
    , m_clock(clock)
    , m_keep(std::move(keep))
{
    if (m_keep.incidents) {
        m_incidents = m_keep.incidents(clock.now() - kShown);
    }
    for (const store::LastKnown& last :
         m_keep.lastKnown ? m_keep.lastKnown() : std::vector<store::LastKnown>()) {
        m_known[{last.cluster, last.node}] = {.last = last,
                                              .answer =
                                                  isAnswer(last.state) ? last : store::LastKnown{},
                                              .keptAt = last.at};
    }
    for (const store::Incident& incident : m_incidents) {
        followOutage(m_known[{incident.cluster, incident.node}].outage, incident);
    }
    connect(&clusters, &ClusterRegistry::statusChanged, this, &Timeline::look);
    connect(&clusters, &ClusterRegistry::clustersChanged, this, &Timeline::dropRemovedClusters);
}

Timeline::~Timeline()
{
    for (const auto& [key, known] : m_known) {
        if (m_keep.know && known.last.at > known.keptAt) {
            m_keep.know(known.last);
        }
    }
}

const store::LastKnown* Timeline::lastKnown(const ClusterId& cluster, const NodeId& node) const
{
    const auto found = m_known.find({cluster, node});
    return found == m_known.end() || found->second.answer.state.isEmpty() ? nullptr
                                                                          : &found->second.answer;
}

const Outage* Timeline::outageOf(const ClusterId& cluster, const NodeId& node) const
{
    const auto found = m_known.find({cluster, node});
    return found == m_known.end() || !found->second.outage ? nullptr : &*found->second.outage;
}

Timeline::KnownRange Timeline::knownOf(const ClusterId& cluster) const
{
    const auto first = m_known.lower_bound({cluster, {}});
    return {first, std::find_if(first, m_known.end(),
                                [&](const auto& entry) { return entry.first.first != cluster; })};
}

void Timeline::dropRemovedClusters()
{
    const auto isRemoved = [clusters = m_clusters.clusters()](const ClusterId& id) {
        return std::ranges::count(clusters, id) == 0;
    };
    const auto isOfRemoved = [&](const auto& entry) { return isRemoved(entry.first.first); };
    std::erase_if(m_known, isOfRemoved);
    std::erase_if(m_orders, isOfRemoved);
    std::erase_if(m_leaders, [&](const auto& entry) { return isRemoved(entry.first); });
    if (std::erase_if(m_incidents, [&](const auto& each) { return isRemoved(each.cluster); }) > 0) {
        Q_EMIT changed();
    }
}

void Timeline::look(const ClusterId& id)
{
    const ClusterService* service = m_clusters.service(id);
    if (service == nullptr) {
        return;
    }
    const StatusPtr status = service->status();
    noteOrders(*service, id);
    noteDependents(*status);
    for (const quorum::VoterVerdict& verdict : status->assessment.verdicts) {
        const NodeRecord* record = status->snapshot->node(verdict.node);
        const QString version =
            record != nullptr && record->last && !record->last->self.version.isNull()
                ? record->last->self.version.toString()
                : QString();
        if (const auto seen = seenOf(*status->snapshot, verdict)) {
            see({id, verdict.node}, verdict.name, version, *seen);
        }
    }
    if (status->assessment.leader) {
        seeNonVoters(*status);
    }
    seeLeader(*status);
    seeCluster(*service);
}

/// An interruption that outlasts its excuse, such as a handover, counts from its beginning.
void Timeline::seeCluster(const ClusterService& service)
{
    const StatusPtr status = service.status();
    const auto seen = seenOf(*status);
    if (!seen) {
        return;
    }
    const TimePoint now = m_clock.now();
    const Key key{status->identity.id, {}};
    Known& known = m_known[key];
    if (!states::cutsUsersOff(seen->state) || now - known.excusedUntil > kUnobservedMax) {
        known.excusedSince.reset();
    }
    if (!isPlannedTrouble(service, m_runs, now)) {
        see(key, status->identity.name, {}, *seen);
        known.excusedSince.reset();
    } else if (states::cutsUsersOff(seen->state)) {
        known.excusedSince = known.excusedSince.value_or(now);
        known.excusedUntil = now;
    }
}

void Timeline::seeLeader(const ClusterStatus& status)
{
    const ClusterId& id = status.identity.id;
    const quorum::Assessment& assessment = status.assessment;
    const quorum::VoterVerdict* leader =
        assessment.leader ? assessment.verdictOf(*assessment.leader) : nullptr;
    Leader& known = m_leaders[id];
    if (leader == nullptr || leader->state != quorum::VoterState::Ready) {
        known.wasMissing = true;
        return;
    }
    const TimePoint now = m_clock.now();
    const Leader former = std::exchange(known, {leader->node, leader->name, now});
    if (former.node.isEmpty() || former.node == leader->node) {
        return;
    }
    // A run explains the change, unless the former leader has failed.
    Text planned = plannedBy({id, former.node});
    const Outage* outage = outageOf(id, former.node);
    const auto active = m_runs.activeRun(id);
    if (const RunViewPtr view = active ? m_runs.view(*active) : nullptr;
        planned.isEmpty() && view != nullptr && view->phase != run::RunPhase::Paused
        && (outage == nullptr
            || (outage->state != states::kDown && !states::isUncertain(outage->state)))) {
        planned = run::shortTitle(view->title);
    }
    const AvailabilityRule* owner = ownerRule(status.identity.rules);
    record({.cluster = id,
            .at = now,
            .knownUntil = former.wasMissing && now - former.seenAt < kShown ? former.seenAt : now,
            .node = leader->node,
            .name = leader->name,
            .from = states::kReady,
            .to = states::kNewLeader,
            .seenBy =
                owner != nullptr
                    ? Text::tr("The role \"%1\" moved from %2 to %3")
                          .arg(Text::fromData(owner->role), former.name, leader->name)
                    : Text::tr("The leader changed from %1 to %2").arg(former.name, leader->name),
            .plannedBy = planned});
    Q_EMIT changed();
}

void Timeline::seeNonVoters(const ClusterStatus& status)
{
    const ClusterId& id = status.identity.id;
    auto down = quorum::learnersOf(*status.snapshot, status.assessment);
    std::erase_if(down, std::not_fn(&quorum::Learner::isDown));
    for (const quorum::Learner& each : down) {
        see({id, each.id}, each.name, {},
            {states::kDown, witnesses(*status.snapshot, each.id, PeerState::Down)});
    }
    for (const auto& [key, known] : knownOf(id)) {
        if (known.outage && !key.second.isEmpty()
            && status.assessment.verdictOf(key.second) == nullptr
            && std::ranges::count(down, key.second, &quorum::Learner::id) == 0) {
            see(key, QString(known.outage->name), {}, {states::kNoVoter, console()});
        }
    }
}

/// Records what we are doing to each node now. An act we did not order is an ordinary incident.
void Timeline::noteOrders(const ClusterService& service, const ClusterId& id)
{
    for (auto& [key, order] : m_orders) {
        order.underWay = order.underWay && key.first != id;
    }
    const auto active = m_runs.activeRun(id);
    const RunViewPtr view = active ? m_runs.view(*active) : nullptr;
    if (view != nullptr && view->nodeOut) { // only this node: any other failure is unplanned
        if (view->isNodeOverdue && view->attention && view->attention->isFailure()) {
            dropOrder({id, *view->nodeOut});
        } else {
            order({id, *view->nodeOut}, run::shortTitle(view->title), true);
        }
    }
    if (view != nullptr) {
        for (const auto* nodes : {&view->nodesDown, &view->othersOut}) {
            for (const NodeId& node : *nodes) {
                order({id, node}, run::shortTitle(view->title), true);
            }
        }
        const StatusPtr status = service.status();
        for (const quorum::VoterVerdict& voter : status->assessment.verdicts) {
            if (voter.reason == quorum::VoterReason::SaysNotReady
                && outageOf(id, voter.node) == nullptr && isSwitchingOver(*view, m_clock.now())) {
                order({id, voter.node}, run::shortTitle(view->title), true);
            }
        }
        for (const NodeId& node : view->nodesSilent) {
            dropOrder({id, node});
        }
    }
    if (const OtherRunPtr other = otherRunUnderWay(*service.status());
        other && !other->record.isOutage) {
        for (const NodeId& node : other->nodesOut()) {
            order({id, node}, run::shortTitle(other->record.title), true);
        }
    }
    // Orders are not stored. After a restart, an ended run's outage must not stay planned forever.
    const bool isAnyPlanned = std::ranges::any_of(knownOf(id), [](const auto& entry) {
        return entry.second.outage && !entry.second.outage->plannedBy.isEmpty();
    });
    for (const RunSummaryPtr& ended : isAnyPlanned ? m_runs.runs() : std::vector<RunSummaryPtr>()) {
        const Outage* outage = ended->cluster.id == id && ended->endedAt && ended->nodeOut
                                   ? outageOf(id, *ended->nodeOut)
                                   : nullptr;
        if (outage != nullptr && outage->plannedBy == run::shortTitle(ended->title)) {
            m_orders.try_emplace({id, *ended->nodeOut}, Order{.what = outage->plannedBy,
                                                              .at = *ended->endedAt,
                                                              .underWay = false,
                                                              .wasOut = true,
                                                              .isOfRun = true});
        }
    }
    for (const ActProgress& act : service.activeActs()) {
        if (takesVoterAway(act.act)) {
            order({id, act.node}, actTitle(act.act), false);
        }
    }
}

/// While the only voter is out by plan, the other nodes report that they are not ready.
void Timeline::noteDependents(const ClusterStatus& status)
{
    const ClusterId& id = status.identity.id;
    const std::optional<NodeId> only = quorum::onlyVoter(*status.snapshot, status.assessment);
    if (!only) {
        return;
    }
    for (const quorum::VoterVerdict& verdict : status.assessment.verdicts) {
        if (verdict.node == *only || verdict.reason != quorum::VoterReason::SaysNotReady) {
            continue;
        }
        if (const Text what = plannedBy({id, *only}); !what.isEmpty()) {
            order({id, verdict.node}, what, true);
        }
    }
}

void Timeline::order(const Key& key, const Text& what, bool isOfRun)
{
    Order& order = m_orders[key];
    order = {
        .what = what, .at = m_clock.now(), .wasOut = order.wasOut || isOfRun, .isOfRun = isOfRun};
}

/// Picks up an act sent from the command line. It explains only the node's next change of state.
void Timeline::noteOrderOfOthers(const Key& key)
{
    const auto sent = m_keep.lastSent ? m_keep.lastSent(key.first, key.second) : std::nullopt;
    const auto isLater = [&](const store::Incident& each) {
        return Key(each.cluster, each.node) == key && each.at >= sent->at;
    };
    if (sent && takesVoterAway(sent->act) && m_clock.now() - sent->at <= kAfterOrder
        && !m_orders.contains(key) && std::ranges::none_of(m_incidents, isLater)) {
        m_orders[key] = {
            .what = actTitle(sent->act), .at = m_clock.now(), .underWay = false, .wasOut = true};
    }
}

void Timeline::record(const store::Incident& incident)
{
    const TimePoint now = m_clock.now();
    m_incidents.push_back(incident);
    std::erase_if(m_incidents, [now](const store::Incident& old) { return old.at < now - kShown; });
    if (m_keep.add) {
        m_keep.add(incident);
    }
}

void Timeline::dropOrder(const Key& key)
{
    m_orders.erase(key);
    if (std::optional<Outage>& outage = m_known[key].outage;
        outage && !outage->plannedBy.isEmpty()) {
        outage->plannedBy = {};
        record({.cluster = key.first,
                .at = m_clock.now(),
                .knownUntil = m_clock.now(),
                .node = key.second,
                .name = outage->name,
                .from = outage->state,
                .to = outage->state,
                .seenBy = outage->seenBy});
        Q_EMIT changed();
    }
}

void Timeline::judgeOrder(const Key& key, bool isBack)
{
    const auto found = m_orders.find(key);
    if (found == m_orders.end()) {
        return;
    }
    Order& order = found->second;
    order.wasOut = order.wasOut || !isBack;
    if (order.underWay || !order.wasOut) {
        return;
    }
    std::optional<Outage>& outage = m_known[key].outage;
    if (isBack) {
        m_orders.erase(found); // anything from now on is unplanned
    } else if (order.isOfRun && outage && m_clock.now() - order.at > kAfterOrder) {
        dropOrder(key); // the run ended with the node still out: needs attention
    }
}

Text Timeline::plannedBy(const Key& key)
{
    const TimePoint now = m_clock.now();
    if (key.second.isEmpty()) { // the work on the only voter is a planned outage
        const ClusterService* service = m_clusters.service(key.first);
        const StatusPtr status = service != nullptr ? service->status() : nullptr;
        const auto only =
            status ? quorum::onlyVoter(*status->snapshot, status->assessment) : std::nullopt;
        return only ? plannedBy({key.first, *only}) : Text();
    }
    noteOrderOfOthers(key);
    const auto order = m_orders.find(key);
    if (order == m_orders.end()) {
        return {};
    }
    // The order lasts until the node is back, however long that takes.
    if (now - order->second.at > kAfterOrder && states::isGood(m_known[key].last.state)) {
        m_orders.erase(order);
        return {};
    }
    return order->second.what;
}

void Timeline::see(const Key& key, const QString& name, const QString& version, const Seen& seen)
{
    const TimePoint now = m_clock.now();
    Known& known = m_known[key];
    judgeOrder(key, states::isGood(seen.state));
    const bool isNew = known.last.state.isEmpty();
    // An outage includes the silences just before and after it, unless we slept in between.
    if (states::endsOutage(seen.state) || now - known.doubtSince.value_or(now) > kUnobservedMax) {
        known.doubtSince.reset();
    }
    const bool isUnchanged = seen.state == known.last.state;
    // The outage may have ended and begun again while nothing was monitored.
    const bool isSeenAgain = isUnchanged && known.outage && now - known.last.at > kUnobservedMax;
    if (!isUnchanged || isSeenAgain) {
        if (states::isUncertain(seen.state) && now - known.doubtSince.value_or(now) < kDoubtMax) {
            known.doubtSince = known.doubtSince.value_or(now);
            return;
        }
        store::Incident incident{.cluster = key.first,
                                 .at = known.doubtSince.value_or(known.excusedSince.value_or(now)),
                                 .knownUntil = known.last.at,
                                 .node = key.second,
                                 .name = name,
                                 .from = known.last.state,
                                 .to = seen.state,
                                 .seenBy = seen.by};
        if (isSeenAgain) {
            incident.plannedBy = known.outage->plannedBy;
        } else if (!states::isGood(seen.state)) {
            incident.plannedBy = plannedBy(key);
        }
        followOutage(known.outage, incident);
        if (!isNew || !states::isGood(seen.state)) { // a good initial state is not an incident
            record(incident);
            known.keptAt = {};
        }
    }
    known.doubtSince.reset();
    const bool tells =
        !isUnchanged || known.last.version != version || now - known.keptAt >= kHistoryInterval;
    known.last = {key.first, key.second, name, seen.state, version, now};
    if (isAnswer(seen.state)) {
        known.answer = known.last;
    }
    if (tells) {
        known.keptAt = now;
        if (m_keep.know) {
            m_keep.know(known.last);
        }
        Q_EMIT changed();
    }
}

std::optional<Timeline::Seen> Timeline::seenOf(const ClusterSnapshot& snapshot,
                                               const quorum::VoterVerdict& verdict)
{
    using quorum::VoterReason;
    const NodeRecord* record = snapshot.node(verdict.node);
    const bool isOurTrouble = record != nullptr && record->error
                              && (record->error->kind == ErrorKind::Unauthorized
                                  || record->error->kind == ErrorKind::Tls);
    switch (verdict.reason) {
    case VoterReason::SaysReady: return Seen{states::kReady, verdict.name};
    case VoterReason::SaysNotReady:
        return record != nullptr && record->last
                   ? Seen{toString(record->last->self.state)
                              .replace(QLatin1Char('-'), QLatin1Char(' ')),
                          verdict.name}
                   : Seen{states::kDown, verdict.name};
    case VoterReason::PeersSayDown:
        return Seen{states::kDown, witnesses(snapshot, verdict.node, PeerState::Down)};
    case VoterReason::PeersSayBusy:
        return Seen{QStringLiteral("restarting"),
                    witnesses(snapshot, verdict.node, PeerState::Busy)};
    case VoterReason::NoMajority: return Seen{states::kCutOff, verdict.name};
    case VoterReason::IsolatedFromPeers:
        return Seen{states::kCutOff, witnesses(snapshot, verdict.node, PeerState::Down)};
    case VoterReason::NeverSeen: // since startup; meaningful only after a failed poll
        if (record == nullptr || !record->error) {
            return std::nullopt;
        }
        break;
    case VoterReason::InGrace:
    case VoterReason::CannotReach:
    case VoterReason::Stale: break;
    }
    if (record != nullptr && record->isUnknown()) {
        return Seen{states::kUnknown,
                    Text::layout("%1: %2").arg(console(), record->error->message)};
    }
    return isOurTrouble ? std::nullopt : std::optional(Seen{states::kSilent, console()});
}

std::optional<Timeline::Seen> Timeline::seenOf(const ClusterStatus& status)
{
    if (const quorum::ServiceVerdict& service = status.assessment.service;
        !service.headline.isEmpty() && !hasLostQuorum(status.assessment)) {
        return Seen{service.state == quorum::ServiceLevel::NotServing ? states::kNotServing
                                                                      : states::kDegraded,
                    service.headline};
    }
    switch (status.assessment.state) {
    case quorum::ClusterState::Quorate:
    case quorum::ClusterState::AtRisk: return Seen{states::kServing, console()};
    case quorum::ClusterState::Lost:
        return Seen{status.assessment.rules.empty() ? states::kLost : states::kRuleBroken,
                    console()};
    case quorum::ClusterState::Unknown: break;
    }
    if (std::ranges::any_of(status.snapshot->nodes, &NodeRecord::isUnknown)) {
        return Seen{states::kUnknown, console()};
    }
    return status.connection == ConnectionState::Disconnected
               ? std::optional(Seen{states::kSilent, console()})
               : std::nullopt;
}

Timeline::Keep keptIn(store::Store& store)
{
    return {.incidents =
                [&store](TimePoint since) {
                    return store.timeline().incidents(since).value_or(
                        std::vector<store::Incident>{});
                },
            .lastKnown =
                [&store] {
                    return store.timeline().lastKnown().value_or(std::vector<store::LastKnown>{});
                },
            .add =
                [&store](const store::Incident& each) {
                    log::warnIfFailed(store.timeline().addIncident(each));
                },
            .know =
                [&store](const store::LastKnown& each) {
                    log::warnIfFailed(store.timeline().setLastKnown(each));
                },
            .lastSent = std::bind_front(&store::OpenActs::lastSent, &store.acts())};
}

} // namespace quorate::service
