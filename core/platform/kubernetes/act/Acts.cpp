// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/kubernetes/act/Acts.h"

#include "core/platform/Probes.h"
#include "core/platform/kubernetes/Discover.h"

#include <QPointer>
#include <QUuid>

#include <algorithm>
#include <array>

namespace quorate::platform::kubernetes {
namespace {

constexpr char kRedeployKey[] =
    "quorate/redeploy"; ///< annotation: idempotency key of the last redeploy
constexpr char kRedeployPrefix[] = "redeploy/";

ProbeOutcome doneWhen(bool done) { return done ? ProbeOutcome::Done : ProbeOutcome::NotDone; }

OperationId operationFor(const IdempotencyKey& key)
{
    return OperationId{key.value.isEmpty() ? QUuid::createUuid().toString(QUuid::WithoutBraces)
                                           : key.value};
}

std::optional<act::Redeploy> redeployOf(const OperationId& id)
{
    const QString prefix = QLatin1String(kRedeployPrefix);
    const QStringList parts = id.value.mid(prefix.size()).split(QLatin1Char('/'));
    if (!id.value.startsWith(prefix) || parts.size() != 3) {
        return std::nullopt;
    }
    return act::Redeploy{parts[0], parts[1], parts[2]};
}

Error noNodeError()
{
    return makeError(ErrorKind::Validation, QStringLiteral("no-node"),
                     Text::tr("This action requires a node"));
}

KubeRequest mergePatch(const QString& path, const QJsonObject& body)
{
    KubeRequest request = jsonRequest("PATCH", path, body);
    request.contentType = "application/merge-patch+json";
    return request;
}

} // namespace

OperationId redeployId(const act::Redeploy& act)
{
    return OperationId{QLatin1String(kRedeployPrefix) + act.nameSpace + QLatin1Char('/') + act.kind
                       + QLatin1Char('/') + act.name};
}

ProbeOutcome judgeNodeAct(const Act& act, const NodeObject& own, int podsLeft,
                          const std::optional<Observation>& before)
{
    const bool isReady = own.kubelet() == Kubelet::Ready;
    if (std::holds_alternative<act::Cordon>(act)) {
        return doneWhen(own.unschedulable);
    }
    if (std::holds_alternative<act::Resume>(act)) {
        return doneWhen(!own.unschedulable);
    }
    if (std::holds_alternative<act::Drain>(act)) {
        return doneWhen(own.unschedulable && podsLeft == 0);
    }
    if (std::holds_alternative<act::Reboot>(act)) {
        return doneWhen(isReady && before && !before->self.bootId.isEmpty() && !own.bootId.isEmpty()
                        && own.bootId != before->self.bootId);
    }
    if (std::holds_alternative<act::Shutdown>(act)) {
        return doneWhen(!isReady);
    }
    return ProbeOutcome::Unknown;
}

Result<QString> workloadPath(const act::Redeploy& redeploy)
{
    static constexpr std::array kPlurals{std::pair{"deployment", "deployments"},
                                         std::pair{"statefulset", "statefulsets"},
                                         std::pair{"daemonset", "daemonsets"}};
    for (const auto& [kind, plural] : kPlurals) {
        if (redeploy.kind == QLatin1String(kind)) {
            return QStringLiteral("/apis/apps/v1/namespaces")
                   + kubePath({redeploy.nameSpace, QString::fromLatin1(plural), redeploy.name});
        }
    }
    return fail(ErrorKind::Validation, QStringLiteral("bad-kind"),
                Text::tr("Workloads of kind \"%1\" cannot be redeployed").arg(redeploy.kind),
                Text::tr("Specify a deployment, statefulset or daemonset"));
}

std::optional<Error> redeployRefusal(const WorkloadObject& workload)
{
    if (workload.paused) {
        return makeError(ErrorKind::Conflict, QStringLiteral("workload-paused"),
                         Text::tr("%1 is paused, so its instances would not be replaced")
                             .arg(workload.kind + u' ' + workload.fullName()),
                         Text::tr("Resume its rollout first"));
    }
    if (workload.onDelete) {
        return makeError(
            ErrorKind::Conflict, QStringLiteral("workload-on-delete"),
            Text::tr("%1 replaces instances only when they are deleted")
                .arg(workload.kind + u' ' + workload.fullName()),
            Text::tr("Change its update strategy, or delete its instances one at a time"));
    }
    return std::nullopt;
}

Acts::Acts(Servers& servers, QObject* parent)
    : QObject(parent)
    , m_servers(servers)
{}

/// Forgets drains that a gap ended, so that the same idempotency key restarts them.
void Acts::forgetLeftBehind()
{
    std::erase_if(m_drains, [](const auto& entry) {
        const bool isLeft = entry.second->isLeftBehind();
        if (isLeft) {
            entry.second->deleteLater();
        }
        return isLeft;
    });
}

Async<OperationId> Acts::perform(const ActTarget& target, const Act& act, const IdempotencyKey& key,
                                 std::stop_token stop)
{
    forgetLeftBehind();
    if (const auto* redeployed = std::get_if<act::Redeploy>(&act)) {
        return redeploy(*redeployed, key, std::move(stop));
    }
    const OperationId id = operationFor(key);
    if (m_ended.contains(id) || m_drains.contains(id) || m_byHand.contains(id)) {
        return ready<OperationId>(id); // repeated idempotency key
    }
    const bool isCordon = std::holds_alternative<act::Cordon>(act);
    const auto* drained = std::get_if<act::Drain>(&act);
    const bool isReboot = std::holds_alternative<act::Reboot>(act);
    const bool isByHand = isReboot || std::holds_alternative<act::Shutdown>(act);
    if (!isCordon && !drained && !isByHand && !std::holds_alternative<act::Resume>(act)) {
        return ready<OperationId>(
            fail(ErrorKind::Validation, QStringLiteral("act-not-remote"),
                 Text::tr("The action \"%1\" is not available through the Kubernetes API")
                     .arg(actTitle(act)),
                 Text::tr("Perform it manually on the node")));
    }
    if (!target.node) {
        return ready<OperationId>(fail(noNodeError()));
    }
    if (target.node->value == kManagedNode) {
        return ready<OperationId>(
            fail(ErrorKind::Precondition, QStringLiteral("managed-control-plane"),
                 Text::tr("The control plane is managed by the cluster's provider"),
                 Text::tr("Use the provider's console to change it")));
    }
    if (isByHand) {
        return watchByHand(*target.node, isReboot, id, std::move(stop));
    }
    return drained ? drain(*target.node, *drained, id, std::move(stop))
                   : cordon(*target.node, isCordon, id, std::move(stop));
}

Async<bool> Acts::setCordon(const NodeId& node, bool cordoned, std::stop_token stop)
{
    const QJsonObject body{
        {QStringLiteral("spec"), QJsonObject{{QStringLiteral("unschedulable"), cordoned}}}};
    return andThen(m_servers.changeJson(mergePatch(nodePath(node), body), std::move(stop)),
                   [](const QJsonObject&) -> Result<bool> { return true; });
}

Async<OperationId> Acts::cordon(const NodeId& node, bool cordoned, OperationId id,
                                std::stop_token stop)
{
    const QPointer<Acts> self(this);
    return andThen(setCordon(node, cordoned, std::move(stop)),
                   [self, node, cordoned, id](bool) -> Result<OperationId> {
                       if (!self) {
                           return fail(cancelledError());
                       }
                       for (const auto& [operation, drainer] : self->m_drains) {
                           if (!cordoned && drainer->node() == node) {
                               drainer->cancel();
                           }
                       }
                       OperationStatus& status = self->m_ended[id];
                       status.id = id;
                       status.state = OperationStatus::State::Succeeded;
                       status.progress = 1;
                       status.message =
                           cordoned
                               ? Text::tr("%1 is cordoned and accepts no new pods").arg(node.value)
                               : Text::tr("%1 accepts new pods again").arg(node.value);
                       return id;
                   });
}

Async<OperationId> Acts::drain(const NodeId& node, const act::Drain& act, OperationId id,
                               std::stop_token stop)
{
    const QPointer<Acts> self(this);
    const auto begin = [self, node, act, id, stop](bool) -> Result<OperationId> {
        if (!self) {
            return fail(cancelledError());
        }
        auto* drainer = new Drainer(self->m_servers, id, node, act, stop, self.data());
        self->m_drains[id] = drainer;
        drainer->start();
        return id;
    };
    return andThen(m_servers.list(QStringLiteral("/api/v1/pods"), podsOf(node.value), stop),
                   [self, node, act, stop, begin](const QJsonArray& items) -> Async<OperationId> {
                       if (auto refusal = planDrain(podsIn(items), act).refusal(node.value)) {
                           refusal->kind = ErrorKind::Precondition; // nothing was sent
                           return ready<OperationId>(fail(*std::move(refusal)));
                       }
                       return self ? andThen(self->setCordon(node, true, stop), begin)
                                   : ready<OperationId>(fail(cancelledError()));
                   });
}

Async<OperationId> Acts::watchByHand(const NodeId& node, bool isReboot, OperationId id,
                                     std::stop_token stop)
{
    const QPointer<Acts> self(this);
    return andThen(m_servers.getJson(nodePath(node), {}, stop),
                   [self, isReboot, id, stop](const QJsonObject& object) -> Result<OperationId> {
                       const auto before = decodeNodeObject(object);
                       if (!self || !before) {
                           return fail(before ? cancelledError() : before.error());
                       }
                       auto* watch =
                           new ByHandAct(self->m_servers, id, *before, isReboot, stop, self.data());
                       self->m_byHand[id] = watch;
                       watch->start();
                       return id;
                   });
}

Async<WorkloadObject> Acts::workload(const act::Redeploy& act, std::stop_token stop)
{
    const auto path = workloadPath(act);
    if (!path) {
        return ready<WorkloadObject>(fail(path.error()));
    }
    return andThen(
        m_servers.getJson(*path, {}, std::move(stop)),
        [kind = act.kind](const QJsonObject& object) { return decodeWorkload(kind, object); });
}

Async<OperationId> Acts::redeploy(const act::Redeploy& act, const IdempotencyKey& key,
                                  std::stop_token stop)
{
    const QPointer<Acts> self(this);
    return andThen(
        workload(act, stop),
        [self, act, key, stop](const WorkloadObject& now) -> Async<OperationId> {
            if (!self) {
                return ready<OperationId>(fail(cancelledError()));
            }
            const auto last = now.annotations.find(QLatin1String(kRedeployKey));
            if (!key.value.isEmpty() && last != now.annotations.end()
                && last->second == key.value) {
                return ready<OperationId>(redeployId(act)); // repeated idempotency key
            }
            if (auto refusal = redeployRefusal(now)) {
                return ready<OperationId>(fail(*std::move(refusal)));
            }
            const auto annotated = [](const char* name, const QString& value) {
                return QJsonObject{
                    {QStringLiteral("annotations"), QJsonObject{{QLatin1String(name), value}}}};
            };
            const QJsonObject pods{
                {QStringLiteral("metadata"), annotated("kubectl.kubernetes.io/restartedAt",
                                                       toIso(self->m_servers.serverNow()))}};
            const QJsonObject body{
                {QStringLiteral("metadata"), annotated(kRedeployKey, operationFor(key).value)},
                {QStringLiteral("spec"), QJsonObject{{QStringLiteral("template"), pods}}}};
            return andThen(
                self->m_servers.changeJson(mergePatch(*workloadPath(act), body), stop),
                [act](const QJsonObject&) -> Result<OperationId> { return redeployId(act); });
        });
}

Async<OperationStatus> Acts::follow(const OperationId& operation, std::stop_token stop)
{
    forgetLeftBehind();
    if (const auto ended = m_ended.find(operation); ended != m_ended.end()) {
        return ready<OperationStatus>(ended->second);
    }
    if (const auto drain = m_drains.find(operation); drain != m_drains.end()) {
        return ready<OperationStatus>(drain->second->status());
    }
    if (const auto watch = m_byHand.find(operation); watch != m_byHand.end()) {
        return ready<OperationStatus>(watch->second->status());
    }
    const auto redeployed = redeployOf(operation);
    if (!redeployed) {
        return ready<OperationStatus>(
            fail(ErrorKind::NotFound, QStringLiteral("operation-unknown"),
                 Text::tr("Quorate has no record of operation %1").arg(operation.value)));
    }
    return andThen(workload(*redeployed, std::move(stop)),
                   [operation](const WorkloadObject& now) -> Result<OperationStatus> {
                       const Rollout rollout = rolloutOf(now);
                       OperationStatus status;
                       status.id = operation;
                       status.progress = rollout.progress;
                       status.message = rollout.text;
                       switch (rollout.state) {
                       case Rollout::State::Running: break;
                       case Rollout::State::Done:
                           status.state = OperationStatus::State::Succeeded;
                           break;
                       case Rollout::State::Failed:
                           status.state = OperationStatus::State::Failed;
                           status.error =
                               makeError(ErrorKind::Server, QStringLiteral("rollout-failed"),
                                         Text::layout("%1: %2").arg(now.fullName(), rollout.text),
                                         Text::tr("Check the events of its pods"));
                           break;
                       }
                       return status;
                   });
}

Async<int> Acts::podsLeft(const NodeId& node, const Act& act, std::stop_token stop)
{
    const auto* drained = std::get_if<act::Drain>(&act);
    if (drained == nullptr) {
        return ready<int>(0);
    }
    return andThen(
        m_servers.list(QStringLiteral("/api/v1/pods"), podsOf(node.value), std::move(stop)),
        [drain = *drained](const QJsonArray& items) -> Result<int> {
            return static_cast<int>(
                std::ranges::count_if(podsIn(items), [&drain](const PodObject& pod) {
                    const PodFate fate = fateOf(pod, drain);
                    return fate != PodFate::DaemonSet && fate != PodFate::Mirror;
                }));
        });
}

Async<ProbeOutcome> Acts::probeNode(const NodeId& node, const Act& act,
                                    std::optional<Observation> before, std::stop_token stop)
{
    const QPointer<Acts> self(this);
    return andThen(m_servers.getJson(nodePath(node), {}, stop),
                   [self, node, act, before = std::move(before),
                    stop](const QJsonObject& object) -> Async<ProbeOutcome> {
                       auto own = decodeNodeObject(object);
                       if (!self || !own) {
                           return ready<ProbeOutcome>(fail(own ? cancelledError() : own.error()));
                       }
                       return andThen(
                           self->podsLeft(node, act, stop),
                           [own = *std::move(own), act, before](int left) -> Result<ProbeOutcome> {
                               return judgeNodeAct(act, own, left, before);
                           });
                   });
}

Async<ProbeOutcome> Acts::probeRedeploy(const act::Redeploy& act, const IdempotencyKey& key,
                                        std::stop_token stop)
{
    return andThen(workload(act, std::move(stop)),
                   [key](const WorkloadObject& now) -> Result<ProbeOutcome> {
                       const auto last = now.annotations.find(QLatin1String(kRedeployKey));
                       if (last == now.annotations.end() || last->second != key.value) {
                           return ProbeOutcome::NotDone;
                       }
                       switch (rolloutOf(now).state) {
                       case Rollout::State::Running: return ProbeOutcome::Running;
                       case Rollout::State::Done: return ProbeOutcome::Done;
                       case Rollout::State::Failed: return ProbeOutcome::NotDone;
                       }
                       return ProbeOutcome::Unknown;
                   });
}

Async<ProbeOutcome> Acts::probe(const ActTarget& target, const Act& act, const IdempotencyKey& key,
                                std::optional<Observation> before, std::stop_token stop)
{
    forgetLeftBehind();
    const OperationId id{key.value};
    if (const auto drain = m_drains.find(id);
        drain != m_drains.end()
        && drain->second->status().state == OperationStatus::State::Running) {
        return ready<ProbeOutcome>(platform::outcomeOf(drain->second->status().state));
    }
    if (const auto drain = m_drains.find(id);
        drain != m_drains.end()
        && drain->second->status().state == OperationStatus::State::Succeeded) {
        // Replacements may have come back, so only the cordon is left to check.
        return probe(target, act::Cordon{}, {}, std::move(before), std::move(stop));
    }
    if (const auto watch = m_byHand.find(id); watch != m_byHand.end()) {
        return ready<ProbeOutcome>(platform::outcomeOf(watch->second->status().state));
    }
    const auto* redeployed = std::get_if<act::Redeploy>(&act);
    if (redeployed == nullptr && !target.node) {
        return ready<ProbeOutcome>(fail(noNodeError()));
    }
    Resolver<ProbeOutcome> out;
    detail::onAnswer<ProbeOutcome>(
        redeployed ? probeRedeploy(*redeployed, key, std::move(stop))
                   : probeNode(*target.node, act, std::move(before), std::move(stop)),
        [out](Result<ProbeOutcome> outcome) { out.resolve(softened(std::move(outcome))); });
    return out.future();
}

} // namespace quorate::platform::kubernetes
