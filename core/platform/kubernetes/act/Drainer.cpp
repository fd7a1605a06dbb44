// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/kubernetes/act/Drainer.h"

namespace quorate::platform::kubernetes {
namespace {

/// policy/v1 has Eviction since 1.22 and disruption budgets since 1.21.
bool isBefore(const QString& version, int minor)
{
    const auto parsed = kubeVersion(version);
    return parsed && *parsed < Version{1, minor, 0, 0};
}

QString evictionGroup(const QString& version)
{
    return isBefore(version, 22) ? QStringLiteral("policy/v1beta1") : QStringLiteral("policy/v1");
}

QString budgetsPath(const QString& version)
{
    return isBefore(version, 21) ? QStringLiteral("/apis/policy/v1beta1/poddisruptionbudgets")
                                 : QStringLiteral("/apis/policy/v1/poddisruptionbudgets");
}

/// Pods are terminated by their node's kubelet.
Text silentKubelet()
{
    return Text::tr("The kubelet has stopped reporting, and only it can terminate the pods");
}

/// Whether the error is permanent, so that retrying is pointless.
bool isFinal(const Error& error)
{
    switch (error.kind) {
    case ErrorKind::Unauthorized:
    case ErrorKind::Forbidden:
    case ErrorKind::Validation:
    case ErrorKind::Cancelled:
    case ErrorKind::Internal: return true;
    default: return false;
    }
}

/// What a pod and its replacement have in common.
QString originOf(const PodObject& pod)
{
    return pod.controller
               ? pod.meta.nameSpace + u' ' + pod.controller->kind + u' ' + pod.controller->name
               : pod.fullName();
}

} // namespace

Drainer::Drainer(Servers& servers, OperationId id, NodeId node, act::Drain drain,
                 std::stop_token stop, QObject* parent)
    : QObject(parent)
    , m_servers(servers)
    , m_node(std::move(node))
    , m_drain(drain)
    , m_callersStop(std::move(stop))
    , m_onCallersStop(m_callersStop, [this] {
        QMetaObject::invokeMethod(this, &Drainer::stopByCaller, Qt::QueuedConnection);
    })
{
    m_status.id = std::move(id);
    m_next.setSingleShot(true);
    connect(&m_next, &QTimer::timeout, this, &Drainer::look);
}

void Drainer::start()
{
    m_startedAt = m_servers.options().clock->now();
    m_awakeSince = m_servers.options().clock->awakeSince();
    m_status.message = Text::tr("Listing the pods on %1").arg(m_node.value);
    look();
}

bool Drainer::isLeftBehind() const
{
    return m_servers.options().clock->awakeSince() != m_awakeSince
           && m_status.state != OperationStatus::State::Succeeded;
}

void Drainer::cancel()
{
    if (!isOver()) {
        fail(makeError(
            ErrorKind::Conflict, QStringLiteral("drain-abandoned"),
            Text::tr("%1 was uncordoned before the drain finished and accepts new pods again")
                .arg(m_node.value),
            Text::tr("Find out who uncordoned it, then drain it again")));
    }
}

void Drainer::stopByCaller()
{
    if (!isOver()) {
        fail(makeError(ErrorKind::Cancelled, QStringLiteral("drain-stopped"),
                       Text::tr("The drain of %1 was stopped").arg(m_node.value),
                       Text::tr("Evicted pods do not move back. %1 accepts no new pods until you "
                                "return it to service")
                           .arg(m_node.value)));
    }
}

void Drainer::look()
{
    deliver(
        m_servers.list(QStringLiteral("/api/v1/pods"), podsOf(m_node.value), m_stop.get_token()),
        this, [this](const Result<QJsonArray>& items) { onPods(items); });
}

void Drainer::onPods(const Result<QJsonArray>& items)
{
    if (!items) {
        onTrouble(items.error());
        return;
    }
    deliver(m_servers.getJson(nodePath(m_node), {}, m_stop.get_token()), this,
            [this, plan = planDrain(withoutReplacements(podsIn(*items)), m_drain)](
                const Result<QJsonObject>& object) { onNode(plan, object); });
}

std::vector<PodObject> Drainer::withoutReplacements(std::vector<PodObject> pods)
{
    m_cameBack.clear();
    std::erase_if(pods, [this](const PodObject& pod) {
        const bool cameBack = !m_seen.contains(pod.meta.uid) && m_origins.contains(originOf(pod));
        if (cameBack) {
            m_cameBack.append(pod.fullName());
        }
        return cameBack;
    });
    return pods;
}

void Drainer::onNode(const DrainPlan& plan, const Result<QJsonObject>& object)
{
    const Result<NodeObject> node =
        object ? decodeNodeObject(*object) : quorate::fail(object.error());
    if (!node) {
        onTrouble(node.error());
        return;
    }
    if (m_callersStop.stop_requested()) {
        stopByCaller(); // the queued call may come after this answer
    }
    if (isOver()) {
        return;
    }
    if (isLeftBehind()) {
        failCordoned(net::stoodStillError());
        return;
    }
    if (!node->unschedulable) {
        cancel();
        return;
    }
    m_isKubeletSilent = node->kubelet() == Kubelet::Silent;
    judge(plan);
}

/// One failed poll does not fail the drain.
void Drainer::onTrouble(const Error& error)
{
    if (m_callersStop.stop_requested()) {
        stopByCaller();
    }
    if (isOver()) {
        return;
    }
    if (isFinal(error) || isLate()) {
        failCordoned(error);
        return;
    }
    m_status.heldUpBy = error.message;
    m_next.start(m_servers.options().pause);
}

void Drainer::judge(const DrainPlan& plan)
{
    if (auto refusal = plan.refusal(m_node.value)) {
        failCordoned(*std::move(refusal));
        return;
    }
    if (plan.evict.empty() && plan.leaving.empty()) {
        succeed();
        return;
    }
    report(plan);
    if (isLate()) {
        failCordoned(lateError());
        return;
    }
    evict(plan);
    m_next.start(m_servers.options().pause);
}

void Drainer::evict(const DrainPlan& plan)
{
    const TimePoint now = m_servers.options().clock->now();
    bool anyBlocked = false;
    for (const PodObject& pod : plan.evict) {
        const auto waiting = m_waiting.find(pod.meta.uid);
        const bool waits = waiting != m_waiting.end() && now < waiting->second.notBefore;
        anyBlocked = anyBlocked || (waiting != m_waiting.end() && waiting->second.blocked);
        if (waits) {
            continue;
        }
        // Do not repeat the eviction while it is pending; keep the pod's previous wait reason.
        Waiting& asked = m_waiting[pod.meta.uid];
        asked.pod = pod;
        asked.notBefore = now + kBlockedPause;
        const QString path = QStringLiteral("/api/v1/namespaces")
                             + kubePath({pod.meta.nameSpace, QStringLiteral("pods"), pod.meta.name,
                                         QStringLiteral("eviction")});
        deliver(m_servers.change(
                    jsonRequest("POST", path,
                                evictionBody(pod, evictionGroup(m_servers.version()), m_drain)),
                    m_stop.get_token()),
                this,
                [this, pod](Result<KubeAnswer> answer) { onEvicted(pod, std::move(answer)); });
    }
    if (anyBlocked) {
        deliver(m_servers.list(budgetsPath(m_servers.version()), {}, m_stop.get_token()), this,
                [this](const Result<QJsonArray>& items) { onBudgets(items); });
    }
}

void Drainer::onBudgets(const Result<QJsonArray>& items)
{
    if (!items) {
        return; // fall back to the API server's message
    }
    m_budgets.clear();
    for (const QJsonValue value : *items) {
        if (auto budget = decodeBudget(value.toObject())) {
            m_budgets.push_back(*std::move(budget));
        }
    }
}

void Drainer::onEvicted(const PodObject& pod, Result<KubeAnswer> answer)
{
    if (isOver()) {
        return;
    }
    if (!answer) {
        if (isFinal(answer.error())) {
            failCordoned(answer.error().withContext(pod.fullName()));
        }
        return; // retried after the pause
    }
    const KubeStatus said = statusFrom(*answer);
    const EvictionOutcome outcome = outcomeOf(answer->status, said);
    switch (outcome) {
    case EvictionOutcome::Accepted:
        m_asked.insert(pod.meta.uid);
        m_waiting.erase(pod.meta.uid);
        break;
    case EvictionOutcome::Gone: m_waiting.erase(pod.meta.uid); break;
    case EvictionOutcome::Blocked:
    case EvictionOutcome::Later: {
        Waiting& waiting = m_waiting[pod.meta.uid];
        waiting.blocked = outcome == EvictionOutcome::Blocked;
        waiting.text = reasonOf(pod, said);
        if (!waiting.blocked) {
            waiting.notBefore =
                m_servers.options().clock->now() + std::max(said.retryAfter, kBlockedPause);
        }
        break;
    }
    case EvictionOutcome::Refused:
        failCordoned(kubeError(said, answer->endpoint).withContext(pod.fullName()));
        break;
    }
}

void Drainer::report(const DrainPlan& plan)
{
    std::set<QString> here;
    for (const auto* list : {&plan.evict, &plan.leaving}) {
        for (const PodObject& pod : *list) {
            here.insert(pod.meta.uid);
            m_origins.insert(originOf(pod));
        }
    }
    m_seen.insert(here.begin(), here.end());
    std::erase_if(m_waiting, [&here](const auto& entry) { return !here.contains(entry.first); });
    const auto all = m_seen.size();
    const auto gone = all - here.size();
    m_status.progress = all == 0 ? 0 : double(gone) / double(all);
    TextList parts{Text::tr("%1 of %n pods evicted", "%1 of %n pod evicted", all).arg(gone)};
    TextList reasons;
    if (m_isKubeletSilent) {
        reasons.append(silentKubelet());
        parts.append(silentKubelet());
    }
    for (const auto& [key, waiting] : waitingByReason()) {
        const auto& [reason, pods] = waiting;
        reasons.append(reason);
        parts.append((pods.size() == 1
                          ? Text::tr("%1 is waiting: %2")
                          : Text::tr("%1 and %n other pods are waiting: %2",
                                     "%1 and %n other pod are waiting: %2", pods.size() - 1))
                         .arg(pods.front(), reason));
    }
    for (const PodObject& pod : plan.leaving) {
        parts.append(Text::tr("%1 is terminating").arg(pod.fullName()));
    }
    constexpr qsizetype kParts = 6; // what fits a status line
    m_status.message = Text::join(parts.mid(0, kParts), ". ");
    constexpr qsizetype kReasons = 3; // readable at a glance
    m_status.heldUpBy = Text::join(reasons.mid(0, kReasons), ". ");
}

std::map<QString, std::pair<Text, QStringList>> Drainer::waitingByReason() const
{
    std::map<QString, std::pair<Text, QStringList>> pods;
    for (const auto& [uid, waiting] : m_waiting) {
        const TextList why = waiting.blocked ? blockers(waiting.pod, m_budgets) : TextList();
        const Text reason = why.isEmpty() ? waiting.text : Text::join(why, ". ");
        if (!reason.isEmpty()) {
            auto& group = pods[reason.english()];
            group.first = reason;
            group.second.append(waiting.pod.fullName());
        }
    }
    return pods;
}

bool Drainer::isLate() const
{
    const Seconds limit = m_drain.limitSeconds > 0 ? Seconds(m_drain.limitSeconds) : kLimit;
    return m_servers.options().clock->now() - m_startedAt > limit;
}

Error Drainer::lateError() const
{
    const char* code = "drain-late";
    Text cure = Text::tr("Find out why the pods do not terminate, then drain the node again");
    if (m_isKubeletSilent) {
        code = "kubelet-silent";
        cure = Text::tr("Start the kubelet on %1, then drain the node again").arg(m_node.value);
    } else if (std::ranges::any_of(m_waiting, [](const auto& e) { return e.second.blocked; })) {
        code = "disruption-budget";
        cure = Text::tr("Start more instances on other nodes or change the disruption budget, then "
                        "drain the node again");
    } else if (!m_status.heldUpBy.isEmpty()) {
        code = "drain-held-up";
        cure = Text::tr("Fix what is blocking the pods, then drain the node again");
    }
    return makeError(ErrorKind::Timeout, QString::fromLatin1(code),
                     Text::tr("%1 was not drained after %2: %3")
                         .arg(m_node.value,
                              toDurationText(m_servers.options().clock->now() - m_startedAt),
                              m_status.message),
                     cure);
}

void Drainer::failCordoned(Error error)
{
    error.message =
        Text::join({error.message, Text::tr("%1 remains cordoned").arg(m_node.value)}, ". ");
    fail(std::move(error));
}

void Drainer::fail(Error error)
{
    m_stop.request_stop();
    m_next.stop();
    m_status.state = OperationStatus::State::Failed;
    m_status.message = error.message;
    m_status.error = std::move(error);
}

void Drainer::succeed()
{
    m_status.state = OperationStatus::State::Succeeded;
    m_status.heldUpBy = {};
    m_status.progress = 1;
    m_status.message =
        Text::tr("%1 is drained: %n pods evicted", "%1 is drained: %n pod evicted", m_seen.size())
            .arg(m_node.value);
    if (!m_cameBack.isEmpty()) {
        m_status.message = Text::join(
            {m_status.message,
             Text::tr("These replacement pods ignore the cordon and run on the node again: %1",
                      "This replacement pod ignores the cordon and runs on the node again: %1",
                      m_cameBack.size())
                 .arg(m_cameBack.join(QStringLiteral(", ")))},
            ". ");
    }
}

} // namespace quorate::platform::kubernetes
