// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/simulate/ModelAnswers.h"

#include "core/simulate/ModelRules.h"

#include <algorithm>

namespace quorate::simulate {
namespace {

constexpr qint64 kDiskFree = 500'000'000'000;
constexpr qint64 kDiskTotal = 1'000'000'000'000;

PeerState seenAs(const ModelNode& node, TimePoint now)
{
    if (!node.answersPeers()) {
        return node.downAt && now - *node.downAt >= kGrace ? PeerState::Down : PeerState::Grace;
    }
    return node.state == NodeState::Ready ? PeerState::Ready : PeerState::Busy;
}

/// The facts under which the plan's conditional steps are done.
std::map<QString, QString> factsFor(const procedure::Plan& plan)
{
    std::map<QString, QString> facts;
    for (const procedure::PlanStep& step : plan.steps) {
        if (!step.data.ifFact.isEmpty()) {
            facts[step.data.ifFact] = QStringLiteral("true");
        }
        if (!step.data.unlessFact.isEmpty()) {
            facts.try_emplace(step.data.unlessFact, QStringLiteral("false"));
        }
    }
    return facts;
}

void vouchForUnlisted(const ModelCluster& cluster, ClusterView& view)
{
    if (cluster.plan().unlistedVoters > 0) {
        const AvailabilityRule rule = votersRule(cluster.plan().cluster.rules);
        view.voters = ModelRules(cluster).sizeOf(rule);
        view.votersReady = ModelRules(cluster).holdersOf(rule);
    }
}

void copyPeerStates(const ClusterView& seen, ClusterView& view)
{
    for (std::size_t index = 0; index < seen.members.size(); ++index) {
        const PeerView& from = seen.members[index];
        PeerView& to = view.members[index];
        to.cordoned = from.cordoned;
        to.version = from.version;
        to.state = from.state;
        to.lastContactAt = from.lastContactAt;
        to.graceEndsAt = from.graceEndsAt;
    }
}

} // namespace

void ModelAnswers::view(TimePoint now, ClusterView& seen) const
{
    if (seen.members.empty()) { // set the constant fields once
        for (const ModelNode& peer : m_cluster.nodes()) {
            seen.members.push_back({.id = peer.id, .name = peer.id.value, .voter = true});
        }
    }
    if (!m_cluster.traits().judgesPeers) {
        return;
    }
    seen.leader = m_cluster.leader();
    seen.term = m_cluster.term();
    for (std::size_t index = 0; index < m_cluster.nodes().size(); ++index) {
        const ModelNode& peer = m_cluster.nodes()[index];
        PeerView& view = seen.members[index];
        view.cordoned = peer.cordoned;
        view.version = peer.version;
        view.state = seenAs(peer, now);
        view.lastContactAt = peer.downAt.value_or(now);
        view.graceEndsAt =
            view.state == PeerState::Grace ? std::optional(*peer.downAt + kGrace) : std::nullopt;
    }
}

Observation ModelAnswers::observe(const ModelNode& node, TimePoint now) const
{
    ClusterView seen;
    view(now, seen);
    Observation answer;
    observe(node, now, seen, answer);
    return answer;
}

void ModelAnswers::observe(const ModelNode& node, TimePoint now, const ClusterView& seen,
                           Observation& answer) const
{
    NodeSelf& self = answer.self;
    if (answer.node.isEmpty()) { // set the constant fields once
        answer.node = node.id;
        answer.cluster = seen;
        self.name = node.id.value;
        self.voter = kindOf(m_cluster.plan().kinds, node.id).isVoter;
        answer.cluster.kinds = m_cluster.plan().kinds;
        self.diskTotalBytes = kDiskTotal;
        self.stagedPackages = m_cluster.staged();
        self.facts = factsFor(m_cluster.plan());
    }
    answer.observedAt = now;
    self.state = node.state;
    self.version = node.version;
    self.leader = m_cluster.leader() == node.id;
    self.cordoned = node.cordoned;
    if (self.bootId.constData() != node.bootId.constData()) {
        self.bootId = node.bootId;
    }

    self.diskFreeBytes = node.diskFull ? 0 : kDiskFree;
    self.updatesAvailable = node.updatesAvailable;
    self.rebootNeeded = node.rebootNeeded;
    self.verification =
        node.verificationFailed ? QStringLiteral("failed") : QStringLiteral("passed");
    self.services.resize(
        static_cast<std::size_t>(node.services.size() + m_cluster.services().size()));
    auto next = self.services.begin();
    const auto tell = [&next](const QString& service, bool running) {
        if (next->id.constData() != service.constData()) {
            *next = {service, service};
        }
        next++->running = running;
    };
    for (const QString& service : node.services) {
        tell(service, true);
    }
    for (const QString& service : m_cluster.services()) {
        tell(service, !node.stopped.contains(service));
    }
    self.conditions.clear();
    if (node.verificationFailed) {
        self.conditions.push_back({QStringLiteral("verification-failed"), Severity::Error,
                                   QStringLiteral("the verification of the installation failed")});
    }
    if (m_cluster.traits().reportsService) {
        self.state = node.serves() ? NodeState::Ready : NodeState::NotReady;
        self.version = node.state == NodeState::NotReady ? Version{} : node.version;
        self.roles = ModelRules(m_cluster).rolesOf(node);
        vouchForUnlisted(m_cluster, answer.cluster);
        self.service.serving = node.serves() && !node.failsClients;
        self.updatesAvailable = true;
        self.verification.clear();
        return;
    }
    self.appliedIndex = node.applied;
    if (answer.cluster.leader != seen.leader) {
        answer.cluster.leader = seen.leader;
    }
    answer.cluster.term = seen.term;
    answer.cluster.appliedIndex = node.applied;
    copyPeerStates(seen, answer.cluster);
}

Result<OperationStatus> ModelAnswers::follow(const ActTarget& target, const OperationId& id) const
{
    const auto own = std::ranges::find_if(
        m_cluster.nodes(), [&](const ModelNode& node) { return node.id == target.node; });
    if (target.node ? own == m_cluster.nodes().end() || !own->answers() : !m_cluster.anyAnswers()) {
        return fail(silent(target));
    }
    const ModelOperation* known = m_cluster.operation(id.value);
    if (known == nullptr) {
        return fail(ErrorKind::NotFound, QStringLiteral("no-operation"),
                    QStringLiteral("It knows no such operation"));
    }
    OperationStatus status{id, known->state, 0.5, {}, {}};
    status.output = known->output;
    if (known->state == OperationStatus::State::Failed) {
        status.error = known->isLost
                           ? makeError(ErrorKind::Server, QStringLiteral("job-lost"),
                                       Text::tr("The job was killed before it recorded a result"))
                           : makeError(ErrorKind::Server, QStringLiteral("model-failure"),
                                       Text::tr("The node reported a failure"));
    }
    return status;
}

Result<procedure::Inspection>
ModelAnswers::inspect(const procedure::InspectionRequest& request) const
{
    const auto own = std::ranges::find(m_cluster.nodes(), request.node, &ModelNode::id);
    if (own == m_cluster.nodes().end() || !own->answers()) {
        return fail(silent({request.node}));
    }
    procedure::Inspection found{.inventory = QStringList()};
    if (!own->lacksService) {
        found.inventory->append(QStringLiteral("neighbour.service"));
    }
    if (own->cannotStart) {
        found.checks.push_back({QStringLiteral("model-configuration"),
                                {},
                                Severity::Error,
                                procedure::CheckOutcome::Failed,
                                own->id,
                                {},
                                {}});
    }
    return found;
}

Result<ProbeOutcome> ModelAnswers::probe(const ActTarget& target, const QString& key) const
{
    const Result<OperationStatus> status = follow(target, OperationId{key});
    if (!status) {
        return status.error().kind == ErrorKind::NotFound
                   ? Result<ProbeOutcome>(ProbeOutcome::NotDone)
                   : Result<ProbeOutcome>(fail(status.error()));
    }
    switch (status->state) {
    case OperationStatus::State::Running: return ProbeOutcome::Running;
    case OperationStatus::State::Succeeded: return ProbeOutcome::Done;
    case OperationStatus::State::Failed: return ProbeOutcome::Failed;
    }
    return ProbeOutcome::Unknown;
}

} // namespace quorate::simulate
