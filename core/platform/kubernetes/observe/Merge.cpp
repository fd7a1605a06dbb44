// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/kubernetes/observe/Merge.h"

#include "core/domain/ControlPlane.h"

#include <algorithm>
#include <array>

namespace quorate::platform::kubernetes {
namespace {

void warn(std::vector<Condition>& list, const char* id, const Text& text)
{
    list.push_back(Condition{QString::fromLatin1(id), Severity::Warning, text});
}

Text because(const Text& text, const QString& reason)
{
    constexpr qsizetype kShown = 200; // characters of an external message
    return reason.isEmpty() ? text : Text::layout("%1 (%2)").arg(text, reason.left(kShown));
}

/// What a kubelet reports about its node, and the cluster's view of the kubelet.
std::vector<Condition> conditionsOf(const NodeObject& node)
{
    struct Trouble {
        const char* type;
        const char* id;
        const char* text;
    };
    static constexpr std::array kTroubles{
        Trouble{"MemoryPressure", "memory-pressure", QT_TRANSLATE_NOOP("Text", "Low on memory")},
        Trouble{"DiskPressure", "disk-pressure", QT_TRANSLATE_NOOP("Text", "Low on disk space")},
        Trouble{"PIDPressure", "pid-pressure", QT_TRANSLATE_NOOP("Text", "Low on process IDs")},
        Trouble{"NetworkUnavailable", "network-unavailable",
                QT_TRANSLATE_NOOP("Text", "The network is not configured")}};
    std::vector<Condition> out;
    switch (node.kubelet()) {
    case Kubelet::Unreported:
        warn(out, "kubelet-unknown", Text::tr("The kubelet has not reported yet"));
        break;
    case Kubelet::Silent:
        warn(out, "kubelet-silent", Text::tr("The kubelet has stopped reporting"));
        break;
    case Kubelet::NotReady:
        warn(out, "kubelet-not-ready",
             because(Text::tr("The kubelet is not ready"), node.condition("Ready")->message));
        break;
    case Kubelet::Ready: break;
    }
    for (const Trouble& trouble : kTroubles) {
        const NodeCondition* found = node.condition(trouble.type);
        if (found != nullptr && found->status.value_or(false)) {
            warn(out, trouble.id, because(Text::tr(trouble.text), found->message));
        }
    }
    const NodeCondition* voter = node.condition("EtcdIsVoter");
    if (voter != nullptr && voter->status == std::optional(false)) { // a learner, or unhealthy
        warn(out, "etcd-no-voter", because(Text::tr("Not a voter in etcd"), voter->message));
    }
    if (node.unschedulable) {
        out.push_back(Condition{QStringLiteral("cordoned"), Severity::Info,
                                Text::tr("Cordoned: accepts no new pods")});
    }
    return out;
}

/// As kubectl writes it: "Ready,SchedulingDisabled".
QString kubectlWord(const NodeObject& node)
{
    const Kubelet kubelet = node.kubelet();
    const QString word = kubelet == Kubelet::Ready      ? QStringLiteral("Ready")
                         : kubelet == Kubelet::NotReady ? QStringLiteral("NotReady")
                                                        : QStringLiteral("Unknown");
    return node.unschedulable ? word + QStringLiteral(",SchedulingDisabled") : word;
}

class Merger {
public:
    explicit Merger(const ServerAnswers& answers)
        : m_answers(answers)
        , m_read(settledRead(answers))
        , m_roles(rolesOf(nodes(), answers.hints))
        , m_times(timesOf(answers.version))
    {
        m_times.graceAfter = answers.grace.value_or(m_times.graceAfter);
    }

    [[nodiscard]] Observation observation() const
    {
        Observation out;
        out.node = NodeId{m_answers.node};
        out.observedAt = m_answers.now;
        out.cluster = view();
        out.self = self(out.cluster);
        return out;
    }

    [[nodiscard]] PeerView peer(const NodeObject& node) const
    {
        const NodeRole role = m_roles.of(node.meta.name);
        PeerView out;
        out.id = NodeId{node.meta.name};
        out.name = node.meta.name;
        out.voter = role.etcd == EtcdRole::Voter;
        out.learner = role.etcd == EtcdRole::Learner;
        out.worker = role.isWorker();
        out.cordoned = node.unschedulable;
        out.version = kubeVersion(node.kubeletVersion);
        out.address = node.internalAddresses.value(0);
        out.roles = role.words.join(QLatin1Char(','));
        out.conditions = conditionsOf(node);
        out.lastContactAt = lastContact(node.meta.name);
        if (out.lastContactAt) {
            out.graceEndsAt = *out.lastContactAt + m_times.graceAfter;
        }
        setState(node, out);
        return out;
    }

    [[nodiscard]] const NodeObject* find(const QString& name) const
    {
        const auto found = std::ranges::find_if(
            nodes(), [&name](const NodePtr& node) { return node->meta.name == name; });
        return found == nodes().end() ? nullptr : found->get();
    }

private:
    [[nodiscard]] const std::vector<NodePtr>& nodes() const
    {
        static const std::vector<NodePtr> none;
        return m_answers.nodes ? *m_answers.nodes : none;
    }

    [[nodiscard]] std::optional<bool> majority() const
    {
        switch (m_read) {
        case QuorumRead::Proved: return true;
        case QuorumRead::NoMajority: return false;
        case QuorumRead::StoreDown: return std::nullopt;
        case QuorumRead::Slow:
        case QuorumRead::NotTold: break;
        }
        // Prefer etcd's own status. Then use the API server's check, which at least passes only
        // after a quorum read.
        if (m_answers.etcd && !m_answers.etcd->knowsLeader()) {
            return false;
        }
        if (m_answers.etcdHealth && m_answers.etcdHealth->ok) {
            return true;
        }
        const auto checked = m_answers.readyz ? m_answers.readyz->etcd() : std::nullopt;
        return checked.value_or(false) && m_read != QuorumRead::Slow ? std::optional(true)
                                                                     : std::nullopt;
    }

    /// The kubelet's last heartbeat, converted to our clock. Assumes that the clock that wrote it
    /// is close to the server's.
    [[nodiscard]] std::optional<TimePoint> lastContact(const QString& node) const
    {
        const auto lease = m_answers.leases.find(node);
        if (lease == m_answers.leases.end() || !lease->second.renewedAt) {
            return std::nullopt;
        }
        const Millis age = std::max(m_answers.serverNow - *lease->second.renewedAt, Millis(0));
        return m_answers.now - age;
    }

    void setState(const NodeObject& node, PeerView& out) const
    {
        out.stateText = kubectlWord(node);
        const bool old =
            m_answers.remembered || isWithoutEtcd(m_read) || majority() == std::optional(false);
        if (old && node.meta.name != m_answers.node) {
            out.stateText = Text::tr("%1 (remembered)").arg(out.stateText);
            out.state = PeerState::Unknown;
            return;
        }
        switch (node.kubelet()) {
        case Kubelet::Unreported: out.state = PeerState::Unknown; break;
        case Kubelet::Silent: out.state = PeerState::Down; break;
        case Kubelet::NotReady:
            out.state = PeerState::Busy;
            out.stateText = toString(NodeState::NotReady);
            break;
        case Kubelet::Ready:
            out.state = out.lastContactAt && m_answers.now - *out.lastContactAt > m_times.lateAfter
                            ? PeerState::Grace
                            : PeerState::Ready;
            break;
        }
    }

    [[nodiscard]] ClusterView view() const
    {
        ClusterView out;
        out.majority = majority();
        if (!m_answers.votersKnown) {
            out.proofMissing = Text::tr("an etcd client certificate or a confirmed voter list");
        }
        out.members.reserve(nodes().size());
        for (const NodePtr& node : nodes()) {
            out.members.push_back(peer(*node));
        }
        if (m_answers.hints.members && m_answers.nodes) {
            addForeignMembers(out);
        }
        if (m_answers.etcd) {
            constexpr quint64 kMax = quint64(1) << 62;
            out.term = static_cast<qint64>(std::min(m_answers.etcd->raftTerm, kMax));
            out.appliedIndex = static_cast<qint64>(std::min(m_answers.etcd->appliedIndex, kMax));
            out.leader = leader();
        }
        return out;
    }

    /// Adds etcd members that run outside the cluster's nodes. They vote, but we cannot query them.
    void addForeignMembers(ClusterView& out) const
    {
        for (const EtcdMember& member : *m_answers.hints.members) {
            const bool known = std::ranges::any_of(nodes(), [&](const NodePtr& node) {
                return memberOf(*node, *m_answers.hints.members) == &member;
            });
            if (!known) {
                PeerView view;
                view.name = memberName(member);
                view.id = NodeId{view.name};
                view.voter = !member.isLearner;
                view.learner = member.isLearner;
                view.roles = QStringLiteral("etcd");
                out.members.push_back(std::move(view));
            }
        }
    }

    [[nodiscard]] std::optional<NodeId> leader() const
    {
        if (!m_answers.hints.members || !m_answers.etcd->knowsLeader()) {
            return std::nullopt;
        }
        for (const NodePtr& node : nodes()) {
            const EtcdMember* member = memberOf(*node, *m_answers.hints.members);
            if (member != nullptr && member->id == m_answers.etcd->leaderId) {
                return NodeId{node->meta.name};
            }
        }
        return std::nullopt;
    }

    [[nodiscard]] NodeSelf self(const ClusterView& view) const
    {
        NodeSelf out;
        out.name = m_answers.node;
        out.version = kubeVersion(m_answers.version).value_or(Version{});
        const NodeRole role = m_roles.of(m_answers.node);
        out.voter = role.etcd == EtcdRole::Voter;
        out.learner = role.etcd == EtcdRole::Learner;
        out.leader = view.leader == NodeId{m_answers.node};
        judge(out, view);
        if (const NodeObject* node = find(m_answers.node)) {
            out.bootId = node->bootId;
            out.cordoned = node->unschedulable;
            const auto more = conditionsOf(*node);
            out.conditions.insert(out.conditions.end(), more.begin(), more.end());
        } else if (!m_answers.nodes) {
            out.voter = true; // matches the assessment, which then counts the nodes it is given
            out.conditions.push_back(
                Condition{QStringLiteral("nodes-not-listed"), Severity::Info,
                          Text::tr("The node list is unavailable, so the nodes that serve the API "
                                   "are counted as voters")});
        } else {
            warn(out.conditions, "node-absent",
                 Text::tr("The API server does not list its own node"));
        }
        if (m_read == QuorumRead::Slow) {
            warn(out.conditions, "slow", Text::tr("The API server is slow to respond"));
        }
        if (m_answers.nodes && !m_answers.remembered) {
            out.facts[kVotersMark] = votersMark(nodes(), view.members);
        }
        if (m_roles.votersAssumed) {
            out.conditions.push_back(
                Condition{QStringLiteral("voters-assumed"), Severity::Info,
                          Text::tr("The etcd members are unknown, so the nodes that serve the API "
                                   "are counted as voters")});
        }
        addEtcd(out);
        return out;
    }

    /// Checks etcd problems first, because the node's vote depends on etcd.
    void judge(NodeSelf& out, const ClusterView& view) const
    {
        const auto& readyz = m_answers.readyz;
        out.state = NodeState::Ready;
        if (m_read == QuorumRead::StoreDown) {
            out.state = NodeState::NotReady;
            warn(out.conditions, "etcd-down", Text::tr("etcd is not responding"));
        } else if (view.majority == std::optional(false)) {
            out.state = NodeState::NotReady;
            warn(out.conditions, "etcd-no-majority", Text::tr("etcd on this node has lost quorum"));
        } else if (!judgeEtcd(out)) {
            return; // judgeEtcd has set the state
        } else if (!view.majority && readyz && readyz->etcd() == std::optional(false)) {
            out.state = NodeState::NotReady;
            warn(out.conditions, "etcd-check", Text::tr("The API server's etcd check fails"));
        } else if (readyz && !readyz->ok) {
            judgeReadyz(out, *readyz, view);
        } else if (!view.majority && !readyz) {
            out.state = NodeState::Unrecognised;
            out.stateText = Text::tr("readyz does not respond");
        }
        if (m_answers.livez && !m_answers.livez->ok && out.state == NodeState::Ready) {
            warn(out.conditions, "livez",
                 because(Text::tr("The livez check fails"),
                         m_answers.livez->failed().join(QStringLiteral(", "))));
        }
        if (out.stateText.isEmpty()) {
            out.stateText = toString(out.state);
        }
    }

    /// An API server configured with all etcd members uses another one when its own is down. That
    /// proves quorum, but not this member's vote. Returns false if the vote is lost or unknown.
    [[nodiscard]] bool judgeEtcd(NodeSelf& out) const
    {
        if (m_answers.etcd && !m_answers.etcd->knowsLeader()) {
            out.state = NodeState::NotReady;
            warn(out.conditions, "etcd-no-leader", Text::tr("etcd on this node has no leader"));
        } else if (m_answers.etcdHealth && !m_answers.etcdHealth->ok
                   && (!m_answers.etcd || m_answers.etcd->errors.isEmpty())) {
            out.state = NodeState::NotReady; // an alarm fails its reads too, but it still votes
        } else if (m_answers.etcdTrouble && m_answers.anyEtcdAnswered && !isApiOnly()
                   && (m_answers.etcdTrouble->kind == ErrorKind::Transport
                       || m_answers.etcdTrouble->kind == ErrorKind::Timeout)) {
            out.state = NodeState::Unrecognised;
            out.stateText = Text::tr("etcd is silent");
            return false;
        }
        if (out.state != NodeState::Ready) {
            out.stateText = toString(out.state);
        }
        return out.state == NodeState::Ready;
    }

    /// It serves the API and has no etcd to ask.
    [[nodiscard]] bool isApiOnly() const
    {
        const NodeRole role = m_roles.of(m_answers.node);
        return role.controlPlane && role.etcd == EtcdRole::None;
    }

    void judgeReadyz(NodeSelf& out, const HealthReport& readyz, const ClusterView& view) const
    {
        QStringList failed = readyz.failed();
        if (view.majority == std::optional(true)) {
            // Cached results lag behind; the quorum read has just shown that etcd is healthy.
            failed.removeAll(QStringLiteral("etcd"));
            failed.removeAll(QStringLiteral("etcd-readiness"));
            if (failed.isEmpty() && !readyz.failed().isEmpty()) {
                return;
            }
        }
        out.state = readyz.isStarting() ? NodeState::Starting : NodeState::NotReady;
        const Text text = readyz.isShuttingDown() ? Text::tr("The API server is shutting down")
                                                  : Text::tr("The readyz check fails");
        warn(out.conditions, "readyz", because(text, failed.join(QStringLiteral(", "))));
    }

    void addEtcd(NodeSelf& out) const
    {
        if (m_answers.etcdHealth && !m_answers.etcdHealth->ok) {
            warn(
                out.conditions, "etcd-health",
                because(Text::tr("etcd reports that it is unhealthy"), m_answers.etcdHealth->text));
        }
        if (m_answers.etcdTrouble && !isApiOnly()) {
            // The API server reports whether etcd works, but only we can report a problem with our
            // certificate.
            const bool ours = m_answers.etcdTrouble->kind == ErrorKind::Tls;
            out.conditions.push_back(Condition{
                QStringLiteral("etcd-not-asked"), ours ? Severity::Warning : Severity::Info,
                Text::tr("Cannot query etcd directly (%1)").arg(m_answers.etcdTrouble->message)});
        }
        if (!m_answers.etcd) {
            return;
        }
        out.appliedIndex =
            static_cast<qint64>(std::min<quint64>(m_answers.etcd->appliedIndex, quint64(1) << 62));
        for (const QString& alarm : m_answers.etcd->errors) {
            out.conditions.push_back(
                Condition{QStringLiteral("etcd-alarm"), Severity::Error, // etcd rejects writes
                          because(Text::tr("etcd has raised an alarm"), alarm)});
            if (alarm.contains(u"alarm:NOSPACE")) {
                out.service.problems = {{QStringLiteral("database-full"),
                                         Text::tr("Writes are refused: the etcd database is full"),
                                         true}};
            }
        }
    }

    const ServerAnswers& m_answers;
    QuorumRead m_read;
    Roles m_roles;
    NodeTimes m_times;
};

} // namespace

QuorumRead quorumReadOf(int status, const QString& message)
{
    // Matches the etcd client's error texts, which API servers pass on with a 500, 503 or 504.
    const auto says = [&message](const char* text) {
        return message.contains(QLatin1String(text), Qt::CaseInsensitive);
    };
    if (status == 0 || (status == 504 && !says("etcdserver"))) {
        return QuorumRead::Slow;
    }
    if (status / 100 == 2 || status == 404) {
        return QuorumRead::Proved;
    }
    if (status < 500) {
        return QuorumRead::NotTold;
    }
    if (says("connection refused") || says("connection error") || says("transport is closing")) {
        return QuorumRead::StoreDown;
    }
    const bool etcdSays = says("etcdserver") || says("no leader") || says("deadline exceeded")
                          || says("timed out") || says("unavailable");
    return etcdSays ? QuorumRead::NoMajority : QuorumRead::NotTold;
}

QuorumRead settledRead(const ServerAnswers& answers)
{
    if (answers.quorum != QuorumRead::Slow || (answers.etcdHealth && answers.etcdHealth->ok)) {
        return answers.quorum;
    }
    const bool confirmed = (answers.etcd && !answers.etcd->knowsLeader())
                           || (answers.readyz && !answers.readyz->etcd().value_or(true));
    return confirmed ? QuorumRead::NoMajority : QuorumRead::Slow;
}

NodeTimes timesOf(const QString& version)
{
    NodeTimes times;
    const auto parsed = kubeVersion(version);
    if (parsed && *parsed >= Version{1, 32, 0, 0}) {
        times.graceAfter = Millis(50'000);
    }
    return times;
}

Observation merge(const ServerAnswers& answers) { return Merger(answers).observation(); }

Error noNodeList(const QString& server)
{
    return makeError(ErrorKind::Timeout, QStringLiteral("no-node-list"),
                     Text::tr("%1 has not listed the nodes yet").arg(server));
}

Result<Observation> mergeWorker(const ServerAnswers& answers, const QString& worker)
{
    if (!answers.nodes) {
        return fail(noNodeList(answers.node));
    }
    const Merger merger(answers);
    const NodeObject* node = merger.find(worker);
    if (node == nullptr) {
        return fail(ErrorKind::NotFound, QStringLiteral("unknown-node"),
                    Text::tr("This cluster has no node named \"%1\"").arg(worker),
                    Text::tr("Check the name. The node may have been removed"));
    }
    const PeerView seen = merger.peer(*node);
    Observation out;
    out.node = NodeId{worker};
    out.observedAt = answers.now;
    out.self.name = worker;
    out.self.worker = true;
    out.self.cordoned = node->unschedulable;
    out.self.bootId = node->bootId;
    out.self.version = seen.version.value_or(Version{});
    out.self.conditions = seen.conditions;
    out.self.stateText = seen.stateText;
    out.self.state = seen.state == PeerState::Ready || seen.state == PeerState::Grace
                         ? NodeState::Ready
                     : seen.state == PeerState::Unknown ? NodeState::Unrecognised
                                                        : NodeState::NotReady;
    return out;
}

} // namespace quorate::platform::kubernetes
