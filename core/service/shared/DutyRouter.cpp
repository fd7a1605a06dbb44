// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/shared/DutyRouter.h"

#include "core/base/Async.h"
#include "core/service/cluster/ClusterRegistry.h"
#include "core/service/shared/Sharers.h"

namespace quorate::service {
namespace {

constexpr Millis kSharerSettlesWithin = Seconds(60); ///< then the next check reports the problem

} // namespace

bool DutyRouter::isRouted(const Act& act)
{
    const auto* command = std::get_if<act::Command>(&act);
    return command != nullptr && !command->cluster.isEmpty();
}

void DutyRouter::record(const Act& act, const QString& key)
{
    act::Command command = std::get<act::Command>(act);
    const ClusterId cluster{std::exchange(command.cluster, {})};
    m_sent[key] = {cluster, NodeId{command.variables[QStringLiteral("node")]}, command};
}

Async<ClusterService*> DutyRouter::refreshed(const QString& key)
{
    ClusterService* cluster = m_context.clusters->service(m_sent[key].cluster);
    if (cluster == nullptr) {
        return ready<ClusterService*>(
            fail(ErrorKind::Validation, QStringLiteral("not-offered"),
                 Text::tr("The cluster that this step is for is no longer connected"),
                 Text::tr("Cancel the run, and plan again")));
    }
    const Resolver<ClusterService*> out;
    deliver(cluster->refresh(), this,
            [out, alive = QPointer(cluster)](const Result<StatusPtr>& status) {
                out.resolve(status && alive ? Result<ClusterService*>(alive)
                                            : fail(cancelledError()));
            });
    return out.future();
}

Async<OperationId> DutyRouter::send(ClusterService& cluster, const QString& key)
{
    Sent& sent = m_sent[key];
    const StatusPtr status = cluster.status();
    const NodeRecord* node = status->snapshot->node(sent.node);
    const auto fills = [&](HostDuty::Slot slot) {
        return std::ranges::any_of(dutiesOf(cluster, sent.node), [&](const HostDuty& duty) {
            return duty.slot == slot && duty.command.action == sent.command.action;
        });
    };
    // In format 1, a drained node may not count as ready.
    if (const quorum::VoterVerdict* verdict = status->assessment.verdictOf(sent.node);
        verdict != nullptr && verdict->state != quorum::VoterState::Ready
        && fills(HostDuty::Slot::Resume)
        && cluster.platform().capabilities().definition->format > 1) {
        return ready<OperationId>(
            fail(ErrorKind::Validation, QStringLiteral("not-ready"),
                 Text::tr("In the cluster %1, %2").arg(status->identity.name, verdict->text),
                 Text::tr("Repair that node before you continue")));
    }
    sent.handsOver = fills(HostDuty::Slot::HandOver);
    const bool follows =
        node != nullptr && node->isReachable() && node->last && !node->last->self.leader;
    sent.isSkipped = sent.handsOver && (follows || status->assessment.voters == 1);
    if (sent.isSkipped) {
        return ready<OperationId>(OperationId{key});
    }
    platform::Platform& to = cluster.platform();
    const auto start = [&to, sent, key](const platform::Lease&) {
        return to.perform({sent.node}, sent.command, {key}, {});
    };
    if (sent.cluster == m_own || !to.capabilities().lease) {
        return start({});
    }
    m_leased.insert(sent.cluster);
    return andThen(to.acquireLease(m_leaseOwner, m_leaseNote, {}), start);
}

Async<OperationId> DutyRouter::perform(const Act& act, const platform::IdempotencyKey& key)
{
    record(act, key.value);
    return andThen(refreshed(key.value),
                   [this, key](ClusterService* cluster) { return send(*cluster, key.value); });
}

Async<OperationStatus> DutyRouter::follow(const OperationId& operation, const FollowOwn& followOwn)
{
    constexpr auto kDone = OperationStatus::State::Succeeded;
    if (m_sent[operation.value].isSkipped) {
        return ready<OperationStatus>(OperationStatus{
            .id = operation, .state = kDone, .message = Text::tr("No handover is needed")});
    }
    // The cluster's state matters only once a handover has been made.
    ClusterService* known = m_context.clusters->service(m_sent[operation.value].cluster);
    const auto asked = known != nullptr && !m_sent[operation.value].doneAt
                           ? ready<ClusterService*>(known)
                           : refreshed(operation.value);
    return andThen(asked, [this, operation, followOwn](ClusterService* cluster) {
        const NodeId node = m_sent[operation.value].node;
        const bool canSpare = sharerGate(m_context, *cluster, node).verdict == quorum::Verdict::Yes;
        const Resolver<OperationStatus> out;
        const auto followed = m_sent[operation.value].cluster == m_own
                                  ? followOwn({node})
                                  : cluster->platform().follow({node}, operation, {});
        deliver(followed, this, [this, out, operation, canSpare](Result<OperationStatus> status) {
            Sent& sent = m_sent[operation.value];
            if (status && status->state == kDone && sent.handsOver) {
                const TimePoint now = m_context.clock->now();
                const bool isSettled =
                    sent.doneAt && (canSpare || now - *sent.doneAt > kSharerSettlesWithin);
                sent.doneAt = sent.doneAt.value_or(now);
                status->state = isSettled ? kDone : OperationStatus::State::Running;
            }
            out.resolve(status);
        });
        return out.future();
    });
}

Async<ProbeOutcome> DutyRouter::probe(const Act& act, const platform::IdempotencyKey& key)
{
    record(act, key.value);
    return andThen(refreshed(key.value), [sent = m_sent[key.value], key](ClusterService* cluster) {
        return cluster->platform().probe({sent.node}, sent.command, key, {}, {});
    });
}

void DutyRouter::shareLease(const QString& owner, const QString& note)
{
    m_leaseOwner = owner;
    m_leaseNote = note;
}

Async<bool> DutyRouter::releaseLeases()
{
    std::vector<Async<bool>> releases;
    for (const ClusterId& id : std::exchange(m_leased, {})) {
        if (ClusterService* cluster = m_context.clusters->service(id)) {
            releases.push_back(cluster->platform().releaseLease(m_leaseOwner, {}));
        }
    }
    // A lease that is not released expires.
    return all<bool>(std::move(releases)).then([](const std::vector<Result<bool>>&) {
        return Result<bool>(true);
    });
}

} // namespace quorate::service
