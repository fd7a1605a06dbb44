// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/Enums.h"
#include "core/run/RunQuery.h"
#include "core/store/Runs.h"

namespace quorate::store {

struct IndexedRun {
    RunRow row{};          ///< without its plan
    QString clusterName{}; ///< at the time; empty if it cannot be read
    Environment environment = Environment::Untagged;
    QString ticket{};
    Text users{};          ///< as given to setUsers
    bool isCurrent = true; ///< until `retire`
    bool hasReleasedLease = false;
};

/// A small row for each run, so that no list or search reads plans. Triggers keep it in step with
/// the runs, whichever process writes them. All lists are newest first.
class RunIndex final {
public:
    explicit RunIndex(Database& file)
        : m_file(file)
    {}

    /// Grows whenever a run is added, ends, or changes in anything but its journal.
    [[nodiscard]] Result<qint64> revision();
    /// The current runs in the order of their creation, and any that changed after `revision`.
    [[nodiscard]] Result<std::vector<IndexedRun>> current(qint64 revision);
    /// These runs of a cluster no longer bear on the present. Does nothing if the cluster's runs
    /// have changed since `revision`. All become current again if one turns out to have left
    /// something behind.
    [[nodiscard]] Result<bool> retire(const ClusterId& cluster, const std::vector<RunId>& runs,
                                      qint64 revision);

    [[nodiscard]] Result<std::vector<IndexedRun>> unfinished(const ClusterId& cluster);
    [[nodiscard]] Result<std::vector<IndexedRun>> rollbacks();
    [[nodiscard]] Result<std::optional<IndexedRun>> run(const RunId& id);
    /// The text of the query also fits all runs of the `renamed` clusters.
    [[nodiscard]] Result<std::vector<IndexedRun>> find(const run::RunQuery& query,
                                                       const std::vector<ClusterId>& renamed);
    [[nodiscard]] Result<std::vector<RunId>> ids(const run::RunQuery& query,
                                                 const std::vector<ClusterId>& renamed = {});
    [[nodiscard]] Result<int> count(const run::RunQuery& query,
                                    const std::vector<ClusterId>& renamed);

    /// A scheduled run is newer than the runs that began while it waited.
    [[nodiscard]] Result<void> setStart(const RunId& id, TimePoint at);
    [[nodiscard]] Result<void> setUsers(const RunId& id, const Text& effect);
    [[nodiscard]] Result<void> setLeaseReleased(const RunId& id);

private:
    [[nodiscard]] Result<void> readFacts();
    [[nodiscard]] Result<void> readFactsFor(const run::RunQuery& query);
    [[nodiscard]] Result<void> readFactsOf(const RunId& id);
    [[nodiscard]] Result<std::vector<IndexedRun>> rows(const QString& clauses,
                                                       const QVariantList& values);
    [[nodiscard]] Result<std::vector<RunId>> idsWhere(const QString& clauses,
                                                      const QVariantList& values);

    Database& m_file;
};

} // namespace quorate::store
