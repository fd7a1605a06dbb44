// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/connection/PlatformHandle.h"

#include <QPointer>

#include <utility>

namespace quorate::service {
namespace {

Error notSignedInError()
{
    return makeError(ErrorKind::Unauthorized, QStringLiteral("password-needed"),
                     Text::tr("You are not signed in to this cluster"),
                     Text::tr("Sign in with the user name and password for its nodes"));
}

template <typename T>
Async<T> notSignedIn()
{
    return ready<T>(fail(notSignedInError()));
}

template <typename T>
Async<T> tellingOf(Async<T> moved, PlatformHandle* handle)
{
    return andThen(std::move(moved), [handle = QPointer(handle)](T value) -> Result<T> {
        if (handle) {
            Q_EMIT handle->leaseMoved();
        }
        return value;
    });
}

} // namespace

/// Destroying the platform ends its pending calls. Their callbacks must find m_inner already null.
PlatformHandle::~PlatformHandle() { const auto last = std::move(m_inner); }

platform::Capabilities PlatformHandle::capabilities() const
{
    return m_inner ? m_inner->capabilities() : platform::Capabilities{};
}

void PlatformHandle::set(std::unique_ptr<platform::Platform> inner, const QString& clusterId)
{
    ++m_exchanges;
    m_clusterId = clusterId;
    m_refusal.reset();
    const auto last = std::exchange(m_inner, std::move(inner)); // see the destructor
}

template <typename T, typename Call>
Async<T> PlatformHandle::forward(Call call)
{
    if (m_refusal) {
        return ready<T>(fail(*m_refusal));
    }
    return m_inner ? call(*m_inner) : notSignedIn<T>();
}

Async<bool> PlatformHandle::prepare(std::stop_token stop)
{
    if (!m_inner && !m_refusal && m_signInTried) {
        return andThen(m_signInTried(), [self = QPointer(this), stop = std::move(stop)](bool) {
            return self && self->m_inner ? self->prepare(stop) : notSignedIn<bool>();
        });
    }
    const Resolver<bool> out;
    detail::onAnswer<bool>(
        forward<bool>([&stop](platform::Platform& to) { return to.prepare(stop); }),
        [self = QPointer(this), out, stop, before = m_exchanges](const Result<bool>& done) {
            if (self && self->m_exchanges != before) {
                detail::onAnswer<bool>(self->prepare(stop),
                                       [out](const Result<bool>& anew) { out.resolve(anew); });
                return;
            }
            out.resolve(self && done ? self->compareCluster() : done);
        });
    return out.future();
}

/// Compares ids, since another cluster may have the same address, name and authority.
Result<bool> PlatformHandle::compareCluster()
{
    const QString answers = capabilities().clusterId;
    if (m_clusterId.isEmpty()) {
        m_clusterId = answers;
    }
    if (!answers.isEmpty() && answers != m_clusterId) {
        m_refusal = makeError(
            ErrorKind::Tls, QStringLiteral("another-cluster"),
            Text::tr("A different cluster now responds at this address"),
            Text::tr(
                "Connect to it as a new cluster. It is saved separately, with its own settings"));
    }
    return m_refusal ? Result<bool>(fail(*m_refusal)) : Result<bool>(true);
}

Result<void*> PlatformHandle::findOffered(std::type_index type)
{
    if (m_refusal) {
        return fail(*m_refusal);
    }
    return m_inner ? m_inner->findOffered(type) : fail(notSignedInError());
}

Async<std::vector<ClusterFileNode>> PlatformHandle::findNodes(std::stop_token stop)
{
    return forward<std::vector<ClusterFileNode>>(
        [&](auto& to) { return to.findNodes(std::move(stop)); });
}

Async<Observation> PlatformHandle::observe(NodeId node, std::stop_token stop)
{
    const TimePoint askedAt = m_clock ? m_clock->now() : TimePoint();
    auto seen = forward<Observation>([&](auto& to) { return to.observe(std::move(node), stop); });
    return andThen(
        std::move(seen),
        [self = QPointer(this), askedAt, stop](Observation observation) -> Result<Observation> {
            if (self && self->m_amend) {
                self->m_amend(observation);
            }
            if (self && !stop.stop_requested()) {
                Q_EMIT self->observed(observation, askedAt);
            }
            return observation;
        });
}

Async<OperationId> PlatformHandle::perform(ActTarget target, Act act, platform::IdempotencyKey key,
                                           std::stop_token stop)
{
    if (m_duties != nullptr && DutyRouter::isRouted(act)) {
        return m_duties->perform(act, key);
    }
    return forward<OperationId>([&](auto& to) {
        return to.perform(std::move(target), std::move(act), std::move(key), std::move(stop));
    });
}

Async<OperationStatus> PlatformHandle::follow(ActTarget target, OperationId operation,
                                              std::stop_token stop)
{
    const auto followOwn = [this, operation](const ActTarget& on,
                                             const std::stop_token& until = {}) {
        return forward<OperationStatus>([&](auto& to) { return to.follow(on, operation, until); });
    };
    return m_duties != nullptr && m_duties->isRouted(operation)
               ? m_duties->follow(operation, followOwn)
               : followOwn(target, stop);
}

Async<ProbeOutcome> PlatformHandle::probe(ActTarget target, Act act, platform::IdempotencyKey key,
                                          std::optional<Observation> before, std::stop_token stop)
{
    if (m_duties != nullptr && DutyRouter::isRouted(act)) {
        return m_duties->probe(act, key);
    }
    return forward<ProbeOutcome>([&](auto& to) {
        return to.probe(std::move(target), std::move(act), std::move(key), std::move(before),
                        std::move(stop));
    });
}

Async<std::vector<StagedPackage>> PlatformHandle::stage(Package package, std::vector<NodeId> nodes,
                                                        platform::StagingListener listener,
                                                        std::stop_token stop)
{
    return forward<std::vector<StagedPackage>>([&](auto& to) {
        return to.stage(std::move(package), std::move(nodes), std::move(listener), std::move(stop));
    });
}

Async<platform::Lease> PlatformHandle::acquireLease(QString owner, QString note,
                                                    std::stop_token stop)
{
    if (m_duties != nullptr) {
        m_duties->shareLease(owner, note);
    }
    return forward<platform::Lease>([&](auto& to) {
        return tellingOf(to.acquireLease(std::move(owner), std::move(note), std::move(stop)), this);
    });
}

Async<platform::Lease> PlatformHandle::renewLease(QString owner, std::stop_token stop)
{
    return forward<platform::Lease>(
        [&](auto& to) { return to.renewLease(std::move(owner), std::move(stop)); });
}

Async<bool> PlatformHandle::releaseLease(QString owner, std::stop_token stop)
{
    const auto own = forward<bool>([&](auto& to) {
        return tellingOf(to.releaseLease(std::move(owner), std::move(stop)), this);
    });
    return m_duties == nullptr ? own
                               : andThen(m_duties->releaseLeases(), [own](bool) { return own; });
}

Async<std::optional<platform::Lease>> PlatformHandle::readLease(std::stop_token stop)
{
    return forward<std::optional<platform::Lease>>(
        [&](auto& to) { return to.readLease(std::move(stop)); });
}

} // namespace quorate::service
