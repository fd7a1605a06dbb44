// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/coordinator/LeftLeases.h"

#include "core/run/Machine.h"
#include "core/service/runner/Runner.h"

#include <QPointer>

#include <algorithm>

namespace quorate::service {

namespace {

/// Releases the lease if `owner` holds it, and resolves to whether it did. Fails if that is
/// unknown.
Async<bool> releaseIfOf(const QString& owner, ClusterService& service)
{
    // Refresh first: only then do we know that we are signed in.
    const QPointer<ClusterService> asked(&service);
    auto lease = andThen(
        service.refresh(), [asked](const StatusPtr&) -> Async<std::optional<platform::Lease>> {
            if (!asked) {
                return ready<std::optional<platform::Lease>>(fail(cancelledError()));
            }
            return asked->platform().readLease({});
        });
    return andThen(std::move(lease),
                   [asked, owner](const std::optional<platform::Lease>& held) -> Async<bool> {
                       if (!asked || !held || held->owner != owner) {
                           return ready<bool>(false);
                       }
                       return asked->platform().releaseLease(owner, {});
                   });
}

} // namespace

void LeftLeases::markReleased(const RunId& id)
{
    m_released.insert(id);
    static_cast<void>(m_context.store.journal().index().setLeaseReleased(id)); // or others ask
}

/// A lease cannot outlast its run by more than platform::kLeaseLife.
bool LeftLeases::mayHaveLeftLease(const Entry& entry) const
{
    const bool ended = entry.row.ended && entry.summary() && entry.summary()->endedAt;
    return ended && m_context.clock->now() - *entry.summary()->endedAt < platform::kLeaseLife
           && !entry.hasReleasedLease && !m_released.contains(entry.row.id)
           && !m_askedForLease.contains(entry.row.id) && !m_book.isOurs(entry.row.id)
           && !m_book.isDrivenElsewhere(entry.row.id);
}

/// A cluster that fails to respond is retried on the next call.
void LeftLeases::askForLeftLease(const Entry& entry, ClusterService& service)
{
    const RunId id = entry.row.id;
    run::RunState ended;
    ended.id = id;
    ended.startedBy = entry.summary()->startedBy;
    m_askedForLease.insert(id);
    deliver(releaseIfOf(leaseOwnerOf(ended, m_context.store.copyMark()), service), this,
            [this, id](const Result<bool>& released) {
                m_askedForLease.erase(id);
                if (released) {
                    markReleased(id);
                    m_leasesGivenBack += *released ? 1 : 0;
                }
                tellLeases();
            });
}

void LeftLeases::tellLeases()
{
    if (!m_askedForLease.empty()) {
        return;
    }
    const int count = std::exchange(m_leasesGivenBack, 0);
    for (const Resolver<int>& waiting : std::exchange(m_awaitingLeases, {})) {
        waiting.resolve(count);
    }
}

/// A caller also waits for requests that are already in flight.
Async<int> LeftLeases::release(const std::vector<ClusterId>& clusters)
{
    for (const Entry& entry : m_book.entries()) {
        if (!mayHaveLeftLease(entry) || !std::ranges::contains(clusters, entry.row.cluster)) {
            continue;
        }
        if (ClusterService* service = m_registry.service(entry.row.cluster)) {
            askForLeftLease(entry, *service);
        }
    }
    Async<int> given = m_awaitingLeases.emplace_back().future();
    tellLeases();
    return given;
}

} // namespace quorate::service
