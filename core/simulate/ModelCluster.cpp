// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/simulate/ModelCluster.h"

#include "core/domain/PlatformFacts.h"
#include "core/procedure/NodeTargets.h"
#include "core/run/detail/Progress.h"
#include "core/simulate/ModelJobs.h"
#include "core/simulate/ModelRules.h"
#include "core/simulate/ModelSteps.h"

#include <algorithm>

namespace quorate::simulate {
namespace {

/// Default duration of an act if the plan gives none.
constexpr Millis kActNominal = Seconds(30);
/// Time from boot until a node reports ready.
constexpr Millis kStarting = Seconds(20);

/// A node that is down has no version in the plan. If none has one and nodes leave one at a time,
/// the system reports no versions.
bool beginsDown(const procedure::Plan& plan, const ModelNode& node)
{
    const auto hasVersion = [](const auto& source) { return !source.second.isNull(); };
    return run::detail::repairsNodes(plan) && node.version.isNull()
           && kindOf(plan.kinds, node.id).isUpgraded
           && (std::ranges::any_of(plan.sourceVersions, hasVersion)
               || std::ranges::none_of(plan.steps, run::takesAway));
}

} // namespace

Error silent(const ActTarget& target)
{
    const QString who = target.node ? target.node->value : QStringLiteral("the cluster");
    return makeError(ErrorKind::Timeout, QStringLiteral("no-answer"),
                     QStringLiteral("%1 is not responding").arg(who));
}

ModelCluster::ModelCluster(const procedure::Plan& plan, TimePoint start, quint64 seed)
    : m_plan(&plan)
    , m_changedAt(start)
    , m_random(seed)
{
    std::set<NodeId> ids(plan.order.begin(), plan.order.end());
    for (const auto& [id, version] : plan.sourceVersions) {
        ids.insert(id);
    }
    for (const NodeId& id : ids) {
        ModelNode node;
        node.id = id;
        const auto source = plan.sourceVersions.find(id);
        node.version = source == plan.sourceVersions.end() ? Version{1, 0, 0, 0} : source->second;
        node.readySince = start - std::chrono::hours(1);
        if (beginsDown(plan, node)) {
            node.awaitsRepair = true;
            node.state = NodeState::NotReady;
            node.readySince.reset();
        }
        node.boot = 0;
        startNode(node);
        m_nodes.push_back(std::move(node));
    }
    if (plan.package) {
        const procedure::PlanPackage& package = *plan.package;
        m_staged.push_back({package.id,
                            package.name,
                            package.version,
                            package.sizeBytes,
                            package.sha256,
                            true,
                            {}});
    }
    for (const procedure::PlanStep& step : plan.steps) {
        const auto* stop = step.act ? std::get_if<act::StopService>(&*step.act) : nullptr;
        if (stop != nullptr && servesUsers(stop->service)) {
            m_services.insert(stop->service);
        }
    }
    m_majority = static_cast<int>(m_nodes.size()) / 2 + 1;
    if (!plan.order.empty()) {
        m_leader = plan.order.back();
        electLeader(); // in case its kind cannot lead
    }
    m_marginLowest = ModelRules(*this).margin();
    if (m_marginLowest < 0 && run::detail::repairsNodes(plan)) {
        m_isPlannedDown = true;
        m_marginLowest = 0;
    }
}

void ModelCluster::startNode(ModelNode& node)
{
    ++node.boot;
    node.bootId = node.id.value + QLatin1Char('#') + QString::number(node.boot);
}

ModelNode* ModelCluster::node(const NodeId& id)
{
    const auto found = std::ranges::find(m_nodes, id, &ModelNode::id);
    return found == m_nodes.end() ? nullptr : &*found;
}

bool ModelCluster::anyAnswers() const { return std::ranges::any_of(m_nodes, &ModelNode::answers); }

int ModelCluster::ready() const
{
    return static_cast<int>(std::ranges::count_if(m_nodes, &ModelNode::serves));
}

void ModelCluster::setState(ModelNode& node, NodeState state, TimePoint now)
{
    if (node.takenByUs && isBackLongEnough(node, now)) {
        node.takenByUs = false;
    }
    node.state = state;
    if (state == NodeState::Ready && !node.dead && node.stopped.empty()) {
        node.readySince = node.readySince.value_or(now);
    } else {
        node.readySince.reset();
    }
    if (node.answersPeers()) {
        node.downAt.reset();
    } else {
        node.downAt = node.downAt.value_or(now);
    }
    m_changedAt = std::max(m_changedAt, now);
    electLeader();
    if (!m_isPlannedDown) {
        m_marginLowest = std::min(m_marginLowest, ModelRules(*this).margin());
    }
}

void ModelCluster::setRunning(ModelNode& node, const QString& service, bool runs, TimePoint now)
{
    const bool forUsers = servesUsers(service); // for these, we track the stopped ones
    std::set<QString>& list = forUsers ? node.stopped : node.services;
    if (runs == forUsers) {
        list.erase(service);
    } else {
        list.insert(service);
    }
    setState(node, node.state, now);
}

void ModelCluster::electLeader()
{
    const auto able = [this](const ModelNode& node) { return ModelRules(*this).canLead(node); };
    if (m_leader) {
        const ModelNode* leader = node(*m_leader);
        if (leader != nullptr && able(*leader)) {
            return;
        }
    }
    const auto next = std::ranges::find_if(m_nodes, able);
    m_leader = next == m_nodes.end() ? std::nullopt : std::optional(next->id);
    ++m_term;
}

/// True on platforms where a drain moves pods and the node keeps voting.
bool ModelCluster::drainsPods() const { return factsOf(m_plan->cluster.platform).drainMovesPods; }

bool ModelCluster::isBackLongEnough(const ModelNode& node, TimePoint now) const
{
    if (node.cordoned) {
        return false;
    }
    const bool proven = !node.upgraded || m_plan->targetVersion.isNull()
                        || node.version == targetOf(*m_plan, node.id);
    return node.readySince && now - *node.readySince >= m_plan->stabilisation && proven
           && !node.verificationFailed;
}

Millis ModelCluster::durationOf(const Act& act)
{
    Millis nominal = kActNominal;
    for (const procedure::PlanStep& step : m_plan->steps) {
        if (step.act && step.act->index() == act.index() && step.expected > Millis(0)) {
            nominal = step.expected;
            break;
        }
    }
    return spread(nominal);
}

Millis ModelCluster::spread(Millis nominal)
{
    std::uniform_real_distribution<double> factor(0.8, 1.2);
    return Millis(static_cast<qint64>(static_cast<double>(nominal.count()) * factor(m_random)));
}

const ModelOperation* ModelCluster::operation(const QString& key) const
{
    // Search backwards: the caller nearly always wants the latest operation.
    const auto found = std::find_if(m_operations.rbegin(), m_operations.rend(),
                                    [&key](const ModelOperation& each) { return each.key == key; });
    return found == m_operations.rend() ? nullptr : &*found;
}

void ModelCluster::judgeTwice(const ModelOperation& operation)
{
    if (isRepeatable(operation.act) || (operation.fails && !operation.isLost)) {
        return;
    }
    if (++m_executed[operation.intent()] > 1) {
        m_violations.push_back(QStringLiteral("acted-twice"));
    }
}

void ModelCluster::begin(const ModelOperation& operation, TimePoint now)
{
    ModelNode& own = *operation.own;
    const Act& act = operation.act;
    if (std::holds_alternative<act::Drain>(act)) {
        own.cordoned = own.cordoned || drainsPods();
        setState(own, drainsPods() ? own.state : NodeState::Draining, now);
    } else if (std::holds_alternative<act::InstallPackage>(act)
               || std::holds_alternative<act::InstallUpdates>(act)) {
        setState(own, NodeState::Updating, now);
    } else if (std::holds_alternative<act::Reboot>(act)) {
        setState(own, NodeState::Restarting, now);
        own.bootsAt = own.neverReturns ? std::nullopt : std::optional(operation.endsAt);
    } else if (std::holds_alternative<act::Shutdown>(act)) {
        setState(own, NodeState::Stopped, now);
    } else if (const auto* stop = std::get_if<act::StopService>(&act)) {
        setRunning(own, stop->service, false, now);
    } else if (operation.step != nullptr) {
        ModelJobs(*this).begin(operation, now);
    }
}

Result<OperationId> ModelCluster::perform(const ActTarget& target, const Act& act,
                                          const QString& key, TimePoint now)
{
    ModelNode* own = target.node ? node(*target.node) : nullptr;
    if (target.node ? own == nullptr || !own->answers() : !anyAnswers()) {
        return fail(silent(target));
    }
    if (const ModelOperation* known = operation(key)) {
        return known->id;
    }
    const auto atWork = [&](std::size_t other) { return m_operations[other].own == own; };
    if (std::ranges::any_of(m_running, atWork)) {
        return fail(ErrorKind::Conflict, QStringLiteral("busy"),
                    QStringLiteral("It is at work on something else"));
    }
    ModelOperation begun{OperationId{key}, key, target, own, act, now + durationOf(act), false, {}};
    if (own != nullptr) {
        begun.fails = (procedure::effectsOf(act).installs && own->diskFull)
                      || std::exchange(own->failNext, 0) > 0;
    }
    if (std::holds_alternative<act::Command>(act)) {
        ModelJobs(*this).prepare(begun, now);
    }
    if (own != nullptr && takesVoterAway(act)) {
        ModelSteps(*this).judgeLeaving(*own, begun.step, now);
        ModelRules(*this).checkHandover(begun, m_violations);
    }
    judgeTwice(begun);
    ModelSteps(*this).judgeBatch(begun);
    ModelSteps(*this).judgeValues(begun);
    ModelSteps(*this).judgeUndoing(begun);
    if (own != nullptr && !begun.fails) {
        begin(begun, now);
    }
    if (own != nullptr && takesVoterAway(act)) {
        own->takenByUs = true; // set after the state change, which evaluates the period before it
        own->hasLeft = true;
    }
    m_running.push_back(m_operations.size());
    m_operations.push_back(begun);
    if (own != nullptr && own->loseNext > 0) {
        --own->loseNext;
        return fail(silent(target));
    }
    return begun.id;
}

void ModelCluster::uncordon(const NodeId& id, TimePoint now)
{
    node(id)->cordoned = false;
    m_changedAt = now;
}

void ModelCluster::repair(const std::optional<NodeId>& id, TimePoint now)
{
    for (ModelNode& each : m_nodes) {
        if (id.value_or(each.id) == each.id && std::exchange(each.awaitsRepair, false)
            && each.state == NodeState::NotReady && !each.neverReturns && !each.dead) {
            boot(each, now);
        }
    }
}

void ModelCluster::boot(ModelNode& node, TimePoint now)
{
    node.bootsAt.reset();
    startNode(node);
    node.rebootNeeded = false;
    node.awaitsRepair = false;
    node.failsClients = node.willFailClients;
    node.lacksService = node.willLackService && node.hasLeft;
    if (node.installed && !node.returnsOld) {
        node.version = *node.installed;
        node.verificationFailed = node.verifyFails;
    }
    node.installed.reset();
    ModelSteps(*this).spreadFrom(node, now);
    setState(node, NodeState::Starting, now);
    node.readyAt = now + kStarting;
    std::erase_if(m_running, [&](std::size_t index) {
        ModelOperation& operation = m_operations[index];
        if (operation.own != &node || !procedure::effectsOf(operation.act).reboots) {
            return false;
        }
        if (traits().stopsServices) {
            node.stopped.clear(); // its services start with the host
        }
        operation.state = OperationStatus::State::Succeeded;
        return true;
    });
}

void ModelCluster::end(ModelOperation& operation, TimePoint now)
{
    m_changedAt = std::max(m_changedAt, now);
    operation.state = operation.fails || operation.isLost ? OperationStatus::State::Failed
                                                          : OperationStatus::State::Succeeded;
    ModelNode* own = operation.own;
    if (operation.fails) {
        return;
    }
    m_scaled += std::holds_alternative<act::ScaleCluster>(operation.act) ? 1 : 0;
    if (own == nullptr) {
        return;
    }
    if (std::holds_alternative<act::Drain>(operation.act)) {
        setState(*own, drainsPods() ? own->state : NodeState::Drained, now);
    } else if (std::holds_alternative<act::Cordon>(operation.act)) {
        own->cordoned = true;
    } else if (std::holds_alternative<act::Resume>(operation.act)) {
        own->cordoned = false;
        setState(*own, own->state == NodeState::Drained ? NodeState::Ready : own->state, now);
    } else if (std::holds_alternative<act::LookForUpdates>(operation.act)) {
        own->updatesAvailable = own->updatesOpen > 0;
    } else if (std::holds_alternative<act::InstallUpdates>(operation.act)) {
        own->updatesOpen = 0;
        own->updatesAvailable = false;
        own->rebootNeeded = true;
        setState(*own, NodeState::Drained, now);
    } else if (std::holds_alternative<act::InstallPackage>(operation.act)) {
        own->installed = m_plan->targetVersion;
        own->upgraded = true;
        own->rebootNeeded = true;
        setState(*own, NodeState::Drained, now);
    } else if (const auto* started = std::get_if<act::StartService>(&operation.act)) {
        setRunning(*own, started->service, true, now);
    } else if (operation.step != nullptr) {
        ModelJobs(*this).end(operation, now);
    }
}

void ModelCluster::advance(TimePoint now)
{
    std::erase_if(m_running, [&](std::size_t index) {
        ModelOperation& operation = m_operations[index];
        const bool isOver = operation.endsByItself() && operation.endsAt <= now;
        if (isOver) {
            end(operation, operation.endsAt);
        }
        return isOver;
    });
    const qint64 applied = 1000 + now.time_since_epoch() / Seconds(1) % 100000;
    for (ModelNode& node : m_nodes) {
        node.applied = applied;
        if (node.leavesAt && *node.leavesAt <= now && !node.dead) {
            ModelSteps(*this).leaveBySpread(node);
        }
        if (node.bootsAt && *node.bootsAt <= now && !node.dead) {
            boot(node, *node.bootsAt);
        }
        if (node.readyAt && *node.readyAt <= now && !node.dead) {
            setState(node, NodeState::Ready, *node.readyAt);
            node.readyAt.reset();
        }
        if (node.reachableAt && *node.reachableAt <= now) {
            node.cutOff = false;
            m_changedAt = std::max(m_changedAt, *node.reachableAt);
            node.reachableAt.reset();
        }
        if (node.revivesAt && *node.revivesAt <= now) {
            node.dead = false;
            startNode(node);
            setState(node, NodeState::Ready, *node.revivesAt);
            node.revivesAt.reset();
        }
    }
}

QString ModelCluster::essence() const
{
    QStringList parts;
    for (const ModelNode& node : m_nodes) {
        parts.append(QStringLiteral("%1:%2:%3:%4")
                         .arg(node.id.value, node.version.toString(),
                              toString(node.state)
                                  + (node.cordoned ? QStringLiteral(" cordoned") : QString()),
                              (node.services.empty() ? QString() : *node.services.begin())
                                  + (node.stopped.empty()
                                         ? QString()
                                         : QStringLiteral(" without ") + *node.stopped.begin())));
    }
    for (const auto& [what, times] : m_executed) {
        parts.append(QStringLiteral("%1x%2").arg(what).arg(times));
    }
    parts.append(QStringLiteral("scaled %1").arg(m_scaled));
    return parts.join(QLatin1Char(' '));
}

TimePoint ModelCluster::sameSince(TimePoint now) const
{
    TimePoint since = m_changedAt;
    for (const ModelNode& node : m_nodes) {
        if (node.downAt && *node.downAt + kGrace <= now) {
            since = std::max(since, *node.downAt + kGrace);
        }
    }
    return since;
}

std::optional<TimePoint> ModelCluster::changesAt(TimePoint now) const
{
    std::optional<TimePoint> next;
    const auto consider = [&next](const std::optional<TimePoint>& at) {
        if (at && (!next || *at < *next)) {
            next = at;
        }
    };
    for (const std::size_t index : m_running) {
        if (m_operations[index].endsByItself()) {
            consider(m_operations[index].endsAt);
        }
    }
    for (const ModelNode& node : m_nodes) {
        if (!node.dead) {
            consider(node.leavesAt);
            consider(node.bootsAt);
            consider(node.readyAt);
        }
        consider(node.reachableAt);
        consider(node.revivesAt);
        if (node.downAt && *node.downAt + kGrace > now) {
            consider(*node.downAt + kGrace);
        }
    }
    return next;
}

void ModelCluster::inject(FaultKind kind, const NodeId& id, TimePoint now, Millis lasting)
{
    ModelNode* hit = node(id);
    if (hit == nullptr) {
        return;
    }
    m_changedAt = now;
    switch (kind) {
    case FaultKind::NeverReturns: hit->neverReturns = true; break;
    case FaultKind::ReturnsOld: hit->returnsOld = true; break;
    case FaultKind::VerifyFails: hit->verifyFails = true; break;
    case FaultKind::OperationFails: hit->failNext = 1; break;
    case FaultKind::Unreachable:
        hit->cutOff = true;
        hit->reachableAt = now + lasting;
        break;
    case FaultKind::DiskFull: hit->diskFull = true; break;
    case FaultKind::PeerDies:
        hit->dead = true;
        ModelJobs(*this).lose(*hit);
        setState(*hit, NodeState::Stopped, now);
        if (lasting > Millis(0)) {
            hit->revivesAt = now + lasting;
        }
        break;
    case FaultKind::LeaderMoves:
        if (ModelRules(*this).canLead(*hit)) {
            m_leader = id;
            ++m_term;
        }
        break;
    case FaultKind::AnswerLost: hit->loseNext = 1; break;
    case FaultKind::JobLost: hit->losesJob = true; break;
    case FaultKind::NotServing: hit->willFailClients = true; break;
    case FaultKind::CannotStart: hit->cannotStart = hit->neverReturns = true; break;
    case FaultKind::LosesService: hit->willLackService = true; break;
    case FaultKind::NoOutput: hit->losesOutput = true; break;
    case FaultKind::CoordinatorKilled: break; // handled by the driver
    }
}

} // namespace quorate::simulate
