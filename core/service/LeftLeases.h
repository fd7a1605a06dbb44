// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/ClusterRegistryImpl.h"
#include "core/service/RunBook.h"

#include <set>

namespace quorate::service {

/// Gives back the leases of runs that ended without doing so.
class LeftLeases final : public QObject {
public:
    LeftLeases(Context& context, ClusterRegistry& registry, RunBook& book)
        : m_context(context)
        , m_registry(registry)
        , m_book(book)
    {}
    [[nodiscard]] Async<int> release(); ///< how many were given back
    void markReleased(const RunId& id) { m_released.insert(id); }

private:
    using Entry = RunBook::Entry;
    [[nodiscard]] bool mayHaveLeftLease(const Entry& entry) const;
    void askForLeftLease(const Entry& entry, ClusterService& service);
    void tellLeases();

    Context& m_context;
    ClusterRegistry& m_registry;
    RunBook& m_book;
    std::set<RunId> m_released;      ///< ended runs whose lease is known to be given back
    std::set<RunId> m_askedForLease; ///< ended runs whose cluster is being asked for it
    std::vector<Resolver<int>> m_awaitingLeases;
    int m_leasesGivenBack = 0; ///< since nobody was awaiting
};

} // namespace quorate::service
