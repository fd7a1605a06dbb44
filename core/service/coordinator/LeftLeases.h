// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/connection/ClusterRegistryImpl.h"
#include "core/service/history/RunBook.h"

#include <set>

namespace quorate::service {

/// Releases leases that ended runs left behind.
class LeftLeases final : public QObject {
public:
    LeftLeases(Context& context, ClusterRegistry& registry, RunBook& book)
        : m_context(context)
        , m_registry(registry)
        , m_book(book)
    {}
    /// Resolves to the number released.
    [[nodiscard]] Async<int> release(const std::vector<ClusterId>& clusters);
    void markReleased(const RunId& id); ///< so that no process signs in to ask

private:
    using Entry = RunBook::Entry;
    [[nodiscard]] bool mayHaveLeftLease(const Entry& entry) const;
    void askForLeftLease(const Entry& entry, ClusterService& service);
    void tellLeases();

    Context& m_context;
    ClusterRegistry& m_registry;
    RunBook& m_book;
    std::set<RunId> m_released;      ///< ended runs whose lease is known to be released
    std::set<RunId> m_askedForLease; ///< ended runs whose lease is being checked
    std::vector<Resolver<int>> m_awaitingLeases;
    int m_leasesGivenBack = 0; ///< since the last result was reported
};

} // namespace quorate::service
