// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/ClusterRegistry.h"
#include "core/service/history/RunBook.h"

namespace quorate::service {

/// Lists the runs of all clusters, as RunService describes. Contacts no cluster.
class RunSearch {
public:
    RunSearch(Context& context, ClusterRegistry& registry, const RunBook& book)
        : m_context(context)
        , m_registry(registry)
        , m_book(book)
    {}

    [[nodiscard]] Result<RunList> find(const run::RunQuery& query) const;
    [[nodiscard]] Result<std::vector<RunId>> idsOf(const run::RunQuery& query) const;
    [[nodiscard]] std::vector<ListedRun> waiting() const;
    [[nodiscard]] std::vector<RunCluster> clusters() const;

private:
    [[nodiscard]] std::vector<ClusterId> clustersCalled(const QString& part) const;
    [[nodiscard]] RunCluster clusterOf(const store::IndexedRun& stored) const;
    [[nodiscard]] std::optional<RunId> keepingRun(const ClusterId& cluster) const;
    [[nodiscard]] std::map<RunId, Text> whatWaits() const;
    [[nodiscard]] ListedRun listed(const RunBook::Entry& entry, const Text& waitsFor) const;

    Context& m_context;
    ClusterRegistry& m_registry;
    const RunBook& m_book;
};

} // namespace quorate::service
